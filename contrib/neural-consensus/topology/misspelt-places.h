// SPDX-License-Identifier: MIT
#ifndef MISSPELT_PLACES_H
#define MISSPELT_PLACES_H

#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{

/**
 * Finds a name that only one row has, and that is a slip away from a more frequent name.
 * @param places the names in a topology file
 * @param rows how many rows have each name
 * @return the rare name and the frequent one, or nothing
 */
std::optional<std::pair<std::string, std::string>> MisspeltPlace(
    const std::vector<std::string>& places,
    const std::vector<std::size_t>& rows);

} // namespace ns3

#endif /* MISSPELT_PLACES_H */
