// SPDX-License-Identifier: MIT
#include "taken-files.h"

#include "option-values.h"

namespace ns3
{

namespace fs = std::filesystem;

namespace
{

fs::path
Resolved(const fs::path& path)
{
    std::error_code error;
    const fs::path resolved = fs::weakly_canonical(fs::absolute(path, error), error);
    return error ? path : resolved;
}

} // namespace

void
TakenFiles::Read(const std::vector<std::string>& paths, const std::set<std::string>& extensions)
{
    for (const std::string& path : paths)
    {
        std::error_code ignored;
        if (extensions.empty() || !fs::is_directory(path, ignored))
        {
            m_files.insert(Resolved(path));
            continue;
        }
        constexpr auto READABLE = fs::directory_options::skip_permission_denied;
        for (const auto& entry : fs::recursive_directory_iterator(path, READABLE, ignored))
        {
            if (extensions.contains(entry.path().extension().string()))
            {
                m_files.insert(Resolved(entry.path()));
            }
        }
    }
}

void
TakenFiles::Write(const std::string& option, const std::string& path)
{
    if (!path.empty() && !m_files.insert(Resolved(path)).second)
    {
        RefuseValue(option, path, "another file than those that are read or written");
    }
}

} // namespace ns3
