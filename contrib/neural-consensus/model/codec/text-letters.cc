// SPDX-License-Identifier: MIT
#include "text-letters.h"

#include <cstdlib>
#include <memory>
#include <stdexcept>
#include <utf8proc.h>

namespace ns3::codec
{

namespace
{

/** @return the text in Unicode's normal form C, after what further options of utf8proc do */
std::string
Normalised(std::string_view text, int options)
{
    utf8proc_uint8_t* mapped = nullptr;
    const utf8proc_ssize_t size =
        utf8proc_map(reinterpret_cast<const utf8proc_uint8_t*>(text.data()),
                     static_cast<utf8proc_ssize_t>(text.size()),
                     &mapped,
                     static_cast<utf8proc_option_t>(UTF8PROC_STABLE | UTF8PROC_COMPOSE | options));
    const std::unique_ptr<utf8proc_uint8_t, void (*)(void*)> owner(mapped, &std::free);
    if (size < 0)
    {
        throw std::invalid_argument(utf8proc_errmsg(size));
    }
    return {mapped, mapped + size};
}

/** @return the text with one blank for each row of blanks, hard ones (U+00A0) among them */
std::string
WithSingleBlanks(std::string_view text)
{
    constexpr std::string_view HARD_BLANK = "\xc2\xa0";
    std::string single;
    for (std::size_t at = 0; at < text.size(); ++at)
    {
        const bool isHard = text.substr(at, HARD_BLANK.size()) == HARD_BLANK;
        at += isHard ? 1 : 0;
        if (!isHard && text[at] != ' ' && text[at] != '\t')
        {
            single += text[at];
        }
        else if (single.empty() || single.back() != ' ')
        {
            single += ' ';
        }
    }
    return single;
}

} // namespace

std::string
Composed(std::string_view text)
{
    return Normalised(text, 0);
}

std::string
SpellingKey(std::string_view text)
{
    return Normalised(WithSingleBlanks(text), UTF8PROC_CASEFOLD);
}

} // namespace ns3::codec
