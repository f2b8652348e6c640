#include "heartbeat-monitor-helper.h"

#include "evidence-section.h"
#include "model/codec/format.h"
#include "model/codec/text-values.h"
#include "model/environment/net/host-adoption.h"
#include "model/environment/net/host-id.h"
#include "model/environment/net/node-addresses.h"
#include "whole-cluster.h"

#include "ns3/heartbeat-monitor.h"
#include "ns3/random-variable-stream.h"

#include <algorithm>
#include <iostream>
#include <memory>
#include <optional>
#include <stdexcept>
#include <vector>

namespace ns3
{

namespace
{

/** @return the numbers from 0 to n - 1 in a random order */
std::vector<uint32_t>
Shuffle(uint32_t n, int64_t stream)
{
    Ptr<UniformRandomVariable> random = CreateObject<UniformRandomVariable>();
    if (stream >= 0)
    {
        random->SetStream(stream);
    }
    std::vector<uint32_t> order(n);
    for (uint32_t i = 0; i < n; ++i)
    {
        order[i] = i;
        std::swap(order[i], order[random->GetInteger(0, i)]);
    }
    return order;
}

/** What a server says of itself. */
detection::PeerStatus
StatusOf(const ConsensusServer& server)
{
    const ConsensusProgress progress = server.Progress();
    return {progress.attempt, progress.progress, progress.settled, progress.coordinator};
}

/** @return a longer interval than the default where that would jam the servers' radios */
std::optional<Time>
IntervalForSlowRadios(const NodeContainer& servers, uint32_t pairs)
{
    // A heartbeat and its answer take about 12 ms of 802.15.4, and may have a quarter of it.
    const Time interval = pairs * MilliSeconds(50);
    TypeId::AttributeInformation usual;
    HeartbeatMonitor::GetTypeId().LookupAttributeByName("Interval", &usual);
    const auto isSlow = [](const NodeAddress& own) {
        return own.device->GetInstanceTypeId().GetName() == "ns3::SixLowPanNetDevice";
    };
    const auto own = pairs > 2 ? AddressesOf(servers.Get(0)) : std::vector<NodeAddress>();
    if (usual.initialValue != usual.originalInitialValue || own.empty() ||
        !std::ranges::all_of(own, isSlow))
    {
        return std::nullopt;
    }
    std::cerr << "HeartbeatMonitorHelper: a heartbeat every " << interval.GetSeconds()
              << " s, since 6LoWPAN has no room for more; ns3::HeartbeatMonitor::Interval sets it"
              << std::endl;
    return interval;
}

} // namespace

HeartbeatMonitorHelper::HeartbeatMonitorHelper()
{
    m_factory.SetTypeId(HeartbeatMonitor::GetTypeId());
}

void
HeartbeatMonitorHelper::SetAttribute(const std::string& name, const AttributeValue& value)
{
    m_factory.Set(name, value);
    m_hasInterval = m_hasInterval || name == "Interval";
}

void
HeartbeatMonitorHelper::SetWatch(const std::string& watch)
{
    if (watch == "all")
    {
        m_watchCount = 0;
        return;
    }
    const uint32_t count = codec::ParseAs<uint32_t>(watch).value_or(0);
    if (count == 0)
    {
        throw std::invalid_argument("watch \"" + watch +
                                    "\", expected all or the number of peers each server watches");
    }
    m_watchCount = count;
}

void
HeartbeatMonitorHelper::SetRingStream(int64_t stream)
{
    m_ringStream = stream;
}

ApplicationContainer
HeartbeatMonitorHelper::Install(const NodeContainer& servers) const
{
    const uint32_t n = servers.GetN();
    if (m_watchCount >= n && m_watchCount > 0)
    {
        throw std::invalid_argument(
            Format("each of {} servers cannot watch {} others", n, m_watchCount));
    }
    AdoptHosts(servers);
    const uint32_t count = m_watchCount > 0 ? m_watchCount : (n > 0 ? n - 1 : 0);
    const std::vector<uint32_t> ring = Shuffle(n, m_ringStream);

    std::vector<std::vector<uint32_t>> watched(n);
    const auto observers = std::make_shared<HeartbeatMonitor::Observers>();
    for (uint32_t place = 0; place < n; ++place)
    {
        for (uint32_t step = 1; step <= count; ++step)
        {
            const uint32_t watcher = ring[place];
            const uint32_t target = HostIdOf(servers.Get(ring[(place + step) % n]));
            watched[watcher].push_back(target);
            (*observers)[target].push_back(HostIdOf(servers.Get(watcher)));
        }
    }
    ObjectFactory factory = m_factory;
    if (const auto interval =
            m_hasInterval ? std::nullopt : IntervalForSlowRadios(servers, n * count))
    {
        factory.Set("Interval", TimeValue(*interval));
    }
    ApplicationContainer applications;
    for (uint32_t i = 0; i < n; ++i)
    {
        std::vector<uint32_t>& audience = (*observers)[HostIdOf(servers.Get(i))];
        std::ranges::sort(watched[i]);
        std::ranges::sort(audience);
        Ptr<HeartbeatMonitor> monitor = factory.Create<HeartbeatMonitor>();
        monitor->SetWatched(watched[i]);
        monitor->SetAudience(audience);
        monitor->SetObservers(count + 1 < n ? observers : nullptr);
        if (const auto server = ConsensusServer::Of(servers.Get(i)))
        {
            monitor->SetStatusSource([server] { return StatusOf(*server); });
        }
        if (const auto section = EvidenceSection::Of(servers.Get(i)))
        {
            monitor->AddSection(section);
        }
        StopWithServer(servers.Get(i), monitor);
        servers.Get(i)->AddApplication(monitor);
        applications.Add(monitor);
    }
    return applications;
}

void
HeartbeatMonitorHelper::InstallIfMissing(const NodeContainer& servers)
{
    const auto hasNone = [](Ptr<Node> node) { return !MonitorOf(node); };
    const auto missing = std::find_if(servers.Begin(), servers.End(), hasNone);
    if (missing == servers.End())
    {
        return;
    }
    const NodeContainer cluster = WholeClusterOf(servers);
    if (!std::all_of(cluster.Begin(), cluster.End(), hasNone))
    {
        throw std::invalid_argument("node " + std::to_string((*missing)->GetId()) +
                                    " has no HeartbeatMonitor: expected one on all nodes or none");
    }
    HeartbeatMonitorHelper().Install(cluster);
}

Ptr<HeartbeatMonitor>
HeartbeatMonitorHelper::MonitorOf(Ptr<Node> node)
{
    return FindApplication<HeartbeatMonitor>(node);
}

int64_t
HeartbeatMonitorHelper::AssignStreams(const NodeContainer& servers, int64_t stream)
{
    int64_t used = 0;
    for (auto node = servers.Begin(); node != servers.End(); ++node)
    {
        if (Ptr<HeartbeatMonitor> monitor = MonitorOf(*node))
        {
            used += monitor->AssignStreams(stream + used);
        }
    }
    return used;
}

} // namespace ns3
