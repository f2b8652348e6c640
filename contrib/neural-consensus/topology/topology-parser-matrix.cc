// SPDX-License-Identifier: MIT
// The second form of topology files: a latency between any two places.
#include "model/codec/format.h"
#include "model/codec/text-letters.h"
#include "model/codec/text-values.h"
#include "topology-parser.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <string_view>

namespace ns3
{

/** @return a cell's delay; nothing for a gap */
std::optional<Time>
TopologyParser::Latency(const MatrixRow& row, std::size_t column, const std::string& unit)
{
    const std::string& cell = row.cells[column];
    if (codec::IsMissing(cell))
    {
        return std::nullopt;
    }
    const bool isBare = cell.back() >= '0' && cell.back() <= '9';
    const auto latency =
        codec::ParseTime(codec::CompactQuantity(m_table.WithPoint(cell)) + (isBare ? unit : ""));
    if (!latency || latency->count() < 0 || *latency > std::chrono::seconds(60))
    {
        Reject("latency '" + cell + "', expected a number of " + unit +
                   " from 0 to 60 s, or nothing",
               row.line);
    }
    return NanoSeconds(latency->count());
}

/** @return the place that a row is about, whose name may be spelled in another way */
uint32_t
TopologyParser::RowPlace(const MatrixRow& row) const
{
    const std::string name = Canonical(row.cells[0]);
    const auto place = m_places.find(KeyOf(name));
    if (place == m_places.end())
    {
        Reject("a row for " + name + ", expected a name of the header", row.line);
    }
    return place->second;
}

/**
 * @return whether a column is no place but holds remarks or averages, and no row has its name
 */
bool
TopologyParser::IsRemark(const std::vector<MatrixRow>& rows, std::size_t cell, uint32_t place) const
{
    const auto isText = [cell](const MatrixRow& row) {
        const std::string& text = row.cells[cell];
        return !codec::IsMissing(text) &&
               std::string_view("0123456789.,+-").find(text[0]) == std::string_view::npos;
    };
    const auto isNoLatency = [&](const MatrixRow& row) {
        return isText(row) || codec::IsMissing(row.cells[cell]);
    };
    const bool hasText =
        std::ranges::any_of(rows, isText) && std::ranges::all_of(rows, isNoLatency);
    constexpr std::string_view SUMMARIES[] =
        {"average", "avg", "mean", "median", "min", "max", "sum", "total"};
    const std::string name = codec::LowerCase(m_file.places[place]);
    const bool isSummary =
        std::find(std::begin(SUMMARIES), std::end(SUMMARIES), name) != std::end(SUMMARIES);
    return rows.size() > 1 && m_file.places.size() > 2 && (hasText || isSummary) &&
           std::ranges::none_of(rows, [&](const MatrixRow& row) { return RowPlace(row) == place; });
}

/** Leaves out a column that is no place. */
void
TopologyParser::DropColumn(std::vector<MatrixRow>& rows, std::size_t cell, uint32_t place)
{
    for (MatrixRow& row : rows)
    {
        row.cells.erase(row.cells.begin() + static_cast<std::ptrdiff_t>(cell));
    }
    std::vector<std::string> places = std::move(m_file.places);
    places.erase(places.begin() + place);
    m_file.places.clear();
    m_places.clear();
    m_written.clear();
    std::ranges::for_each(places, [this](const auto& name) { Place(name); });
}

/**
 * Reads all rows: a name and a latency for each place. The header has a cell more. Where a
 * spreadsheet's user left the cell behind the name empty, latencies stand below their names.
 */
std::vector<TopologyParser::MatrixRow>
TopologyParser::ReadMatrix()
{
    std::vector<MatrixRow> rows;
    for (Row row; Next(row);)
    {
        rows.push_back({m_lines.Number(), {row.begin(), row.end()}});
    }
    // A row of averages makes its column no place.
    const auto isAverage = [](const MatrixRow& row) {
        constexpr std::string_view NAMES[] = {"average", "avg", "mean", "median", "sum", "total"};
        const std::string name = codec::LowerCase(row.cells[0]);
        return std::find(std::begin(NAMES), std::end(NAMES), name) != std::end(NAMES);
    };
    if (rows.size() > 2)
    {
        std::erase_if(rows, isAverage);
    }
    const auto areBelow = [&rows] {
        return std::ranges::any_of(rows,
                                   [](const MatrixRow& row) { return !row.cells.back().empty(); });
    };
    // Remarks stand below their name even where latencies do not.
    while (
        areBelow() && !rows[0].cells[1].empty() &&
        IsRemark(rows, rows[0].cells.size() - 1, static_cast<uint32_t>(m_file.places.size() - 1)))
    {
        DropColumn(rows, rows[0].cells.size() - 1, static_cast<uint32_t>(m_file.places.size() - 1));
    }
    const std::size_t gap = areBelow() ? 1 : m_file.places.size() + 1;
    for (MatrixRow& row : rows)
    {
        if (!row.cells[gap].empty())
        {
            Reject(std::to_string(row.cells.size()) + " cells, expected " +
                       std::to_string(row.cells.size() - 1) + ": a name and " +
                       std::to_string(row.cells.size() - 2) + " latencies",
                   row.line);
        }
        row.cells.erase(row.cells.begin() + static_cast<std::ptrdiff_t>(gap));
    }
    for (uint32_t place = 0; place < m_file.places.size();)
    {
        if (IsRemark(rows, place + 1, place))
        {
            DropColumn(rows, place + 1, place);
        }
        else
        {
            ++place;
        }
    }
    return rows;
}

void
TopologyParser::ParseMatrix(const Row& header)
{
    m_file.form = TopologyFile::Form::MATRIX;
    const std::string unit = codec::LowerCase(header[0]);
    const int64_t ways = codec::LowerCase(header[1]) == "rtt" ? 2 : 1;
    // Where a header has a and A, they are two places.
    std::set<std::string> keys;
    const std::set<std::string_view> names(header.begin() + 2, header.end());
    for (const std::string_view name : names)
    {
        m_hasExactNames =
            !keys.insert(codec::SpellingKey(std::string(name))).second || m_hasExactNames;
    }
    for (std::size_t column = 2; column < header.size(); ++column)
    {
        if (Place(std::string(header[column])) != column - 2)
        {
            Reject("the name " + std::string(header[column]) + " twice, expected each once");
        }
    }
    if (m_file.places.size() < 2)
    {
        Reject("fewer than two names, expected at least two");
    }
    const std::vector<MatrixRow> rows = ReadMatrix();
    const std::size_t places = m_file.places.size();
    std::vector<std::optional<Time>> cells(places * places);
    std::vector<std::size_t> lineOf(places, 0);
    for (const MatrixRow& row : rows)
    {
        const uint32_t place = RowPlace(row);
        if (lineOf[place] != 0)
        {
            Reject(Format("a row for {} is on line {} already", row.cells[0], lineOf[place]),
                   row.line);
        }
        lineOf[place] = row.line;
        for (std::size_t column = 0; column < places; ++column)
        {
            cells[place * places + column] = Latency(row, column + 1, unit);
        }
    }
    m_file.delays.resize(places * places);
    for (std::size_t from = 0; from < places; ++from)
    {
        for (std::size_t to = 0; to < places; ++to)
        {
            const auto& there = cells[from * places + to];
            const auto& back = cells[to * places + from];
            const std::string& a = m_file.places[from];
            const std::string& b = m_file.places[to];
            const std::size_t line = lineOf[from] != 0 ? lineOf[from] : m_lines.Number();
            if (!there && !back && from != to)
            {
                Reject("no latency between " + a + " and " + b +
                           ", expected one in at least one direction",
                       line);
            }
            if (there && back && there->IsZero() && !back->IsZero())
            {
                Reject("latency 0 from " + a + " to " + b +
                           " and more back, expected a latency or "
                           "an empty cell",
                       line);
            }
            if (!there && from != to)
            {
                m_file.gaps.push_back(a + " > " + b);
            }
            m_file.delays[from * places + to] = there.value_or(back.value_or(Time(0))) / ways;
        }
    }
}

} // namespace ns3
