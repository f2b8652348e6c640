// SPDX-License-Identifier: MIT
#include "misspelt-places.h"

#include <algorithm>

namespace ns3
{

namespace
{

/** One character more or another one, or two swapped. A number or a last letter tells places apart.
 */
bool
IsSlip(const std::string& one, const std::string& other)
{
    const auto [left, right] = std::mismatch(one.begin(), one.end(), other.begin(), other.end());
    std::string first(left, one.end());
    std::string second(right, other.end());
    const std::size_t rest = first.size();
    while (!first.empty() && !second.empty() && first.back() == second.back())
    {
        first.pop_back();
        second.pop_back();
    }
    const auto letters = [](const std::string& text) { // of UTF-8
        return std::ranges::count_if(text, [](char c) { return (c & 0xC0) != 0x80; });
    };
    const bool isSmall = std::max(letters(first), letters(second)) <= 1 ||
                         (first.size() == 2 && second == std::string{first[1], first[0]});
    const bool isNumbering = (first + second).find_first_of("0123456789") != std::string::npos ||
                             (first.size() == rest && rest == 1 && second.size() == 1);
    return isSmall && one.size() - first.size() >= 3 && !isNumbering;
}

} // namespace

std::optional<std::pair<std::string, std::string>>
MisspeltPlace(const std::vector<std::string>& places, const std::vector<std::size_t>& rows)
{
    for (std::size_t place = 0; place < places.size(); ++place)
    {
        for (std::size_t other = 0; rows[place] == 1 && other < places.size(); ++other)
        {
            if (rows[other] > 1 && IsSlip(places[place], places[other]))
            {
                return std::pair(places[place], places[other]);
            }
        }
    }
    return std::nullopt;
}

} // namespace ns3
