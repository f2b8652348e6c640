// SPDX-License-Identifier: MIT
#include "recording-table.h"

#include "table-cells.h"
#include "text-values.h"

#include <algorithm>
#include <cctype>
#include <stdexcept>

namespace ns3::codec
{

namespace
{

const TableColumns::Names
    RECORDED{"observer", "target", "seq", "sent_s", "arrived_s", "young", "old"};

bool
TellsHeap(const TextTable::Row& header)
{
    return TableColumns(header, {"young", "old"}).AreThere();
}

/** @return whether the name of a column suggests that it tells hosts apart */
bool
MayNameHosts(std::string_view cell)
{
    const std::string name = LowerCase(cell);
    const auto has = [&](auto... parts) { return ((name.find(parts) != name.npos) || ...); };
    return has("observer", "target", "host", "server", "node", "peer", "instance", "addr") ||
           has("source", "src", "sender", "dest", "dst", "receiver", "url", "_ip") ||
           name == "from" || name == "to" || name == "ip";
}

/** @return whether a cell contains one of these parts, in any letter case */
template <typename... Parts>
bool
Mentions(std::string_view cell, Parts... parts)
{
    const std::string text = LowerCase(cell);
    return ((text.find(parts) != text.npos) || ...);
}

/** The whole cell counts, since "0 lost" and "failover" are no failures. */
bool
NamesFailure(std::string_view cell)
{
    static const std::vector<std::string> failures{"timeout",
                                                   "timedout",
                                                   "requesttimeout",
                                                   "requesttimedout",
                                                   "deadlineexceeded",
                                                   "lost",
                                                   "dropped",
                                                   "noreply",
                                                   "noresponse",
                                                   "unreachable",
                                                   "hostunreachable",
                                                   "destinationhostunreachable",
                                                   "fail",
                                                   "failed",
                                                   "failure",
                                                   "error"};
    std::string letters = LowerCase(cell);
    const auto isOther = [](unsigned char sign) { return std::isalnum(sign) == 0; };
    letters.erase(std::remove_if(letters.begin(), letters.end(), isOther), letters.end());
    return std::find(failures.begin(), failures.end(), letters) != failures.end();
}

} // namespace

TableColumns
RecordingTable::ColumnsOf(const TextTable::Row& header)
{
    return {header,
            {RECORDED.begin(), TellsHeap(header) ? RECORDED.end() : RECORDED.begin() + YOUNG},
            {RECORDED.begin(), RECORDED.begin() + SENT},
            TableColumns(header, {"seq"}).AreThere() &&
                std::none_of(header.begin(), header.end(), MayNameHosts)};
}

RecordingTable::RecordingTable(TextLines& lines, TextTable& table, const TextTable::Row& header)
    : m_lines(lines),
      m_table(table),
      m_columns(ColumnsOf(header)),
      m_width(header.size()),
      m_sentName(m_columns.Cell(header, SENT)),
      m_hasHeap(TellsHeap(header))
{
    for (std::size_t place = 0; place < m_width; ++place)
    {
        const std::string_view name = header[place];
        if (Mentions(name, "status", "state", "result", "outcome", "response", "reply", "error"))
        {
            m_statuses.push_back(place);
        }
    }
}

bool
RecordingTable::Next(Heartbeat& heartbeat)
{
    do
    {
        if (!m_table.Next(m_row))
        {
            return false;
        }
    } while (m_row.size() == m_width && m_columns.Cell(m_row, SENT) == m_sentName);
    const bool mayBeCut = !m_lines.Unfinished().empty() && !m_pairs.empty();
    const std::size_t pairs = m_pairs.size();
    try
    {
        Read(heartbeat, mayBeCut);
        return true;
    }
    catch (const std::runtime_error&)
    {
        if (!mayBeCut)
        {
            throw;
        }
        m_pairs.resize(pairs);
        m_isCut = true;
        return false;
    }
}

void
RecordingTable::Read(Heartbeat& heartbeat, bool mayBeCut)
{
    if (m_row.size() != m_width)
    {
        m_lines.Refuse("a row of " + std::to_string(m_row.size()) + " cells: expected " +
                       std::to_string(m_width) + " as in the header");
    }
    heartbeat.pair = FindPair();
    Pair& pair = m_pairs[heartbeat.pair];
    heartbeat.sequence = pair.count;
    if (m_columns.Has(SEQUENCE) &&
        !ParseWholeCell(m_columns.Cell(m_row, SEQUENCE), heartbeat.sequence))
    {
        RefuseCell(SEQUENCE, "a whole number from 0 up");
    }
    heartbeat.sent = Time(SENT);
    const bool goesBack = pair.count > 0 && heartbeat.sent < pair.sent;
    if (goesBack && heartbeat.sequence >= pair.sequence)
    {
        RefuseCell(SENT, "rows of a pair in the order of their sending, or seq in that order");
    }
    const std::string_view arrived = m_columns.Cell(m_row, ARRIVED);
    const bool hasFailed = !arrived.empty() && HasFailed();
    m_hasFailures = m_hasFailures || hasFailed;
    heartbeat.arrived = arrived.empty() || hasFailed ? std::nullopt : std::optional(Time(ARRIVED));
    const Nanos delay = heartbeat.arrived.value_or(heartbeat.sent) - heartbeat.sent;
    if (mayBeCut &&
        (arrived.empty() ? std::isalnum(static_cast<unsigned char>(m_lines.Unfinished().back())) ||
                               m_lines.Unfinished().back() == '.'
                         : arrived.size() < pair.digits && delay < pair.least))
    {
        RefuseCell(ARRIVED, "all of it");
    }
    heartbeat.heap.reset();
    if (m_hasHeap &&
        !(IsMissing(m_columns.Cell(m_row, YOUNG)) && IsMissing(m_columns.Cell(m_row, OLD))))
    {
        heartbeat.heap = {Share(YOUNG), Share(OLD)};
    }
    if (delay < Nanos(0) && pair.arrived >= Nanos(0) &&
        (heartbeat.arrived == Nanos(0) || heartbeat.arrived == -std::chrono::seconds(1)))
    {
        heartbeat.arrived.reset();
        m_hasMarks = true;
    }
    m_isInOrder = m_isInOrder && !goesBack;
    ++pair.count;
    pair.sequence = heartbeat.sequence;
    pair.sent = heartbeat.sent;
    if (heartbeat.arrived)
    {
        pair.arrived = *heartbeat.arrived;
        pair.digits = arrived.size();
        pair.least = std::min(pair.least, delay);
    }
}

bool
RecordingTable::HasFailed() const
{
    return std::any_of(m_statuses.begin(), m_statuses.end(), [this](std::size_t place) {
        return NamesFailure(m_row[place]);
    });
}

std::size_t
RecordingTable::FindPair()
{
    const std::string_view observer = m_columns.Cell(m_row, OBSERVER);
    const std::string_view target = m_columns.Cell(m_row, TARGET);
    m_key.assign(observer).append(1, '\n').append(target);
    const auto [found, isNew] = m_indices.try_emplace(m_key, m_pairs.size());
    if (isNew)
    {
        m_pairs.push_back({std::string(observer), std::string(target)});
    }
    return found->second;
}

RecordingTable::Nanos
RecordingTable::Time(Column column)
{
    const auto time = ParseTimeCell(m_table, m_columns.Cell(m_row, column), m_columns.Unit(column));
    if (!time)
    {
        RefuseCell(column,
                   std::string("a time in seconds, as 1.250000000") +
                       (column == ARRIVED ? ", or nothing where it is lost" : ""));
    }
    return *time;
}

float
RecordingTable::Share(Column column)
{
    const float share =
        ParseAs<float>(m_table.WithPoint(m_columns.Quantity(m_row, column))).value_or(-1);
    if (!(share >= 0 && share <= 1))
    {
        RefuseCell(column, "a share of the heap from 0 to 1");
    }
    return share;
}

void
RecordingTable::RefuseCell(Column column, const std::string& expected) const
{
    m_lines.Refuse(RECORDED[column] + " is " + QuotedCell(m_columns.Cell(m_row, column)) +
                   ": expected " + expected);
}

const std::vector<RecordingTable::Pair>&
RecordingTable::Pairs() const
{
    return m_pairs;
}

bool
RecordingTable::IsInOrder() const
{
    return m_isInOrder;
}

std::vector<std::string>
RecordingTable::Notes() const
{
    std::vector<std::string> notes;
    if (!m_columns.Has(OBSERVER) && !m_columns.Has(TARGET) && m_width > (m_hasHeap ? 5U : 3U))
    {
        notes.emplace_back("further columns are ignored, and all rows count as those of one pair");
    }
    if (m_hasFailures)
    {
        notes.emplace_back("rows with a status such as Timeout count as lost");
    }
    if (m_hasMarks)
    {
        notes.emplace_back("arrivals at 0 or -1 count as lost");
    }
    if (m_isCut)
    {
        notes.emplace_back("the last row is cut off, and left out");
    }
    return notes;
}

} // namespace ns3::codec
