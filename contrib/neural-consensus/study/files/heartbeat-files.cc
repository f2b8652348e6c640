// SPDX-License-Identifier: MIT
#include "heartbeat-files.h"

#include "atomic-file.h"
#include "model/net/host-id.h"
#include "row-writer.h"

#include "ns3/simulator.h"

#include <algorithm>
#include <iterator>
#include <tuple>

namespace ns3
{

void
ArrivalLog::Send(uint32_t observer, uint32_t target, uint64_t sequence)
{
    m_underWay[{observer, target}].push_back(m_beats.size());
    m_beats.push_back({observer, target, sequence, Simulator::Now(), Time()});
}

void
ArrivalLog::Arrive(uint32_t observer, uint32_t target, uint64_t sequence)
{
    // Far longer than anything stays on its way; keeps the search short where much is lost.
    constexpr std::size_t REMEMBERED = 1024;
    auto& underWay = m_underWay[{observer, target}];
    // The latest of this number: an earlier one that was lost may have been replayed.
    const auto at = std::find_if(underWay.rbegin(), underWay.rend(), [&](std::size_t beat) {
        return m_beats[beat].sequence == sequence;
    });
    if (at != underWay.rend())
    {
        m_beats[*at].arrived = Simulator::Now();
        underWay.erase(std::next(at).base());
    }
    while (underWay.size() > REMEMBERED)
    {
        underWay.pop_front();
    }
}

void
ArrivalLog::Write(const std::string& path)
{
    std::stable_sort(m_beats.begin(), m_beats.end(), [](const Beat& a, const Beat& b) {
        return std::tie(a.sent, a.observer, a.target) < std::tie(b.sent, b.observer, b.target);
    });
    AtomicFile file(path);
    file.Stream() << "observer,target,seq,sent_s,arrived_s\n";
    for (const Beat& beat : m_beats)
    {
        file.Stream() << beat.observer << ',' << beat.target << ',' << beat.sequence << ','
                      << FormatFileTime(beat.sent) << ','
                      << (beat.arrived.IsZero() ? "" : FormatFileTime(beat.arrived)) << '\n';
    }
    file.Commit();
}

HeartbeatFiles::HeartbeatFiles(const ChosenFiles& files)
    : m_files(files),
      m_heartbeats(files.Writes("heartbeats.csv") ? std::optional(ArrivalLog()) : std::nullopt),
      m_roundTrips(files.Writes("round-trips.csv") ? std::optional(ArrivalLog()) : std::nullopt)
{
}

void
HeartbeatFiles::Watch(Ptr<HeartbeatMonitor> monitor)
{
    if (!m_heartbeats && !m_roundTrips)
    {
        return;
    }
    const uint32_t host = HostIdOf(monitor->GetNode());
    for (const uint32_t target : monitor->GetWatched())
    {
        m_pairs.emplace(host, target);
    }
    monitor->TraceConnectWithoutContext("Tx", MakeCallback(&HeartbeatFiles::OnSent, this));
    monitor->TraceConnectWithoutContext(
        "Arrival",
        Callback<void, const detection::PeerArrival&>(
            [this, host](const detection::PeerArrival& arrival) { OnArrival(host, arrival); }));
}

void
HeartbeatFiles::OnSent(uint32_t from, uint32_t to, uint64_t sequence)
{
    if (m_heartbeats && m_pairs.count({to, from}) > 0)
    {
        m_heartbeats->Send(to, from, sequence);
    }
    if (m_roundTrips && m_pairs.count({from, to}) > 0)
    {
        m_roundTrips->Send(from, to, sequence);
    }
}

void
HeartbeatFiles::OnArrival(uint32_t observer, const detection::PeerArrival& arrival)
{
    const bool isHeartbeat = arrival.kind == detection::PeerArrival::Kind::HEARTBEAT;
    if (std::optional<ArrivalLog>& log = isHeartbeat ? m_heartbeats : m_roundTrips)
    {
        log->Arrive(observer, arrival.peer, arrival.sequence);
    }
}

void
HeartbeatFiles::Commit()
{
    if (m_heartbeats)
    {
        m_heartbeats->Write(m_files.PathOf("heartbeats.csv"));
    }
    if (m_roundTrips)
    {
        m_roundTrips->Write(m_files.PathOf("round-trips.csv"));
    }
}

} // namespace ns3
