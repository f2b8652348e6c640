// SPDX-License-Identifier: MIT
#include "format.h"

namespace ns3
{

std::string
VFormat(std::string_view pattern, std::format_args arguments)
{
    return std::vformat(pattern, arguments);
}

} // namespace ns3
