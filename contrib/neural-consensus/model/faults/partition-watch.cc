// SPDX-License-Identifier: MIT
#include "partition-watch.h"

#include "model/environment/host/nanos.h"
#include "model/environment/net/host-id.h"
#include "model/environment/net/network-paths.h"

#include "ns3/consensus-server.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(PartitionWatch);

namespace
{

struct Partition
{
    std::vector<faults::CutSpan> cuts;
    const faults::FaultRecord* relay{nullptr}; //!< the fault that has caused it, if one has
};

/** @return whether the first look after the restart of one of its servers has found the cut */
bool
FollowsRestart(const faults::CutSpan& found, const faults::FaultLog& log, Nanos interval)
{
    return std::ranges::any_of(log.downs, [&](const faults::DownSpan& down) {
        return (down.node == found.cut.from || down.node == found.cut.to) && down.span.end &&
               *down.span.end <= found.span.start && found.span.start <= *down.span.end + interval;
    });
}

/** @return a fault from the first cut to the end of the last one */
faults::FaultRecord
RecordOf(const Partition& partition, Nanos interval)
{
    constexpr Nanos NEVER = Nanos::max();
    faults::FaultRecord record;
    std::set<faults::Cut> links;
    Nanos firstEnd = NEVER;
    Nanos lastEnd{};
    record.span.start = NEVER;
    for (const auto& [span, cut] : partition.cuts)
    {
        record.span.start = std::min(record.span.start, span.start);
        firstEnd = std::min(firstEnd, span.end.value_or(NEVER));
        lastEnd = std::max(lastEnd, span.end.value_or(NEVER));
        links.insert(cut);
    }
    record.links.assign(links.begin(), links.end());
    if (lastEnd != NEVER)
    {
        record.span.end = lastEnd;
    }
    if (firstEnd != NEVER)
    {
        record.endLag = std::min(lastEnd, ToNanos(Simulator::Now())) - firstEnd + interval;
    }
    const faults::FaultRecord* relay = partition.relay;
    record.kind = faults::FaultKind::PARTITION;
    record.target = faults::FormatCuts(record.links);
    record.detail = relay
                        ? "cause=" + faults::FaultKindName(relay->kind) + ",relay=" + relay->target
                        : "cause=no-path";
    record.ofNetwork = relay == nullptr;
    return record;
}

} // namespace

TypeId
PartitionWatch::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::PartitionWatch")
            .SetParent<Object>()
            .SetGroupName("NeuralConsensus")
            .AddConstructor<PartitionWatch>()
            .AddAttribute("Interval",
                          "Time between two checks of the paths of an adopted network",
                          TimeValue(MilliSeconds(100)),
                          MakeTimeAccessor(&PartitionWatch::m_interval),
                          MakeTimeChecker(MilliSeconds(1)))
            .AddAttribute("MinDuration",
                          "Shortest time without a path that is labelled as a partition",
                          TimeValue(Seconds(1)),
                          MakeTimeAccessor(&PartitionWatch::m_minDuration),
                          MakeTimeChecker(Time(0)));
    return tid;
}

PartitionWatch::PartitionWatch() = default;

PartitionWatch::~PartitionWatch() = default;

void
PartitionWatch::DoDispose()
{
    m_next.Cancel();
    m_hosts.clear();
    m_paths.reset();
    Object::DoDispose();
}

void
PartitionWatch::Start(const NodeContainer& servers, Time start)
{
    m_hosts.resize(servers.GetN());
    std::transform(servers.Begin(), servers.End(), m_hosts.begin(), &HostNetworkOf);
    m_next =
        Simulator::Schedule(Max(start - Simulator::Now(), Time(0)), &PartitionWatch::Look, this);
}

void
PartitionWatch::Look()
{
    if (!m_paths)
    {
        m_paths = std::make_unique<NetworkPaths>();
    }
    m_paths->Refresh();
    const Nanos now = ToNanos(Simulator::Now());
    for (uint32_t from = 1; from <= m_hosts.size(); ++from)
    {
        for (uint32_t to = 1; to <= m_hosts.size(); ++to)
        {
            HostNetwork& sender = *PeekPointer(m_hosts[from - 1]);
            const HostNetwork& receiver = *PeekPointer(m_hosts[to - 1]);
            if (from != to && !sender.IsDown() && !receiver.IsDown() &&
                !m_paths->HasPath(sender, receiver.GetHostId()))
            {
                m_open.try_emplace({from, to}, now);
            }
            else if (const auto open = m_open.find({from, to}); open != m_open.end())
            {
                m_ended.push_back({{open->second, now}, open->first});
                m_open.erase(open);
            }
        }
    }
    // A simulation that ends when no events are left still ends.
    if (!std::ranges::all_of(m_hosts, [](Ptr<HostNetwork> host) {
            const auto server = ConsensusServer::Of(host->GetObject<Node>());
            return server && server->IsStopped();
        }))
    {
        m_next = Simulator::Schedule(m_interval, &PartitionWatch::Look, this);
    }
}

bool
PartitionWatch::IsLong(const faults::Span& span) const
{
    return span.end.value_or(ToNanos(Simulator::Now())) - span.start >= ToNanos(m_minDuration);
}

void
PartitionWatch::AddTo(faults::FaultLog& log, const std::vector<faults::FaultRecord>& ofRelays) const
{
    std::vector<faults::CutSpan> all = m_ended;
    for (const auto& [cut, start] : m_open)
    {
        all.push_back({{start, std::nullopt}, cut});
    }
    // A partition is all that one relay has cut, or else what is lost and comes back together.
    std::map<std::pair<Nanos, std::optional<Nanos>>, Partition> partitions;
    const Nanos interval = ToNanos(m_interval);
    for (faults::CutSpan& each : all)
    {
        const auto cause = std::ranges::find_if(ofRelays, [&](const auto& fault) {
            return fault.span.Contains(each.span.start) &&
                   (each.span.start <= fault.span.start + interval ||
                    FollowsRestart(each, log, interval));
        });
        if (cause != ofRelays.end())
        {
            const bool beginsWithIt = each.span.start <= cause->span.start + interval;
            const bool endsWithIt = each.span.end && cause->span.end &&
                                    *each.span.end >= *cause->span.end &&
                                    *each.span.end <= *cause->span.end + interval;
            each.span = {beginsWithIt ? cause->span.start : each.span.start,
                         endsWithIt ? cause->span.end : each.span.end};
        }
        if (!IsLong(each.span))
        {
            continue;
        }
        log.cuts.push_back(each);
        const faults::Span key = cause != ofRelays.end() ? cause->span : each.span;
        Partition& partition = partitions[{key.start, key.end}];
        partition.cuts.push_back(each);
        partition.relay = cause != ofRelays.end() ? &*cause : partition.relay;
    }
    for (const auto& [key, partition] : partitions)
    {
        log.faults.push_back(RecordOf(partition, interval));
    }
    const auto byStart = [](const auto& a, const auto& b) { return a.span.start < b.span.start; };
    std::ranges::stable_sort(log.cuts, byStart);
    std::ranges::stable_sort(log.faults, byStart);
}

} // namespace ns3
