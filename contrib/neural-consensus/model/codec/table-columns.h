// SPDX-License-Identifier: MIT
#ifndef TABLE_COLUMNS_H
#define TABLE_COLUMNS_H

#include "text-table.h"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace ns3::codec
{

/**
 * Where the columns of a table stand. They are known by name, in any order and letter case, and may
 * have a unit, as in `delay (ms)` or `delay_ms`. Where the reader's own name has one, as `sent_s`,
 * the header has to give one too; of two columns that differ only in the unit, that of the name
 * counts.
 */
class TableColumns
{
  public:
    using Row = TextTable::Row;
    using Names = std::vector<std::string>;

    /**
     * @param header of the table
     * @param names of the columns, which are asked for by their position here
     * @param optional those that may be missing
     * @param allowsOthers whether unknown columns may stand beside a missing one
     */
    TableColumns(const Row& header,
                 Names names,
                 const Names& optional = {},
                 bool allowsOthers = false);

    /** @return whether all columns are there that have to be */
    bool AreThere() const;

    /** @return what is wrong with the header, or nothing: a column that is missing or there twice
     */
    const std::string& WhatIsWrong() const;

    bool Has(std::size_t column) const
    {
        return m_columns[column].place != MISSING;
    }

    /** @return the unit that the header gives and the reader's own name does not, or nothing */
    const std::string& Unit(std::size_t column) const;

    /** @return the cell of a column, as it is; empty where the column is missing */
    std::string_view Cell(const Row& row, std::size_t column) const
    {
        return Has(column) ? row[m_columns[column].place] : std::string_view();
    }

    /** @return the same, with the unit of the header behind a bare number */
    std::string Quantity(const Row& row, std::size_t column) const;

  private:
    static constexpr std::size_t MISSING = SIZE_MAX;

    struct Column
    {
        std::size_t place{MISSING}; //!< in rows
        std::string unit;
        bool isTwice{false};
    };

    void Find(const Row& header, const Names& names);

    std::vector<Column> m_columns;
    std::string m_unknown;
    std::string m_wrong;
    bool m_areThere{true};
};

} // namespace ns3::codec

#endif /* TABLE_COLUMNS_H */
