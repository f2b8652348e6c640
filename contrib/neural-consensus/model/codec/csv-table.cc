// SPDX-License-Identifier: MIT
#include "csv-table.h"

#include "format.h"
#include "missing-file.h"

#include <algorithm>
#include <filesystem>
#include <stdexcept>
#include <utility>

namespace ns3::codec
{

namespace
{

const std::string&
RequireFile(const std::string& path)
{
    std::error_code error;
    if (!std::filesystem::is_regular_file(path, error))
    {
        throw std::runtime_error("cannot read " + path + ": expected a CSV file" +
                                 codec::IfMissing(path));
    }
    return path;
}

} // namespace

CsvTable::CsvTable(const std::string& path,
                   std::vector<std::string> columns,
                   const std::vector<std::string>& others,
                   const std::vector<std::string>& optional)
    : m_path(RequireFile(path)),
      m_columns(std::move(columns)),
      m_file(path),
      m_lines(m_file, path),
      m_table(m_lines),
      m_places(FindColumns(others, optional))
{
}

TableColumns
CsvTable::FindColumns(const std::vector<std::string>& others, std::vector<std::string> optional)
{
    std::vector<std::string> names = m_columns;
    for (const std::string& name : others)
    {
        if (!std::ranges::contains(names, name))
        {
            names.push_back(name);
            optional.push_back(name);
        }
    }
    m_table.ReadHeader([](const auto& /* header */) { return true; }, m_cells);
    m_width = m_cells.size();
    TableColumns places(m_cells, std::move(names), optional);
    const auto require = [this](const std::string& wrong) {
        if (!wrong.empty())
        {
            throw std::runtime_error(Where() + ": " + wrong);
        }
    };
    require(places.WhatIsWrong());
    for (std::size_t i = 0; i < m_columns.size(); ++i)
    {
        const std::string& unit = places.Unit(i);
        require(unit.empty() ? "" : m_columns[i] + " in " + unit + ", expected " + m_columns[i]);
    }
    return places;
}

void
CsvTable::Watch(std::function<void(uint64_t, uint64_t)> progress)
{
    m_progress = std::move(progress);
}

bool
CsvTable::Next()
{
    if (m_progress && ++m_rows % 4096 == 0)
    {
        m_progress(m_lines.Position(), m_file.Size());
    }
    if (!m_table.Next(m_cells))
    {
        return false;
    }
    if (m_cells.size() != m_width)
    {
        throw std::runtime_error(
            Format("{}: {} cells, expected {} cells", Where(), m_cells.size(), m_width));
    }
    return true;
}

void
CsvTable::Fail(std::size_t column, const std::string& expected) const
{
    throw std::runtime_error(Where() + ": " + m_columns[column] + " is '" +
                             std::string(Cell(column)) + "', expected " + expected);
}

std::string
CsvTable::Where() const
{
    return Format("{} line {}", m_path, std::max<std::size_t>(m_lines.Number(), 1));
}

} // namespace ns3::codec
