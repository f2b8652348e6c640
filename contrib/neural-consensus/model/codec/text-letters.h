// SPDX-License-Identifier: MIT
#ifndef TEXT_LETTERS_H
#define TEXT_LETTERS_H

#include <string>
#include <string_view>

/**
 * @file
 * Names that look the same and are written in other bytes. Both functions throw
 * std::invalid_argument for a text that is not UTF-8.
 */
namespace ns3::codec
{

/** @return UTF-8 with one character for a letter and its accent, as most systems write it */
std::string Composed(std::string_view text);

/** @return the same for a name in any letter case, with any blanks; to compare only */
std::string SpellingKey(std::string_view text);

} // namespace ns3::codec

#endif /* TEXT_LETTERS_H */
