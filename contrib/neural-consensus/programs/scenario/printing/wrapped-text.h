// SPDX-License-Identifier: MIT
#ifndef WRAPPED_TEXT_H
#define WRAPPED_TEXT_H

#include <ostream>
#include <string>
#include <vector>

/**
 * @file
 * Fits sentences and tables into 100 columns. Lines break only at blanks.
 */
namespace ns3
{

/** The rows of a table, all of one length. The first row is the head. */
using TextTable = std::vector<std::vector<std::string>>;

/** Prints a paragraph, whose further lines are indented. */
void PrintWrapped(std::ostream& out, const std::string& text);

/** Prints aligned columns. Where they are too wide, the head is wrapped first, and then cells. */
void PrintWrappedTable(std::ostream& out, const TextTable& table);

} // namespace ns3

#endif /* WRAPPED_TEXT_H */
