// SPDX-License-Identifier: MIT
#ifndef PRINT_TABLE_H
#define PRINT_TABLE_H

#include <algorithm>
#include <ostream>
#include <string>
#include <vector>

namespace ns3
{

/** Prints rows of equal length in aligned columns. */
inline void
PrintTable(std::ostream& out, const std::vector<std::vector<std::string>>& rows)
{
    std::vector<std::size_t> widths(rows.front().size(), 0);
    for (const auto& row : rows)
    {
        for (std::size_t i = 0; i < row.size(); ++i)
        {
            widths[i] = std::max(widths[i], row[i].size());
        }
    }
    for (const auto& row : rows)
    {
        for (std::size_t i = 0; i < row.size(); ++i)
        {
            const bool last = i + 1 == row.size();
            out << row[i] << (last ? "" : std::string(widths[i] - row[i].size() + 2, ' '));
        }
        out << '\n';
    }
}

} // namespace ns3

#endif /* PRINT_TABLE_H */
