// SPDX-License-Identifier: MIT
#include "natural-silences.h"

#include <algorithm>

namespace ns3::judge
{

namespace
{

/** When faults or pauses may have stopped the packets of each server, and those on each link. */
struct KnownCauses
{
    std::map<uint32_t, TimeSet> ofServers;
    std::map<neural::Link, TimeSet> ofLinks;
};

/** @return whether a fault is strong enough to stop all heartbeats for a whole silence */
bool
CanSilence(const faults::SymptomSpan& symptom, Nanos shortest)
{
    constexpr double HEAVY_LOSS = 0.2;
    constexpr int LONGEST_IN_MEANS = 10; // of random delays
    if (symptom.subtype == "pause" || symptom.subtype == "nic" || symptom.subtype == "queue")
    {
        return true;
    }
    return symptom.subtype != "disk" &&
           (symptom.loss >= HEAVY_LOSS || LONGEST_IN_MEANS * symptom.delay >= shortest);
}

KnownCauses
CausesIn(const faults::FaultLog& log, const faults::LabelOptions& cluster, Nanos end)
{
    // After a fault, the first heartbeat and its reply still have to travel.
    const auto withLag = [&](const faults::Span& span) {
        return Until(end, Prolonged(span, cluster.heartbeatPeriod + 2 * cluster.pathLatency));
    };
    KnownCauses causes;
    for (const faults::DownSpan& down : log.downs)
    {
        causes.ofServers[down.node].Add(withLag(down.span));
    }
    for (const auto& [span, cut] : log.cuts)
    {
        causes.ofLinks[std::minmax(cut.from, cut.to)].Add(withLag(span));
    }
    for (const faults::SymptomSpan& symptom : log.symptoms)
    {
        if (!CanSilence(symptom, ShortestSilence(cluster.heartbeatPeriod)))
        {
            continue;
        }
        if (symptom.peers.empty())
        {
            causes.ofServers[symptom.node].Add(withLag(symptom.span));
        }
        for (const uint32_t peer : symptom.peers)
        {
            causes.ofLinks[std::minmax(symptom.node, peer)].Add(withLag(symptom.span));
        }
    }
    for (const faults::Deviation& lie : log.deviations)
    {
        if (lie.withheld)
        {
            causes.ofLinks[std::minmax(lie.from, lie.to)].Add(withLag({lie.at, lie.at}));
        }
    }
    return causes;
}

template <typename Place>
bool
IsSilentAt(Nanos time, const std::map<Place, TimeSet>& silences, Place place)
{
    const auto found = silences.find(place);
    return found != silences.end() && found->second.Contains(time);
}

} // namespace

Nanos
ShortestSilence(Nanos period)
{
    return std::max<Nanos>(std::chrono::seconds(1), 5 * period);
}

TimeSpan
Until(Nanos end, const faults::Span& span)
{
    return {span.start, std::min(span.end.value_or(end), end)};
}

NaturalSilences
FindNaturalSilences(const std::map<Path, TimeSet>& gaps,
                    const std::vector<faults::PauseSpan>& stalls,
                    const faults::FaultLog& log,
                    const faults::LabelOptions& cluster,
                    Nanos end)
{
    const Nanos shortest = ShortestSilence(cluster.heartbeatPeriod);
    KnownCauses causes = CausesIn(log, cluster, end);
    std::map<uint32_t, TimeSet> downs;
    for (const faults::DownSpan& down : log.downs)
    {
        downs[down.node].Add(Until(end, down.span));
    }
    NaturalSilences silences;
    for (const faults::PauseSpan& stall : stalls)
    {
        silences.pauses[stall.node].Add(Until(end, stall.span));
    }
    std::map<uint32_t, TimeSet> stalled = silences.pauses;
    for (const faults::PauseSpan& pause : log.pauses)
    {
        stalled[pause.node].Add(Until(end, pause.span));
    }
    for (auto& [server, pauses] : silences.pauses)
    {
        pauses = pauses.Without(downs[server]).Lasting(shortest);
    }
    for (const auto& [path, times] : gaps)
    {
        const TimeSet unexplained = times.Without(causes.ofServers[path.from])
                                        .Without(causes.ofServers[path.to])
                                        .Without(causes.ofLinks[std::minmax(path.from, path.to)]);
        for (const TimeSpan gap : unexplained.Spans())
        {
            // A pause of a host is no outage of its links, but does not end one either.
            if (TimeSet(gap).Without(stalled[path.from]).Without(stalled[path.to]).Length() >=
                shortest)
            {
                silences.outages[path].Add(gap);
            }
        }
    }
    return silences;
}

faults::TruthColumns
WithSilenceColumn(const faults::TruthColumns& columns, const NaturalSilences& silences)
{
    return {columns.names + ",natural_silence",
            [append = columns.append, &silences](const faults::LabelKey& key, std::string& line) {
                append(key, line);
                const Path path{key.target, key.observer};
                const bool isSilent = IsSilentAt(key.at, silences.outages, path) ||
                                      IsSilentAt(key.at, silences.outages, path.Reversed()) ||
                                      IsSilentAt(key.at, silences.pauses, key.target) ||
                                      IsSilentAt(key.at, silences.pauses, key.observer);
                line += isSilent ? ",1" : ",0";
            }};
}

} // namespace ns3::judge
