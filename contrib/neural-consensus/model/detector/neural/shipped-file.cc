// SPDX-License-Identifier: MIT
#include "shipped-file.h"

#include "model/codec/used-files.h"

#include <dlfcn.h>
#include <filesystem>

namespace ns3::neural
{

namespace fs = std::filesystem;

std::string
FileOf(const void* address)
{
    Dl_info info{};
    if (address == nullptr || dladdr(address, &info) == 0 || info.dli_fname == nullptr)
    {
        return {};
    }
    std::error_code error;
    const fs::path file = fs::canonical(info.dli_fname, error);
    return error ? std::string(info.dli_fname) : file.string();
}

std::string
ShippedFile(const std::string& path)
{
    std::error_code error;
    fs::path folder = fs::path(FileOf(reinterpret_cast<const void*>(&ShippedFile))).parent_path();
    while (folder.has_relative_path())
    {
        const fs::path data = folder / "share" / "neural-consensus";
        if (fs::is_directory(data, error))
        {
            if (path != "commit") // which changes no result
            {
                codec::NoteUsedFile((data / path).string());
            }
            return fs::is_regular_file(data / path, error) ? (data / path).string() : path;
        }
        folder = folder.parent_path();
    }
    return path;
}

std::string
NameOfShippedFile(const std::string& file)
{
    const std::string folder = "/share/neural-consensus/";
    const std::size_t at = file.rfind(folder);
    if (at == std::string::npos)
    {
        return file;
    }
    const std::string name = file.substr(at + folder.size());
    return ShippedFile(name) == file ? name : file;
}

std::string
OwnOrShippedFile(const std::string& path)
{
    codec::NoteUsedFile(path);
    std::error_code error;
    return fs::exists(path, error) ? path : ShippedFile(path);
}

} // namespace ns3::neural
