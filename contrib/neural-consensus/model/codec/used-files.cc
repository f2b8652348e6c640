// SPDX-License-Identifier: MIT
#include "used-files.h"

#include <cstdlib>
#include <filesystem>
#include <fstream>

#ifdef __linux__
#include <link.h>
#endif

namespace ns3::codec
{

void
NoteUsedFile(const std::string& path)
{
    const char* list = std::getenv("NC_USED_FILES");
    if (list == nullptr || path.empty())
    {
        return;
    }
    std::error_code ignored;
    std::ofstream(list, std::ios::binary | std::ios::app)
        << std::filesystem::current_path(ignored).string() + '\0' + path + '\0';
}

#ifdef __linux__
namespace
{

/** Runs at the exit of any program with the module, when its plugins are loaded, too. */
[[gnu::destructor]] void
NoteLoadedCode()
{
    std::error_code ignored;
    NoteUsedFile(std::filesystem::read_symlink("/proc/self/exe", ignored).string());
    dl_iterate_phdr(
        [](dl_phdr_info* library, std::size_t, void*) {
            NoteUsedFile(library->dlpi_name);
            return 0;
        },
        nullptr);
}

} // namespace
#endif

} // namespace ns3::codec
