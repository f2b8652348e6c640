#include "heartbeat-reader.h"

#include "model/codec/text-letters.h"
#include "model/codec/text-values.h"

#include <algorithm>
#include <filesystem>
#include <limits>
#include <stdexcept>

namespace ns3
{

using codec::RecordingTable;

HeartbeatReader::HeartbeatReader(const std::string& path)
    : m_lines(path, "a heartbeats.csv"),
      m_table(m_lines.Lines()),
      m_rows(m_lines.Lines(), m_table, ReadHeader(path))
{
}

/** All columns, or all but the two servers and none that may name them. */
codec::TextTable::Row
HeartbeatReader::ReadHeader(const std::string& path)
{
    if (!std::filesystem::is_regular_file(path))
    {
        throw std::runtime_error("cannot read " + path + " twice: expected a file, no pipe");
    }
    const std::string expected = "the header observer,target,seq,sent_s,arrived_s or "
                                 "seq,sent_s,arrived_s";
    m_lines.File().AllowGaps();
    if (m_lines.File().peek() == std::istream::traits_type::eof())
    {
        throw std::runtime_error(path + ":1: the file is empty: expected " + expected);
    }
    const auto isHeader = [&](const codec::TextTable::Row& header) {
        const codec::TableColumns columns = RecordingTable::ColumnsOf(header);
        m_hasPairs = columns.Has(RecordingTable::OBSERVER);
        return columns.WhatIsWrong().empty() && columns.Has(RecordingTable::SEQUENCE) &&
               m_hasPairs == columns.Has(RecordingTable::TARGET);
    };
    codec::TextTable::Row header;
    if (!m_table.ReadHeader(isHeader, header))
    {
        m_lines.Refuse(codec::QuotedCell(codec::Join(header, ",")),
                       expected + "; neural-consensus import-recording reads other columns");
    }
    return header;
}

uint32_t
HeartbeatReader::Server(const char* role, const std::string& cell)
{
    const bool isName = !cell.empty() && !codec::ParseAs<double>(cell);
    if (isName && !m_hasNumbers)
    {
        const auto [known, isNew] =
            m_numbers.try_emplace(codec::SpellingKey(cell), m_numbers.size() + 1);
        m_names += isNew ? ", " + std::to_string(known->second) + " is " + cell : "";
        return known->second;
    }
    uint64_t server = 0;
    if (!m_numbers.empty() || !ParseWholeCell(cell, server) || server == 0 ||
        server > std::numeric_limits<uint32_t>::max())
    {
        m_lines.Refuse(std::string(role) + " is " + codec::QuotedCell(cell),
                       m_numbers.empty() ? "the number of a server, from 1 up"
                                         : "a name, as other servers have");
    }
    m_hasNumbers = true;
    return static_cast<uint32_t>(server);
}

bool
HeartbeatReader::Read(RecordedHeartbeat& heartbeat)
{
    RecordingTable::Heartbeat row;
    if (!m_rows.Next(row))
    {
        return false;
    }
    if (row.pair == m_servers.size())
    {
        const RecordingTable::Pair& pair = m_rows.Pairs()[row.pair];
        const uint32_t observer = m_hasPairs ? Server("observer", pair.observer) : 0;
        m_servers.emplace_back(observer, m_hasPairs ? Server("target", pair.target) : 0);
    }
    const auto [observer, target] = m_servers[row.pair];
    heartbeat = {observer, target, row.sequence, row.sent, row.arrived, std::nullopt};
    if (row.heap)
    {
        heartbeat.heap = {(*row.heap)[0], (*row.heap)[1]};
    }
    return true;
}

void
HeartbeatReader::Sort()
{
    std::vector<RecordedHeartbeat>& all = m_sorted.emplace();
    for (RecordedHeartbeat heartbeat; Read(heartbeat);)
    {
        all.push_back(heartbeat);
    }
    std::stable_sort(all.begin(), all.end(), [](const auto& a, const auto& b) {
        return a.sent < b.sent;
    });
    std::reverse(all.begin(), all.end());
}

bool
HeartbeatReader::Next(RecordedHeartbeat& heartbeat)
{
    if (!m_sorted)
    {
        return Read(heartbeat);
    }
    if (m_sorted->empty())
    {
        return false;
    }
    heartbeat = m_sorted->back();
    m_sorted->pop_back();
    return true;
}

bool
HeartbeatReader::HasPairs() const
{
    return m_hasPairs;
}

const LineReader&
HeartbeatReader::Lines() const
{
    return m_lines;
}

bool
HeartbeatReader::IsInOrder() const
{
    return m_sorted || m_rows.IsInOrder();
}

std::vector<std::string>
HeartbeatReader::Notes()
{
    std::vector<std::string> notes = m_rows.Notes();
    if (!m_lines.File().Gaps().empty())
    {
        notes.push_back(m_lines.File().Gaps());
    }
    if (!m_names.empty())
    {
        notes.push_back("servers have numbers: " + m_names.substr(2));
    }
    return notes;
}

} // namespace ns3
