// SPDX-License-Identifier: MIT
#include "missing-file.h"

#include <filesystem>

namespace ns3::codec
{

std::string
IfMissing(const std::string& path)
{
    std::error_code error;
    return std::filesystem::exists(path, error) || error ? "" : ", but there is no such file";
}

} // namespace ns3::codec
