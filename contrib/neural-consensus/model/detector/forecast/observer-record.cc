// SPDX-License-Identifier: MIT
#include "observer-record.h"

#include <algorithm>
#include <cstddef>

namespace ns3::forecast
{

std::optional<Silence>
ObserverRecord::Add(const detection::PeerArrival& heartbeat, Nanos period, bool restarted)
{
    const std::tuple key{heartbeat.peer, heartbeat.sequence, heartbeat.arrived};
    if (m_last == key)
    {
        return m_silence;
    }
    m_last = key;
    PathRecord& path = m_paths.try_emplace(heartbeat.peer, period).first->second;
    // Once a period, or the work for a heartbeat would grow with the number of peers.
    if (m_paths.size() > 1 && (!m_found || heartbeat.arrived - *m_found >= period))
    {
        FindCommon(heartbeat.arrived);
    }
    m_silence = path.Add(heartbeat, restarted, m_common);
    return m_silence;
}

void
ObserverRecord::FindCommon(Nanos now)
{
    m_found = now;
    m_troubles.clear();
    for (const auto& [peer, path] : m_paths)
    {
        m_troubles.push_back(path.TroubleAt(now));
    }
    const auto last = m_troubles.begin() +
                      std::max<std::ptrdiff_t>(1, (m_troubles.end() - m_troubles.begin() - 1) / 2);
    for (std::size_t i = 0; i < m_common.size(); ++i)
    {
        std::nth_element(m_troubles.begin(), last, m_troubles.end(), [i](auto& a, auto& b) {
            return a[i] > b[i];
        });
        m_common[i] = (*last)[i];
    }
}

const PathRecord&
ObserverRecord::PathOf(uint32_t peer) const
{
    return m_paths.at(peer);
}

const Trouble&
ObserverRecord::Common() const
{
    return m_common;
}

Inputs
ObserverRecord::Describe(uint32_t peer) const
{
    return PathOf(peer).Describe(m_common);
}

} // namespace ns3::forecast
