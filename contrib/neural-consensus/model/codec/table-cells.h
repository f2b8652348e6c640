// SPDX-License-Identifier: MIT
#ifndef TABLE_CELLS_H
#define TABLE_CELLS_H

#include "text-table.h"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/**
 * @file
 * Times and whole numbers in the cells of tables, to their last digit.
 */
namespace ns3::codec
{

/**
 * @param text seconds in decimals, as -12.345678901; more than 9 are rounded
 * @return the time in ns, or nothing where the text is none or lies beyond 3e9 s
 */
std::optional<std::chrono::nanoseconds> ParseFileTime(std::string_view text);

/**
 * Reads a time as tables have it.
 * @param table that the cell is from
 * @param cell with a number of seconds, a number with a unit, or a moment
 * @param unit of a bare number, nothing for seconds
 * @return the time in ns, or nothing where the cell has none
 */
std::optional<std::chrono::nanoseconds> ParseTimeCell(TextTable& table,
                                                      std::string_view cell,
                                                      const std::string& unit);

/**
 * @param cell with a whole number, as 7 or 7.0
 * @param number set to it
 * @return whether the cell has one
 */
bool ParseWholeCell(std::string_view cell, uint64_t& number);

/** @return a cell as part of a message: in quotes, and cut where it is long */
std::string QuotedCell(std::string_view text);

} // namespace ns3::codec

#endif /* TABLE_CELLS_H */
