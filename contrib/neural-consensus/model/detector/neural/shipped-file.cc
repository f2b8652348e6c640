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

/** @return share/neural-consensus; empty if there is none */
static fs::path
FolderOfShippedFiles()
{
    std::error_code error;
    fs::path folder = fs::path(FileOf(reinterpret_cast<const void*>(&ShippedFile))).parent_path();
    for (; folder.has_relative_path(); folder = folder.parent_path())
    {
        fs::path data = folder / "share" / "neural-consensus";
        if (fs::is_directory(data, error))
        {
            return data;
        }
    }
    return {};
}

std::string
ShippedFile(const std::string& path)
{
    const fs::path data = FolderOfShippedFiles();
    if (data.empty())
    {
        return path;
    }
    if (path != "commit") // which changes no result
    {
        codec::NoteUsedFile((data / path).string());
    }
    std::error_code error;
    return fs::is_regular_file(data / path, error) ? (data / path).string() : path;
}

std::set<std::string>
ShippedNames(const std::string& folder, const std::string& extension)
{
    std::set<std::string> names;
    const fs::path data = FolderOfShippedFiles();
    if (data.empty())
    {
        return names;
    }
    std::error_code error; // without that folder there are none
    for (const auto& file : fs::directory_iterator(data / folder, error))
    {
        if (file.path().extension() == extension)
        {
            names.insert(file.path().stem().string());
        }
    }
    return names;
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
