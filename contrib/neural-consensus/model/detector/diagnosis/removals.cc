// SPDX-License-Identifier: MIT
#include "removals.h"

namespace ns3::neural
{

void
Removals::Take(Nanos time, uint64_t entry, uint32_t server, bool isRemoved)
{
    Server& own = m_servers[server];
    if (entry <= own.entry)
    {
        return;
    }
    own.entry = entry;
    if (isRemoved && !IsRemoved(server))
    {
        own.spans.push_back({time, Nanos::max()});
    }
    else if (!isRemoved && IsRemoved(server))
    {
        own.spans.back().end = time;
    }
}

bool
Removals::IsRemoved(uint32_t server) const
{
    return MemberSince(server) == Nanos::max();
}

Nanos
Removals::MemberSince(uint32_t server) const
{
    const auto own = m_servers.find(server);
    return own == m_servers.end() || own->second.spans.empty() ? Nanos{}
                                                               : own->second.spans.back().end;
}

std::vector<TimeSpan>
Removals::SpansOf(uint32_t server) const
{
    const auto own = m_servers.find(server);
    return own == m_servers.end() ? std::vector<TimeSpan>() : own->second.spans;
}

} // namespace ns3::neural
