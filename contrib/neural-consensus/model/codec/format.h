// SPDX-License-Identifier: MIT
#ifndef FORMAT_H
#define FORMAT_H

#include <format>
#include <string>
#include <string_view>

namespace ns3
{

/** std::vformat(), compiled once. Each unit that instantiates it takes seconds longer to build. */
std::string VFormat(std::string_view pattern, std::format_args arguments);

/** @return the same as std::format() */
template <typename... Arguments>
std::string
Format(std::format_string<const Arguments&...> pattern, const Arguments&... arguments)
{
    return VFormat(pattern.get(), std::make_format_args(arguments...));
}

} // namespace ns3

#endif /* FORMAT_H */
