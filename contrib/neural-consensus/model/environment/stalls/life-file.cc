// SPDX-License-Identifier: MIT
#include "life-file.h"

#include "model/codec/format.h"
#include "model/codec/input-file.h"
#include "model/codec/missing-file.h"
#include "model/codec/table-columns.h"
#include "model/codec/text-values.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <iostream>
#include <stdexcept>
#include <utility>

namespace ns3::stalls
{

namespace
{

enum Column
{
    START,
    LENGTH,
    YOUNG,
    OLD
};

const codec::TableColumns::Names OF_PAUSES{"start_s", "pause_s", "young_before", "old_after"};
const codec::TableColumns::Names OF_WATCH_HOSTS{"time_s", "timer_late_s"};

/** The rows of either kind of table. */
class LifeTable
{
  public:
    explicit LifeTable(const std::string& path)
        : m_path(path),
          m_file(path),
          m_lines(m_file, path),
          m_table(m_lines),
          m_columns(FindColumns())
    {
    }

    std::vector<Pause> Read()
    {
        std::vector<Pause> rows;
        const std::size_t width = m_row.size();
        const std::string first(m_row.front());
        if (IsOfWatchHosts())
        {
            m_file.AllowGaps();
        }
        while (m_table.Next(m_row))
        {
            if (IsOfWatchHosts() && m_row.front() == first)
            {
                continue; // the header of a further file
            }
            if (m_row.size() != width)
            {
                Refuse(std::to_string(m_row.size()) + " cells", std::to_string(width));
            }
            Pause row{Time(START, 4e9), Time(LENGTH, 3600), Share(YOUNG), Share(OLD)};
            row.start -= IsOfWatchHosts() ? row.length : Nanos(0); // it writes when it is back
            rows.push_back(row);
        }
        if (!m_file.Gaps().empty())
        {
            std::cerr << m_path << ": " << m_file.Gaps() << std::endl;
        }
        if (rows.size() < 2)
        {
            Refuse(rows.empty() ? "no row" : "one row", "two or more");
        }
        return rows;
    }

    bool IsOfWatchHosts() const
    {
        return m_names == &OF_WATCH_HOSTS;
    }

  private:
    codec::TableColumns FindColumns()
    {
        const auto isHeader = [](const auto& header) {
            return codec::TableColumns(header, OF_WATCH_HOSTS).AreThere() ||
                   codec::TableColumns(header, OF_PAUSES, {OF_PAUSES[YOUNG], OF_PAUSES[OLD]})
                       .AreThere();
        };
        m_table.ReadHeader(isHeader, m_row);
        m_names =
            codec::TableColumns(m_row, OF_WATCH_HOSTS).AreThere() ? &OF_WATCH_HOSTS : &OF_PAUSES;
        codec::TableColumns columns(m_row, *m_names, {OF_PAUSES[YOUNG], OF_PAUSES[OLD]});
        if (!columns.WhatIsWrong().empty())
        {
            throw std::runtime_error(
                Where() + columns.WhatIsWrong() +
                (columns.AreThere() ? "" : "; neural-consensus import-pauses reads logs of Java"));
        }
        return columns;
    }

    /** @return the cell without blanks, with a decimal point and with the unit of its column */
    std::string Quantity(Column column)
    {
        return codec::CompactQuantity(m_table.WithPoint(m_columns.Quantity(m_row, column)));
    }

    Nanos Time(Column column, double most)
    {
        const std::string text = Quantity(column);
        const std::size_t end = std::min(text.find_first_not_of("0123456789.-+eE"), text.size());
        const auto number = codec::ParseAs<double>(text.substr(0, end));
        const auto unit = codec::ParseTime("1" + text.substr(end));
        const double seconds = number && unit ? *number * InSeconds(*unit) : -1;
        if (!(seconds >= 0 && seconds <= most))
        {
            RefuseCell(column, column == START ? "a time from 0 s on" : "a time from 0 to 3600 s");
        }
        return std::chrono::round<Nanos>(std::chrono::duration<double>(seconds));
    }

    std::optional<float> Share(Column column)
    {
        constexpr double OVERFULL = 1.2; // logs count a survivor space that the size leaves out
        if (IsOfWatchHosts() || codec::IsMissing(m_columns.Cell(m_row, column)))
        {
            return std::nullopt;
        }
        const std::string text = Quantity(column);
        const bool isPercent = text.back() == '%';
        const double share =
            codec::ParseAs<double>(text.substr(0, text.size() - (isPercent ? 1 : 0))).value_or(-1) /
            (isPercent ? 100 : 1);
        if (!(share >= 0 && share <= OVERFULL))
        {
            RefuseCell(column, "a share from 0 to 1, or nothing");
        }
        return static_cast<float>(std::min(share, 1.0));
    }

    std::string Where() const
    {
        return Format("{} line {}: ", m_path, std::max<std::size_t>(m_lines.Number(), 1));
    }

    [[noreturn]] void Refuse(const std::string& found, const std::string& expected) const
    {
        throw std::runtime_error(Where() + found + ", expected " + expected);
    }

    [[noreturn]] void RefuseCell(Column column, const std::string& expected) const
    {
        Refuse((*m_names)[column] + " is '" + std::string(m_columns.Cell(m_row, column)) + "'",
               expected);
    }

    std::string m_path;
    codec::InputFile m_file;
    codec::TextLines m_lines;
    codec::TextTable m_table;
    codec::TextTable::Row m_row;
    const codec::TableColumns::Names* m_names{nullptr};
    codec::TableColumns m_columns;
};

} // namespace

HostLife
ReadHostLife(const std::string& path, CalmStart calm, LifeStretch stretch)
{
    std::error_code error;
    if (!std::filesystem::is_regular_file(path, error))
    {
        throw std::runtime_error("cannot read " + path + ": expected a table of pauses" +
                                 codec::IfMissing(path));
    }
    LifeTable table(path);
    std::vector<Pause> rows = table.Read();
    std::ranges::stable_sort(rows, [](const Pause& a, const Pause& b) {
        return a.start != b.start ? a.start < b.start : a.length > b.length; // the first one counts
    });
    // After the last row comes the first one, as long after it as rows are apart on average.
    const Nanos span = rows.back().start - rows.front().start;
    const Nanos gap = span / static_cast<int64_t>(rows.size() - 1);
    if (gap <= Nanos(0))
    {
        throw std::runtime_error(path + ": all rows have the same time, expected different ones");
    }
    const bool areDates = table.IsOfWatchHosts() || rows.front().start >= std::chrono::hours(24);
    const bool isLate =
        rows.front().start > std::chrono::minutes(10) && rows.front().start / 20 > gap;
    const Nanos origin =
        areDates || (isLate && calm == CalmStart::SKIP) ? rows.front().start : Nanos(0);
    if (isLate && origin == Nanos(0))
    {
        std::cerr << path << ": the first row is at "
                  << std::chrono::round<std::chrono::seconds>(rows.front().start).count()
                  << " s, and the host does not pause until then" << std::endl;
    }
    const Nanos length = span + std::max(gap, rows.front().start - origin + Nanos(1));
    const Nanos begin = std::chrono::round<Nanos>(stretch.from * length);
    const Nanos end = stretch.to < 1 ? std::chrono::round<Nanos>(stretch.to * length) : length;
    if (end - begin < std::min<Nanos>(length, std::chrono::milliseconds(100)))
    {
        throw std::runtime_error(path + ": the stretch is too short, expected at least 0.1 s");
    }
    std::vector<Pause> pauses;
    std::vector<TimedReading> readings;
    for (Pause& row : rows)
    {
        row.start -= origin + begin;
        if (row.start < Nanos(0) || row.start >= end - begin)
        {
            continue;
        }
        if (row.length > Nanos(0))
        {
            pauses.push_back(row);
        }
        else if (row.youngBefore)
        {
            readings.push_back({row.start, {*row.youngBefore, row.oldAfter.value_or(0)}});
        }
    }
    return {std::move(pauses), std::move(readings), end - begin};
}

} // namespace ns3::stalls
