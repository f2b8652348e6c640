// SPDX-License-Identifier: MIT
#include "utc-time.h"

#include "format.h"

#include <chrono>

namespace ns3::codec
{

std::string
FormatUtcTime(std::chrono::nanoseconds since1970)
{
    const std::chrono::sys_time<std::chrono::milliseconds> time(
        std::chrono::floor<std::chrono::milliseconds>(since1970));
    return Format("{:%FT%TZ}", time);
}

} // namespace ns3::codec
