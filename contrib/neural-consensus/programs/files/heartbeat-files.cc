// SPDX-License-Identifier: MIT
#include "heartbeat-files.h"

#include "atomic-file.h"
#include "model/environment/net/host-id.h"
#include "row-writer.h"

#include "ns3/simulator.h"

#include <algorithm>
#include <iterator>
#include <tuple>

namespace ns3
{

namespace
{

/// Far longer than anything stays on its way; keeps the search short where much is lost.
constexpr std::size_t REMEMBERED = 1024;
/// While nothing arrives: a paused observer reads all of them when it goes on.
constexpr std::size_t REMEMBERED_IN_SILENCE = 65536;

} // namespace

void
ArrivalLog::Send(uint32_t observer, uint32_t target, uint64_t sequence)
{
    const Beat beat{observer, target, sequence, Simulator::Now().GetNanoSeconds(), 0, {}};
    auto& underWay = m_underWay[{observer, target}];
    underWay.emplace_back(beat, m_beats.Size());
    m_beats.Add(beat);
    if (underWay.size() > REMEMBERED_IN_SILENCE)
    {
        underWay.pop_front();
    }
}

void
ArrivalLog::Arrive(uint32_t observer, const detection::PeerArrival& arrival)
{
    auto& underWay = m_underWay[{observer, arrival.peer}];
    // The latest of this number: an earlier one that was lost may have been replayed.
    const auto at = std::find_if(underWay.rbegin(), underWay.rend(), [&](const auto& each) {
        return each.first.sequence == arrival.sequence;
    });
    if (at != underWay.rend())
    {
        at->first.arrived = Simulator::Now().GetNanoSeconds();
        at->first.heap = arrival.heap;
        m_hasHeaps = m_hasHeaps || arrival.heap;
        m_beats.Set(at->second, at->first);
        underWay.erase(std::next(at).base());
    }
    while (underWay.size() > REMEMBERED)
    {
        underWay.pop_front();
    }
}

void
ArrivalLog::Write(const ChosenFiles& files, const char* name) const
{
    AtomicFile file(files.PathOf(name));
    file.Stream() << "observer,target,seq,sent_s,arrived_s" << (m_hasHeaps ? ",young,old\n" : "\n");
    const FileProgress progress = files.Watch(name);
    std::size_t written = 0;
    std::vector<Beat> simultaneous;
    std::string line;
    const auto flush = [&] {
        if (simultaneous.size() > 1)
        {
            std::ranges::stable_sort(simultaneous, [](auto& a, auto& b) {
                return std::tie(a.observer, a.target) < std::tie(b.observer, b.target);
            });
        }
        for (const Beat& beat : simultaneous)
        {
            line.clear();
            for (const uint64_t number :
                 {uint64_t{beat.observer}, uint64_t{beat.target}, beat.sequence})
            {
                line += std::to_string(number);
                line += ',';
            }
            line += FormatFileTime(NanoSeconds(beat.sent));
            line += ',';
            line += beat.arrived == 0 ? "" : FormatFileTime(NanoSeconds(beat.arrived));
            if (m_hasHeaps)
            {
                line += beat.heap ? ',' + FormatFileNumber(beat.heap->young) + ',' +
                                        FormatFileNumber(beat.heap->old)
                                  : ",,";
            }
            line += '\n';
            file.Stream() << line;
            progress(++written, m_beats.Size());
        }
        simultaneous.clear();
    };
    m_beats.ForEach([&](const Beat& beat) {
        if (!simultaneous.empty() && beat.sent != simultaneous.front().sent)
        {
            flush();
        }
        simultaneous.push_back(beat);
    });
    flush();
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
    if (m_heartbeats && m_pairs.contains({to, from}))
    {
        m_heartbeats->Send(to, from, sequence);
    }
    if (m_roundTrips && m_pairs.contains({from, to}))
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
        log->Arrive(observer, arrival);
    }
}

void
HeartbeatFiles::Commit()
{
    if (m_heartbeats)
    {
        m_heartbeats->Write(m_files, "heartbeats.csv");
    }
    if (m_roundTrips)
    {
        m_roundTrips->Write(m_files, "round-trips.csv");
    }
}

} // namespace ns3
