// SPDX-License-Identifier: MIT
#ifndef PRINT_TABLE_H
#define PRINT_TABLE_H

#include <algorithm>
#include <limits>
#include <ostream>
#include <string>
#include <vector>

namespace ns3
{

/**
 * Prints aligned columns.
 * @param out where the table goes
 * @param rows all of one length
 * @param leftColumns how many columns are aligned to the left; the others are aligned to the right
 */
inline void
PrintTable(std::ostream& out,
           const std::vector<std::vector<std::string>>& rows,
           std::size_t leftColumns = std::numeric_limits<std::size_t>::max())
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
            const std::string blanks(widths[i] - row[i].size(), ' ');
            const bool isLeft = i < leftColumns;
            out << (isLeft ? "" : blanks) << row[i];
            if (i + 1 < row.size())
            {
                out << (isLeft ? blanks : "") << "  ";
            }
        }
        out << '\n';
    }
}

} // namespace ns3

#endif /* PRINT_TABLE_H */
