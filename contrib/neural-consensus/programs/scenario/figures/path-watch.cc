// SPDX-License-Identifier: MIT
#include "path-watch.h"

#include "model/environment/host/nanos.h"
#include "model/environment/net/host-id.h"

#include "ns3/simulator.h"

#include <algorithm>

namespace ns3
{

void
PathWatch::UnderWay::Send(uint64_t sequence, judge::PathPackets& packets)
{
    const faults::Nanos now = ToNanos(Simulator::Now());
    m_sent[sequence % m_sent.size()] = {sequence, now};
    packets.AddSent(now);
}

void
PathWatch::UnderWay::Arrive(uint64_t sequence, faults::Nanos waited, judge::PathPackets& packets)
{
    if (auto& [expected, sentAt] = m_sent[sequence % m_sent.size()];
        expected == sequence && sequence != 0)
    {
        packets.AddArrived(sentAt, ToNanos(Simulator::Now()) - waited - sentAt);
        expected = 0;
    }
}

PathWatch::PathWatch(const ClusterObservation& observation)
    : m_observation(observation)
{
    const auto send = [this](uint32_t from, uint32_t to, uint64_t sequence) {
        Record& record = RecordOf({from, to});
        record.heartbeats.Send(sequence, record.packets);
    };
    for (const Ptr<HeartbeatMonitor>& monitor : observation.Monitors())
    {
        const auto takeReply =
            [this, to = HostIdOf(monitor->GetNode())](const detection::PeerArrival& arrival) {
                if (arrival.kind == detection::PeerArrival::Kind::REPLY)
                {
                    Record& record = RecordOf({arrival.peer, to});
                    record.replies.Arrive(arrival.sequence, arrival.waited, record.packets);
                }
            };
        monitor->TraceConnectWithoutContext("Tx",
                                            Callback<void, uint32_t, uint32_t, uint64_t>(send));
        monitor->TraceConnectWithoutContext("HeartbeatReceived",
                                            MakeCallback(&PathWatch::OnHeartbeat, this));
        monitor->TraceConnectWithoutContext(
            "Arrival",
            Callback<void, const detection::PeerArrival&>(takeReply));
    }
}

PathWatch::Record&
PathWatch::RecordOf(neural::Path path)
{
    const auto known = m_records.find(path);
    return known != m_records.end()
               ? known->second
               : m_records
                     .emplace(path, Record{judge::PathPackets(ToNanos(m_observation.Period()))})
                     .first->second;
}

void
PathWatch::OnHeartbeat(uint32_t from, uint32_t to, uint64_t sequence, Time waited)
{
    Record& there = RecordOf({from, to});
    there.heartbeats.Arrive(sequence, ToNanos(waited), there.packets);
    // The reply leaves at once. Only an observer of its sender reports its arrival, and only if
    // that has not forgotten the heartbeat meanwhile.
    const std::vector<ObserverPair>& watched = m_observation.Pairs();
    if (waited < m_observation.Period() &&
        std::binary_search(watched.begin(), watched.end(), ObserverPair{from, to}))
    {
        Record& back = RecordOf({to, from});
        back.replies.Send(sequence, back.packets);
    }
}

std::map<neural::Path, judge::TimeSet>
PathWatch::Finish(const faults::FaultHistory& history,
                  const std::vector<faults::PauseSpan>& stalls,
                  neural::TimeSpan run) const
{
    std::map<neural::Path, judge::TimeSet> slow;
    for (const auto& [path, record] : m_records)
    {
        const judge::TimeSet disturbed = judge::WhenDisturbed(std::minmax(path.from, path.to),
                                                              history.Log(),
                                                              stalls,
                                                              history.Options(),
                                                              run.end);
        slow[path] = record.packets.WhenNaturallySlow(disturbed).Within(run);
    }
    return slow;
}

} // namespace ns3
