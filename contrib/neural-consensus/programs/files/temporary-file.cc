// SPDX-License-Identifier: MIT
#include "temporary-file.h"

#include <cstdlib>
#include <unistd.h>

namespace ns3
{

std::string
TemporaryFolder()
{
    const char* folder = std::getenv("TMPDIR");
    return folder != nullptr && *folder != '\0' ? folder : "/tmp";
}

std::FILE*
OpenTemporaryFile()
{
    std::string path = TemporaryFolder() + "/neural-consensus-XXXXXX";
    const int descriptor = mkstemp(path.data());
    if (descriptor < 0)
    {
        return nullptr;
    }
    unlink(path.c_str());
    return fdopen(descriptor, "w+");
}

} // namespace ns3
