// SPDX-License-Identifier: MIT
#ifndef JSON_TEXT_H
#define JSON_TEXT_H

#include <string>
#include <string_view>

namespace ns3::codec
{

class TextLines;

/**
 * Refuses JSON with over 100 levels of arrays and objects. The JSON library copies and prints
 * values by recursion, so a deep one would overflow the stack.
 *
 * @throws std::invalid_argument without the name of a file
 */
void CheckNesting(std::string_view json);

/**
 * @return the remaining lines as one text
 * @throws std::runtime_error with the line in which CheckNesting() would refuse the text
 */
std::string ReadJsonText(TextLines& lines);

} // namespace ns3::codec

#endif /* JSON_TEXT_H */
