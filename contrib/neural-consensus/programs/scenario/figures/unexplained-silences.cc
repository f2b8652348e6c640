// SPDX-License-Identifier: MIT
#include "unexplained-silences.h"

#include "model/environment/host/nanos.h"
#include "model/environment/net/host-id.h"

#include "ns3/simulator.h"

#include <algorithm>
#include <iomanip>
#include <set>
#include <sstream>

namespace ns3
{

namespace
{

/// A long silence loses this many messages, and lasts as many heartbeat periods and at least 2 s.
constexpr uint32_t LEAST_LOST = 10;

/** @return the length of a time, less each fault, partition, stall and full queue of the pair in it
 */
Nanos
TimeUnexplained(ObserverPair pair,
                Nanos from,
                Nanos until,
                const faults::FaultLog& log,
                const RunSetting& setting)
{
    const auto isEnd = [pair](uint32_t node) { return node == pair.first || node == pair.second; };
    const auto isPath = [&](faults::Cut link) { return isEnd(link.from) && isEnd(link.to); };
    Nanos left = until - from;
    const auto explain = [&](const auto& trouble, bool isOnPath = false) {
        const auto overlap =
            std::min(until, trouble.span.end.value_or(until)) - std::max(from, trouble.span.start);
        left -= std::max(overlap, Nanos{}) * (isOnPath || isEnd(trouble.node) ? 1 : 0);
    };
    for (const faults::FaultRecord& fault : log.faults)
    {
        explain(fault, std::ranges::any_of(fault.links, isPath));
    }
    std::ranges::for_each(log.downs, explain);
    std::ranges::for_each(setting.stalls, explain);
    for (const judge::Congestion& queue : setting.congestion)
    {
        if (queue.cause == judge::Congestion::Cause::QUEUE &&
            (isEnd(queue.server) || queue.paths.contains({pair.second, pair.first})))
        {
            left -= queue.times.Within({from, until}).Length();
        }
    }
    return left;
}

} // namespace

UnexplainedSilences::UnexplainedSilences(const ApplicationContainer& servers,
                                         const ClusterObservation& observation)
    : m_servers(servers.GetN()),
      m_shortest(ToNanos(Max(Seconds(2), LEAST_LOST * observation.Period())))
{
    const Callback<void, uint32_t, uint32_t, uint32_t> sent(
        [this](uint32_t from, uint32_t to, uint32_t) { OnSent({to, from}); });
    const Callback<void, uint32_t, uint32_t, uint32_t> received(
        [this](uint32_t from, uint32_t to, uint32_t) { End({to, from}); });
    for (auto server = servers.Begin(); server != servers.End(); ++server)
    {
        (*server)->TraceConnectWithoutContext("MessageSent", sent);
        (*server)->TraceConnectWithoutContext("MessageReceived", received);
    }
    const Callback<void, uint32_t, uint32_t, uint64_t> beat(
        [this, &watched = observation.Pairs()](uint32_t from, uint32_t to, uint64_t) {
            if (std::binary_search(watched.begin(), watched.end(), ObserverPair{to, from}))
            {
                OnSent({to, from}); // other heartbeats arrive without a trace
            }
        });
    for (const Ptr<HeartbeatMonitor>& monitor : observation.Monitors())
    {
        const Callback<void, const detection::PeerArrival&> heard(
            [this, to = HostIdOf(monitor->GetNode())](const detection::PeerArrival& arrival) {
                End({to, arrival.peer});
            });
        monitor->TraceConnectWithoutContext("Tx", beat);
        monitor->TraceConnectWithoutContext("Arrival", heard);
    }
}

void
UnexplainedSilences::OnSent(ObserverPair pair)
{
    const Nanos now = ToNanos(Simulator::Now());
    Silence& silence = m_open[pair];
    if (now - silence.last > m_shortest)
    {
        End(pair); // the sender had nothing to say
    }
    silence = {silence.sent == 0 ? now : silence.first, now, silence.sent + 1};
}

void
UnexplainedSilences::End(ObserverPair pair)
{
    Silence& silence = m_open[pair];
    if (silence.sent >= LEAST_LOST && silence.last - silence.first >= m_shortest &&
        pair.first <= m_servers)
    {
        m_long.emplace_back(pair, silence);
    }
    silence.sent = 0;
}

void
UnexplainedSilences::AddNote(const faults::FaultLog& log, const RunSpan& span, RunSetting& setting)
{
    std::ranges::for_each(m_open, [this](const auto& open) { End(open.first); });
    std::ranges::stable_sort(m_long, [](const auto& a, const auto& b) {
        return a.second.first < b.second.first;
    });
    std::set<ObserverPair> pairs;
    std::ostringstream first;
    for (const auto& [pair, silence] : m_long)
    {
        const Nanos from = std::max(silence.first, ToNanos(span.begin));
        const Nanos left = TimeUnexplained(pair, from, silence.last, log, setting);
        if (left >= m_shortest && pairs.insert(pair).second && pairs.size() == 1)
        {
            first << std::fixed << std::setprecision(1) << "server " << pair.first
                  << " did not hear server " << pair.second << " from " << ToTime(from).GetSeconds()
                  << " s to " << ToTime(silence.last).GetSeconds() << " s";
        }
    }
    if (!pairs.empty())
    {
        setting.notes.push_back(
            "Healthy servers did not hear each other, and no fault or known partition explains it. "
            "Likely causes: " +
            (setting.errorModel.empty() ? "" : setting.errorModel + ", ") +
            (setting.hasDistance ? "the stations' --distance, " : "") +
            "an outage of a link or relay, heartbeats that fill the network (see "
            "--watch or SetWatch()), other traffic, or a socket on the same port. In this run: " +
            first.str() + "; silent paths in all: " + std::to_string(pairs.size()));
    }
}

} // namespace ns3
