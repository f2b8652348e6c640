// SPDX-License-Identifier: MIT
#include "json-text.h"

#include "format.h"
#include "text-lines.h"

#include <cstdint>
#include <stdexcept>

namespace ns3::codec
{

namespace
{

constexpr int64_t DEEPEST_JSON = 100;

/** @return the depth after a part of a JSON text that begins outside of a string */
int64_t
DepthAfter(std::string_view json, int64_t depth)
{
    bool isInString = false;
    for (std::size_t i = 0; i < json.size(); ++i)
    {
        const char c = json[i];
        if (c == '"')
        {
            isInString = !isInString;
        }
        else if (isInString)
        {
            i += c == '\\' ? 1 : 0;
        }
        else if (c == ']' || c == '}')
        {
            --depth;
        }
        else if ((c == '[' || c == '{') && ++depth > DEEPEST_JSON)
        {
            throw std::invalid_argument(
                Format("too many levels of nesting: expected {} at most", DEEPEST_JSON));
        }
    }
    return depth;
}

} // namespace

void
CheckNesting(std::string_view json)
{
    DepthAfter(json, 0);
}

std::string
ReadJsonText(TextLines& lines)
{
    std::string text;
    int64_t depth = 0;
    for (std::string_view line; lines.Next(line);)
    {
        try
        {
            depth = DepthAfter(line, depth); // no string of JSON has a line end
        }
        catch (const std::invalid_argument& error)
        {
            lines.Refuse(error.what());
        }
        text.append(line) += '\n';
    }
    return text;
}

} // namespace ns3::codec
