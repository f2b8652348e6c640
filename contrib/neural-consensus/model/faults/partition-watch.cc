// SPDX-License-Identifier: MIT
#include "partition-watch.h"

#include "model/environment/host/nanos.h"
#include "model/environment/net/host-id.h"
#include "model/environment/net/network-paths.h"

#include "ns3/consensus-server.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <string>
#include <utility>

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(PartitionWatch);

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
    const faults::Nanos now = ToNanos(Simulator::Now());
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
    if (!std::all_of(m_hosts.begin(), m_hosts.end(), [](Ptr<HostNetwork> host) {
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
    // Directions that are lost and come back together are one partition.
    std::map<std::pair<faults::Nanos, std::optional<faults::Nanos>>, std::vector<faults::Cut>> rows;
    std::map<faults::Nanos, std::string> causes; // by the start
    for (faults::CutSpan& each : all)
    {
        const auto cause = std::find_if(ofRelays.begin(), ofRelays.end(), [&](const auto& fault) {
            return fault.span.Contains(each.span.start) &&
                   each.span.start <= fault.span.start + ToNanos(m_interval);
        });
        if (cause != ofRelays.end())
        {
            const bool endsWithIt = each.span.end && cause->span.end &&
                                    *each.span.end >= *cause->span.end &&
                                    *each.span.end <= *cause->span.end + ToNanos(m_interval);
            each.span = {cause->span.start, endsWithIt ? cause->span.end : each.span.end};
            causes[each.span.start] =
                "cause=" + faults::FaultKindName(cause->kind) + ",relay=" + cause->target;
        }
        if (IsLong(each.span))
        {
            log.cuts.push_back(each);
            rows[{each.span.start, each.span.end}].push_back(each.cut);
        }
    }
    for (const auto& [span, cuts] : rows)
    {
        const auto cause = causes.find(span.first);
        log.faults.push_back({{span.first, span.second},
                              faults::FaultKind::PARTITION,
                              faults::FormatCuts(cuts),
                              cause == causes.end() ? "cause=no-path" : cause->second,
                              0,
                              cuts,
                              cause == causes.end(),
                              span.second ? ToNanos(m_interval) : faults::Nanos(0)});
    }
    const auto byStart = [](const auto& a, const auto& b) { return a.span.start < b.span.start; };
    std::stable_sort(log.cuts.begin(), log.cuts.end(), byStart);
    std::stable_sort(log.faults.begin(), log.faults.end(), byStart);
}

} // namespace ns3
