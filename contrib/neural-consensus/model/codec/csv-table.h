// SPDX-License-Identifier: MIT
#ifndef CSV_TABLE_H
#define CSV_TABLE_H

#include "input-file.h"
#include "table-columns.h"
#include "text-values.h"

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace ns3::codec
{

/**
 * A file with a table whose columns are known by name (TableColumns). Every error is one line that
 * names the file, the line and what was expected.
 */
class CsvTable
{
  public:
    /**
     * @param path of the file
     * @param columns cells are asked for in this order
     * @param others columns that may be there as well, and are passed over
     * @param optional those of `columns` that may be missing, unless there is one of no known name
     * @throws std::runtime_error where the file is missing or its columns are others
     */
    CsvTable(const std::string& path,
             std::vector<std::string> columns,
             const std::vector<std::string>& others = {},
             const std::vector<std::string>& optional = {});

    /** @param progress hears now and then how many bytes are read, and of how many; may be null */
    void Watch(std::function<void(uint64_t read, uint64_t all)> progress);

    /** @return whether there was another row */
    bool Next();

    /** @return whether the file has an optional column */
    bool Has(std::size_t column) const
    {
        return m_places.Has(column);
    }

    /** @return a cell of the row; valid until the next one */
    std::string_view Cell(std::size_t column) const
    {
        return m_places.Cell(m_cells, column);
    }

    /** @throws std::runtime_error where a cell is no number of this type */
    template <typename T>
    T Number(std::size_t column) const
    {
        const std::optional<T> value = ParseAs<T>(Cell(column));
        if (!value)
        {
            Fail(column, "a number");
        }
        return *value;
    }

    /**
     * @param column of the cell
     * @param low smallest value allowed
     * @param high largest value allowed
     * @throws std::runtime_error where it is no number, or out of range
     */
    template <typename T>
    T Number(std::size_t column, T low, T high) const
    {
        const std::optional<T> value = ParseAs<T>(Cell(column));
        if (!value || !(*value >= low && *value <= high))
        {
            Fail(column, "a number from " + ShortestText(low) + " to " + ShortestText(high));
        }
        return *value;
    }

    /** @throws std::runtime_error naming file, line, column and content */
    [[noreturn]] void Fail(std::size_t column, const std::string& expected) const;

    /** @return file and line, for messages */
    std::string Where() const;

  private:
    TableColumns FindColumns(const std::vector<std::string>& others,
                             std::vector<std::string> optional);

    std::string m_path;
    std::vector<std::string> m_columns;
    InputFile m_file;
    TextLines m_lines;
    TextTable m_table;
    std::size_t m_width{0}; //!< cells in the header
    TextTable::Row m_cells; //!< of the line, in its order
    TableColumns m_places;  //!< of the columns in it
    std::function<void(uint64_t, uint64_t)> m_progress;
    uint64_t m_rows{0}; //!< read so far
};

} // namespace ns3::codec

#endif /* CSV_TABLE_H */
