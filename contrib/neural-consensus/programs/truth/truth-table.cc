// SPDX-License-Identifier: MIT
#include "truth-table.h"

#include <algorithm>
#include <utility>

namespace ns3::faults
{

TruthTable::TruthTable(std::ostream& out, TruthColumns columns)
    : m_out(out),
      m_columns(std::move(columns))
{
    m_out << "time_s,observer,target," << m_columns.names << '\n';
}

void
TruthTable::Add(const LabelKey& key)
{
    if (m_time != key.at)
    {
        m_time = key.at;
        m_line = FormatSeconds(key.at) + ',';
        m_timeLength = m_line.size();
    }
    m_line.resize(m_timeLength);
    for (const uint32_t server : {key.observer, key.target})
    {
        m_line += std::to_string(server);
        m_line += ',';
    }
    m_columns.append(key, m_line);
    m_line += '\n';
    m_out << m_line;
}

void
TruthTable::AddAll(std::vector<LabelKey> keys)
{
    std::ranges::sort(keys);
    for (const LabelKey& key : keys)
    {
        Add(key);
    }
}

} // namespace ns3::faults
