#include "fault-site.h"

#include "model/environment/host/nanos.h"
#include "model/environment/net/host-adoption.h"
#include "model/environment/net/host-id.h"

#include "ns3/consensus-server.h"
#include "ns3/node-disk.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace ns3::faults
{

FaultSite::FaultSite(Listener listener)
    : m_listener(std::move(listener))
{
}

void
FaultSite::SetServers(const NodeContainer& servers)
{
    AdoptHostsOrRelays(servers);
    m_hosts.clear();
    m_hostIds.resize(servers.GetN());
    std::transform(servers.Begin(), servers.End(), m_hostIds.begin(), &HostIdOf);
    for (uint32_t i = 0; i < servers.GetN(); ++i)
    {
        m_hosts.push_back(std::make_unique<FaultHost>(servers.Get(i), m_hostIds));
        NodeDisk::Of(servers.Get(i))
            ->TraceConnectWithoutContext(
                "Written",
                Callback<void, Time>([this, node = i + 1](Time took) { LogWrite(node, took); }));
    }
    m_watched.clear();
    WatchStops();
}

void
FaultSite::WatchStops()
{
    for (uint32_t node = 1; node <= Size(); ++node)
    {
        const Ptr<ConsensusServer> server = Host(node).GetServer();
        if (server && m_watched.insert(node).second)
        {
            server->TraceConnectWithoutContext("Stopped",
                                               Callback<void>([this, node] { LogStop(node); }));
        }
    }
}

void
FaultSite::Dispose()
{
    m_hosts.clear();
}

uint32_t
FaultSite::Size() const
{
    return m_hosts.size();
}

FaultHost&
FaultSite::Host(uint32_t id) const
{
    return *m_hosts.at(id - 1);
}

const std::vector<uint32_t>&
FaultSite::HostIds() const
{
    return m_hostIds;
}

std::vector<uint32_t>
FaultSite::Live() const
{
    std::vector<uint32_t> live;
    for (uint32_t id = 1; id <= Size(); ++id)
    {
        if (Host(id).IsUp())
        {
            live.push_back(id);
        }
    }
    return live;
}

Nanos
FaultSite::Now()
{
    return ToNanos(Simulator::Now());
}

FaultLog&
FaultSite::Log()
{
    return m_log;
}

const FaultLog&
FaultSite::Log() const
{
    return m_log;
}

std::size_t
FaultSite::OpenRecord(FaultRecord record)
{
    record.span = {Now(), std::nullopt};
    m_log.faults.push_back(record);
    const std::size_t row = m_log.faults.size() - 1; // a listener may make the list grow
    m_listener.started(record);
    return row;
}

void
FaultSite::CloseRecord(std::size_t record)
{
    m_log.faults[record].span.end = Now();
    const FaultRecord closed = m_log.faults[record]; // a listener may make the list grow
    m_listener.ended(closed);
}

void
FaultSite::Crash(std::size_t key, uint32_t node, bool host, std::optional<std::size_t> cause)
{
    if (const Time wait = Host(node).OldestWrite(); wait.IsStrictlyPositive())
    {
        LogWrite(node, wait); // it never will be, but was waited for all the same
    }
    Host(node).Crash(key, host);
    for (std::size_t i = m_endedPauses; i < m_log.pauses.size(); ++i)
    {
        PauseSpan& pause = m_log.pauses[i];
        if (pause.node == node && pause.span.end > Now())
        {
            pause.span.end = Now(); // what restarts is not paused any more
        }
        m_endedPauses += i == m_endedPauses && pause.span.end <= Now() ? 1 : 0;
    }
    LogLiveness(node, cause);
    m_listener.crashed(key, node);
}

void
FaultSite::Restart(std::size_t key, uint32_t node)
{
    Host(node).Restart(key);
    LogLiveness(node, std::nullopt);
}

void
FaultSite::LogLiveness(uint32_t node, std::optional<std::size_t> cause)
{
    const FaultHost& host = Host(node);
    const auto open = m_openDown.find(node);
    if (open != m_openDown.end())
    {
        DownSpan& down = m_log.downs[open->second];
        if (!host.IsUp() && down.host == host.IsHostDown())
        {
            return;
        }
        down.span.end = Now();
        m_openDown.erase(open);
    }
    if (!host.IsUp())
    {
        m_openDown[node] = m_log.downs.size();
        m_log.downs.push_back({{Now(), std::nullopt}, node, host.IsHostDown(), cause});
    }
}

void
FaultSite::LogStop(uint32_t node)
{
    if (node > Size())
    {
        return; // after Dispose()
    }
    OpenRecord({{}, FaultKind::PROCESS_CRASH, std::to_string(node), "cause=stopped", node, {}});
    LogLiveness(node, std::nullopt);
    m_listener.crashed(std::numeric_limits<std::size_t>::max(), node); // the key of no fault
}

void
FaultSite::SetCut(const std::vector<Cut>& ways, bool cut)
{
    for (const Cut& way : ways)
    {
        if (cut && Host(way.from).Cut(way.to))
        {
            m_openCut[way] = m_log.cuts.size();
            m_log.cuts.push_back({{Now(), std::nullopt}, way});
        }
        else if (!cut && Host(way.from).Mend(way.to))
        {
            m_log.cuts[m_openCut.at(way)].span.end = Now();
            m_openCut.erase(way);
        }
    }
}

void
FaultSite::ClearImpair(std::size_t key)
{
    for (const std::unique_ptr<FaultHost>& host : m_hosts)
    {
        host->ClearImpair(key);
    }
}

void
FaultSite::LogWrite(uint32_t node, Time took)
{
    constexpr Nanos shortest = std::chrono::milliseconds(10);
    const Nanos span = ToNanos(took);
    if (span < shortest)
    {
        return;
    }
    const Nanos now = Now();
    const Nanos start = now - span;
    // Writes that wait for each other are one span; those of one server end in order.
    auto& known = m_log.undurable;
    const auto before = std::find_if(known.rbegin(), known.rend(), [node](const auto& each) {
        return each.node == node;
    });
    if (before != known.rend() && *before->span.end >= start)
    {
        before->span.end = now;
        return;
    }
    known.push_back({{start, now}, node});
}

std::vector<Cut>
CutsAround(uint32_t node, CutDirection direction, uint32_t servers)
{
    std::vector<Cut> cuts;
    for (uint32_t peer = 1; peer <= servers; ++peer)
    {
        if (peer != node && direction != CutDirection::IN)
        {
            cuts.push_back({node, peer});
        }
        if (peer != node && direction != CutDirection::OUT)
        {
            cuts.push_back({peer, node});
        }
    }
    return cuts;
}

} // namespace ns3::faults
