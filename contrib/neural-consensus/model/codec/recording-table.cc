// SPDX-License-Identifier: MIT
#include "recording-table.h"

#include "clock-offsets.h"
#include "format.h"
#include "table-cells.h"
#include "text-letters.h"
#include "text-values.h"

#include <algorithm>
#include <cctype>
#include <regex>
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

/** @return whether a cell contains one of these parts, in any letter case */
template <typename... Parts>
bool
Mentions(std::string_view cell, Parts... parts)
{
    const std::string text = LowerCase(cell);
    return ((text.find(parts) != text.npos) || ...);
}

/** @return whether a cell is one of these words, in any letter case */
template <typename... Words>
bool
IsAmong(std::string_view cell, Words... words)
{
    const std::string text = LowerCase(cell);
    return ((text == words) || ...);
}

/** @return whether the name of a column suggests that it tells hosts apart */
bool
MayNameHosts(std::string_view name)
{
    return Mentions(name, "observer", "target", "host", "server", "node", "peer", "instance") ||
           Mentions(name, "addr", "source", "src", "sender", "dest", "dst", "receiver", "url") ||
           Mentions(name, "_ip") || IsAmong(name, "from", "to", "ip");
}

/** @return whether the name of a column suggests that it marks or counts lost heartbeats */
bool
MayTellLosses(std::string_view name)
{
    static const std::regex statuses(
        "status|state|result|outcome|response|repl(y|ies)|answer|error|fail|time.?out|timed|"
        "lost|loss|drop|offline|success|alive|reachable|online|connected|received|rcvd|recv|"
        "(^|[^a-z]|is|probe)(ok|up|down|rx|plr)($|[^a-z])");
    const bool isTraffic = Mentions(name, "byte", "bps") && !Mentions(name, "lost", "loss", "drop");
    return !isTraffic && std::regex_search(LowerCase(name.substr(0, 100)), statuses);
}

/** @return the known columns that a recording with this header has, or might have */
TableColumns::Names
RecordedNames(const TextTable::Row& header)
{
    TableColumns::Names names(RECORDED.begin(),
                              TellsHeap(header) ? RECORDED.end()
                                                : RECORDED.begin() + RecordingTable::YOUNG);
    if (TableColumns(header, {"kind"}).AreThere())
    {
        names.emplace_back("kind");
    }
    return names;
}

} // namespace

TableColumns
RecordingTable::ColumnsOf(const TextTable::Row& header)
{
    return {header,
            RecordedNames(header),
            {RECORDED.begin(), RECORDED.begin() + SENT},
            TableColumns(header, {"seq"}).AreThere() && std::ranges::none_of(header, MayNameHosts)};
}

std::string
RecordingTable::ExpectedHeader()
{
    return "expected the header observer,target,seq,sent_s,arrived_s or seq,sent_s,arrived_s; "
           "neural-consensus import-recording reads other columns";
}

RecordingTable::RecordingTable(TextLines& lines, TextTable& table, const TextTable::Row& header)
    : m_lines(lines),
      m_table(table),
      m_columns(ColumnsOf(header)),
      m_kind(header, {"kind"}, {"kind"}),
      m_width(header.size()),
      m_sentName(m_columns.Cell(header, SENT)),
      m_hasHeap(TellsHeap(header))
{
    if (const auto status = std::ranges::find_if(header, MayTellLosses); status != header.end())
    {
        m_lines.Refuse("the column " + QuotedCell(*status) +
                       " may mark losses: expected an empty arrived_s for each; neural-consensus "
                       "import-recording reads such a table");
    }
    if (!m_columns.WhatIsWrong().empty())
    {
        const std::string& wrong = m_columns.WhatIsWrong();
        m_lines.Refuse(wrong.substr(0, wrong.rfind(", expected")) + ": " + ExpectedHeader());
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
    const std::size_t hosts = m_hosts.size();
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
        m_hosts.resize(hosts);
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
        m_lines.Refuse(
            Format("a row of {} cells: expected {} as in the header", m_row.size(), m_width));
    }
    heartbeat.line = m_lines.Number();
    heartbeat.pair = FindPair();
    if (m_kind.Has(0) && KindOfRow() != m_pairs[heartbeat.pair].kind)
    {
        m_lines.Refuse("kind is " + QuotedCell(m_kind.Cell(m_row, 0)) +
                       ": expected the kind of the pair's earlier rows");
    }
    Past& past = m_pasts[heartbeat.pair];
    heartbeat.sequence = past.count;
    if (m_columns.Has(SEQUENCE) &&
        !ParseWholeCell(m_columns.Cell(m_row, SEQUENCE), heartbeat.sequence))
    {
        RefuseCell(SEQUENCE, "a whole number from 0 up");
    }
    heartbeat.sent = Time(SENT);
    CheckOrder(heartbeat, past);
    const std::string_view arrived = m_columns.Cell(m_row, ARRIVED);
    heartbeat.arrived = arrived.empty() ? std::nullopt : std::optional(Time(ARRIVED));
    const Nanos delay = heartbeat.arrived.value_or(heartbeat.sent) - heartbeat.sent;
    if (mayBeCut && LacksEnd(delay, past))
    {
        RefuseCell(ARRIVED, "all of it");
    }
    heartbeat.heap.reset();
    if (m_hasHeap &&
        !(IsMissing(m_columns.Cell(m_row, YOUNG)) && IsMissing(m_columns.Cell(m_row, OLD))))
    {
        heartbeat.heap = {Share(YOUNG), Share(OLD)};
    }
    if (delay < Nanos(0) && past.arrived >= Nanos(0) &&
        (heartbeat.arrived == Nanos(0) || heartbeat.arrived == -std::chrono::seconds(1)))
    {
        heartbeat.arrived.reset();
    }
    if (heartbeat.arrived && std::chrono::abs(delay) > LARGEST_CLOCK_OFFSET)
    {
        RefuseCell(ARRIVED, "clocks that are at most 2000000000 s apart");
    }
    m_isInOrder = m_isInOrder && (past.count == 0 || heartbeat.sent >= past.sent);
    ++past.count;
    past.sequence = heartbeat.sequence;
    past.sent = heartbeat.sent;
    if (heartbeat.arrived)
    {
        past.arrived = *heartbeat.arrived;
        past.digits = arrived.size();
        past.least = std::min(past.least, delay);
    }
}

void
RecordingTable::CheckOrder(const Heartbeat& heartbeat, const Past& past) const
{
    if (past.count == 0)
    {
        return;
    }
    if (heartbeat.sent < past.sent && heartbeat.sequence >= past.sequence)
    {
        RefuseCell(SENT, "rows of a pair in the order of their sending, or seq in that order");
    }
    if (!m_columns.Has(OBSERVER) && !m_columns.Has(TARGET) && heartbeat.sequence == past.sequence)
    {
        RefuseCell(SEQUENCE,
                   "each number once; if the rows are of several hosts, name their column target");
    }
}

/** @return whether the last line, which has no line end, is cut off before its arrival is whole */
bool
RecordingTable::LacksEnd(Nanos delay, const Past& past) const
{
    const std::string_view arrived = m_columns.Cell(m_row, ARRIVED);
    if (!arrived.empty())
    {
        return arrived.size() < past.digits && delay < past.least;
    }
    const auto last = static_cast<unsigned char>(m_lines.Unfinished().back());
    return (std::isalnum(last) != 0 || last == '.') && m_kind.Cell(m_row, 0).empty();
}

RecordingTable::Kind
RecordingTable::KindOfRow() const
{
    std::string kind = LowerCase(m_kind.Cell(m_row, 0));
    const auto isMark = [](unsigned char sign) { return std::isalpha(sign) == 0; };
    std::erase_if(kind, isMark);
    if (kind == "rtt" || kind == "roundtrip" || kind == "twoway" || kind == "ping")
    {
        return Kind::ROUND_TRIP;
    }
    return kind == "oneway" || kind == "owd" ? Kind::ONE_WAY : Kind::UNSTATED;
}

std::size_t
RecordingTable::FindHost(Column column)
{
    const std::string cell(m_columns.Cell(m_row, column));
    uint64_t number = 0;
    const std::string key = !m_columns.Has(column)         ? '\n' + RECORDED[column]
                            : ParseWholeCell(cell, number) ? std::to_string(number)
                            : ParseAs<double>(cell)        ? cell
                                                           : SpellingKey(cell);
    const auto [found, isNew] = m_hostIndices.try_emplace(key, m_hosts.size());
    if (isNew)
    {
        m_hosts.push_back(
            {m_columns.Has(column) ? std::optional(cell) : std::nullopt, m_lines.Number()});
    }
    return found->second;
}

std::size_t
RecordingTable::FindPair()
{
    m_key.assign(m_columns.Cell(m_row, OBSERVER))
        .append(1, '\n')
        .append(m_columns.Cell(m_row, TARGET));
    if (const auto known = m_byCells.find(m_key); known != m_byCells.end())
    {
        return known->second;
    }
    const std::size_t observer = FindHost(OBSERVER);
    const std::size_t target = FindHost(TARGET);
    const auto [found, isNew] = m_byHosts.try_emplace({observer, target}, m_pairs.size());
    if (isNew)
    {
        m_pairs.push_back({observer, target, KindOfRow()});
        m_pasts.emplace_back();
    }
    return m_byCells[m_key] = found->second;
}

Nanos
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

const std::vector<RecordingTable::Host>&
RecordingTable::Hosts() const
{
    return m_hosts;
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

bool
RecordingTable::IsCutOff() const
{
    return m_isCut;
}

} // namespace ns3::codec
