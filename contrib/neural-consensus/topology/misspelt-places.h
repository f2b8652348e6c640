// SPDX-License-Identifier: MIT
#ifndef MISSPELT_PLACES_H
#define MISSPELT_PLACES_H

#include <cstddef>
#include <string>
#include <vector>

namespace ns3
{

/**
 * Finds names that may be misspelt, by the rules of importers/misspellings.py.
 * @param places the names in a topology file
 * @param rows how many rows have each name
 * @param isRepeated whether paths were measured repeatedly, so that any name in a single row stands
 *        out; otherwise it also has to be a slip away from a more frequent name
 * @return a warning, or nothing
 */
std::string MisspeltPlaces(const std::vector<std::string>& places,
                           const std::vector<std::size_t>& rows,
                           bool isRepeated);

} // namespace ns3

#endif /* MISSPELT_PLACES_H */
