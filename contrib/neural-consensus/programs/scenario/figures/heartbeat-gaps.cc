// SPDX-License-Identifier: MIT
#include "heartbeat-gaps.h"

#include "model/environment/host/nanos.h"
#include "model/environment/net/host-id.h"

#include "ns3/simulator.h"

#include <algorithm>

namespace ns3
{

HeartbeatGaps::HeartbeatGaps(const ClusterObservation& observation)
    : m_watched(observation.Pairs()),
      m_shortest(judge::ShortestSilence(ToNanos(observation.Period())))
{
    for (const Ptr<HeartbeatMonitor>& monitor : observation.Monitors())
    {
        Listen(monitor);
    }
}

void
HeartbeatGaps::Listen(Ptr<HeartbeatMonitor> monitor)
{
    const uint32_t observer = HostIdOf(monitor->GetNode());
    const auto start = [this, observer, peers = monitor->GetWatched()](uint32_t, bool isUp) {
        const Nanos now = ToNanos(Simulator::Now());
        for (std::size_t i = 0; isUp && i < peers.size(); ++i)
        {
            m_received.try_emplace({peers[i], observer}, Received{now, now});
        }
    };
    const auto receive = [this, observer](const detection::PeerArrival& arrival) {
        const neural::Path path{arrival.peer, observer};
        EndGaps(path, m_received[path], arrival.kind == detection::PeerArrival::Kind::REPLY);
    };
    start(observer, monitor->IsUp());
    monitor->TraceConnectWithoutContext("Liveness", Callback<void, uint32_t, bool>(start));
    monitor->TraceConnectWithoutContext("Arrival",
                                        Callback<void, const detection::PeerArrival&>(receive));
}

void
HeartbeatGaps::EndGaps(neural::Path path, Received& last, bool isReply)
{
    const Nanos now = ToNanos(Simulator::Now());
    if (now - last.anything >= m_shortest)
    {
        m_gaps[path].Add({last.anything, now});
    }
    else if (10 * (now - last.anything) >= 3 * m_shortest)
    {
        m_briefGaps[path].Add({last.anything, now});
    }
    // Only replies show the fate of the heartbeats to a peer that does not watch the observer.
    if (isReply && now - last.reply >= m_shortest &&
        !std::binary_search(m_watched.begin(), m_watched.end(), ObserverPair{path.from, path.to}))
    {
        m_gaps[path.Reversed()].Add({last.reply, now});
    }
    last = {now, isReply ? now : last.reply};
}

std::map<neural::Path, judge::TimeSet>
HeartbeatGaps::Finish()
{
    for (auto& [path, last] : m_received)
    {
        EndGaps(path, last, true);
    }
    return m_gaps;
}

const std::map<neural::Path, judge::TimeSet>&
HeartbeatGaps::BriefGaps() const
{
    return m_briefGaps;
}

} // namespace ns3
