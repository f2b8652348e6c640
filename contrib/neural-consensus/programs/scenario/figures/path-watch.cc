// SPDX-License-Identifier: MIT
#include "path-watch.h"

#include "model/environment/host/nanos.h"
#include "model/environment/net/host-id.h"

#include "ns3/simulator.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace ns3
{

namespace
{

/** @param delays of one path, in seconds */
PathDelay
Summarise(std::vector<double> delays)
{
    const auto count = static_cast<double>(delays.size());
    const double mean = std::accumulate(delays.begin(), delays.end(), 0.0) / count;
    double squares = 0;
    for (const double delay : delays)
    {
        squares += (delay - mean) * (delay - mean);
    }
    std::ranges::sort(delays);
    return {Seconds(delays[(delays.size() - 1) * 99 / 100]), Seconds(std::sqrt(squares / count))};
}

} // namespace

void
PathWatch::UnderWay::Send(uint64_t sequence, judge::PathPackets& packets)
{
    const Nanos now = ToNanos(Simulator::Now());
    m_sent[sequence % m_sent.size()] = {sequence, now};
    packets.AddSent(now);
}

std::optional<neural::TimeSpan>
PathWatch::UnderWay::Arrive(uint64_t sequence, Nanos waited, judge::PathPackets& packets)
{
    if (auto& [expected, sentAt] = m_sent[sequence % m_sent.size()];
        expected == sequence && sequence != 0)
    {
        const neural::TimeSpan flight{sentAt, ToNanos(Simulator::Now()) - waited};
        packets.AddArrived(sentAt, flight.Length());
        expected = 0;
        return flight;
    }
    return std::nullopt;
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

/** A long run keeps an even sample of its heartbeats, so that it needs no more memory. */
void
PathWatch::Sample(Record& record, uint64_t sequence, neural::TimeSpan flight) const
{
    constexpr std::size_t MOST_OF_ALL_PATHS = 500'000;
    constexpr std::size_t LEAST_OF_A_PATH = 200;
    if (sequence % record.stride != 0)
    {
        return;
    }
    std::vector<neural::TimeSpan>& flights = record.flights;
    flights.push_back(flight);
    if (flights.size() > std::max(LEAST_OF_A_PATH, MOST_OF_ALL_PATHS / m_records.size()))
    {
        for (std::size_t i = 0; i < flights.size() / 2; ++i)
        {
            flights[i] = flights[2 * i];
        }
        flights.resize(flights.size() / 2);
        record.stride *= 2;
    }
}

void
PathWatch::OnHeartbeat(uint32_t from, uint32_t to, uint64_t sequence, Time waited)
{
    Record& there = RecordOf({from, to});
    if (const auto flight = there.heartbeats.Arrive(sequence, ToNanos(waited), there.packets))
    {
        Sample(there, sequence, *flight);
    }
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

std::optional<PathDelay>
PathWatch::Delay(const faults::FaultHistory& history,
                 const std::vector<faults::PauseSpan>& stalls,
                 neural::TimeSpan run) const
{
    constexpr std::size_t LEAST_HEARTBEATS = 10;
    std::optional<PathDelay> worst;
    for (const auto& [observer, target] : m_observation.Pairs())
    {
        const auto record = m_records.find({target, observer});
        if (record == m_records.end())
        {
            continue;
        }
        const judge::TimeSet disturbed = judge::WhenDisturbed(std::minmax(target, observer),
                                                              history.Log(),
                                                              stalls,
                                                              history.Options(),
                                                              run.end);
        std::vector<double> delays;
        for (const neural::TimeSpan flight : record->second.flights)
        {
            if (flight.start >= run.start && !disturbed.Overlaps(flight))
            {
                delays.push_back(InSeconds(flight.Length()));
            }
        }
        if (delays.size() >= LEAST_HEARTBEATS)
        {
            const PathDelay own = Summarise(std::move(delays));
            const PathDelay others = worst.value_or(own);
            worst = {Max(own.latency, others.latency), Max(own.jitter, others.jitter)};
        }
    }
    return worst;
}

} // namespace ns3
