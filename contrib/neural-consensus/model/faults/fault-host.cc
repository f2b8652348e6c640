#include "fault-host.h"

#include "model/environment/net/host-id.h"

#include "ns3/abort.h"
#include "ns3/consensus-server.h"
#include "ns3/node-clock.h"
#include "ns3/node-cpu.h"
#include "ns3/node-disk.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{

namespace
{

/** Calls f with each process on the node that can die. */
template <typename F>
void
ForEachProcess(Ptr<Node> node, F&& f)
{
    for (uint32_t i = 0; i < node->GetNApplications(); ++i)
    {
        if (Ptr<HostProcess> process = DynamicCast<HostProcess>(node->GetApplication(i)))
        {
            f(process);
        }
    }
}

NetemParameters
Combine(const NetemParameters& a, const NetemParameters& b)
{
    NetemParameters both;
    both.delay = a.delay + b.delay;
    both.jitter = a.jitter + b.jitter;
    both.loss = 1 - (1 - a.loss) * (1 - b.loss);
    return both;
}

} // namespace

FaultHost::FaultHost(Ptr<Node> node, std::vector<uint32_t> hostIds)
    : m_node(node),
      m_hostIds(std::move(hostIds))
{
}

uint32_t
FaultHost::HostIdAt(uint32_t place) const
{
    return m_hostIds.empty() ? place : m_hostIds.at(place - 1);
}

Ptr<ConsensusServer>
FaultHost::GetServer() const
{
    return ConsensusServer::Of(m_node);
}

bool
FaultHost::IsUp() const
{
    const Ptr<ConsensusServer> server = GetServer();
    return m_crashes.empty() && !(server && server->IsStopped());
}

bool
FaultHost::IsHostDown() const
{
    return std::ranges::any_of(m_crashes, [](const auto& crash) { return crash.second; });
}

void
FaultHost::Crash(Key key, bool host)
{
    const bool wasUp = m_crashes.empty();
    m_crashes[key] = host;
    ApplySilence();
    if (wasUp)
    {
        NodeCpu::Of(m_node)->Halt();
        NodeDisk::Of(m_node)->DropPending();
        ForEachProcess(m_node, [](Ptr<HostProcess> process) { process->Crash(); });
    }
}

void
FaultHost::Restart(Key key)
{
    m_crashes.erase(key);
    ApplySilence();
    if (m_crashes.empty())
    {
        NodeCpu::Of(m_node)->Resume();
        if (m_diskStalledUntil > Simulator::Now())
        {
            NodeDisk::Of(m_node)->StallFor(m_diskStalledUntil - Simulator::Now());
        }
        ForEachProcess(m_node, [](Ptr<HostProcess> process) { process->Restart(); });
    }
}

void
FaultHost::Isolate(Key key)
{
    m_isolations.insert(key);
    ApplySilence();
}

void
FaultHost::ClearIsolate(Key key)
{
    m_isolations.erase(key);
    ApplySilence();
}

void
FaultHost::ApplySilence()
{
    const bool silent = IsHostDown() || !m_isolations.empty();
    if (silent != HostNetworkOf(m_node)->IsDown())
    {
        HostNetworkOf(m_node)->SetDown(silent);
    }
}

void
FaultHost::Slow(Key key, double factor, Time schedulingLatency)
{
    m_slow[key] = {factor, schedulingLatency};
    ApplySlow();
}

void
FaultHost::ClearSlow(Key key)
{
    if (m_slow.erase(key) > 0)
    {
        ApplySlow();
    }
}

void
FaultHost::ApplySlow()
{
    Slowness all{1, Time(0)};
    for (const auto& [key, slow] : m_slow)
    {
        all.factor *= slow.factor;
        all.latency += slow.latency;
    }
    NodeCpu::Of(m_node)->SetSlowdown(all.factor, all.latency);
}

void
FaultHost::Pause(Time span)
{
    if (IsUp())
    {
        NodeCpu::Of(m_node)->PauseFor(span);
    }
}

void
FaultHost::Consume(Key key, HostGauge gauge, std::function<double()> consumed)
{
    m_consumption[key] = {gauge, std::move(consumed)};
    ApplyConsumption(gauge);
}

void
FaultHost::ClearConsume(Key key)
{
    const auto known = m_consumption.find(key);
    if (known != m_consumption.end())
    {
        const HostGauge gauge = known->second.gauge;
        m_consumption.erase(known);
        ApplyConsumption(gauge);
    }
}

void
FaultHost::ApplyConsumption(HostGauge gauge)
{
    std::vector<std::function<double()>> shares;
    for (const auto& [key, consumption] : m_consumption)
    {
        if (consumption.gauge == gauge)
        {
            shares.push_back(consumption.share);
        }
    }
    std::function<double()> all;
    if (!shares.empty())
    {
        all = [shares] {
            double free = 1;
            for (const auto& share : shares)
            {
                free *= 1 - share();
            }
            return 1 - free;
        };
    }
    HostVitals::Of(m_node)->SetConsumed(gauge, std::move(all));
}

void
FaultHost::SpoilFrames(Key key, double share)
{
    m_spoiltFrames[key] = share;
    ApplySpoiltFrames();
}

void
FaultHost::ClearSpoilFrames(Key key)
{
    if (m_spoiltFrames.erase(key) > 0)
    {
        ApplySpoiltFrames();
    }
}

void
FaultHost::ApplySpoiltFrames()
{
    double whole = 1;
    for (const auto& [key, share] : m_spoiltFrames)
    {
        whole *= 1 - share;
    }
    HostVitals::Of(m_node)->SetFrameErrors(1 - whole);
}

void
FaultHost::SlowDisk(Key key, double factor)
{
    m_slowDisk[key] = factor;
    ApplySlowDisk();
}

void
FaultHost::ClearSlowDisk(Key key)
{
    if (m_slowDisk.erase(key) > 0)
    {
        ApplySlowDisk();
    }
}

void
FaultHost::ApplySlowDisk()
{
    double all = 1;
    for (const auto& [key, factor] : m_slowDisk)
    {
        all *= factor;
    }
    NodeDisk::Of(m_node)->SetSlowdown(all);
}

void
FaultHost::StallDisk(Time span)
{
    m_diskStalledUntil = std::max(m_diskStalledUntil, Simulator::Now() + span);
    if (IsUp())
    {
        NodeDisk::Of(m_node)->StallFor(span);
    }
}

void
FaultHost::Impair(Key key, const std::vector<uint32_t>& to, const NetemParameters& parameters)
{
    m_impairments[key] = {to, parameters};
    ApplyImpairments(to);
}

void
FaultHost::ClearImpair(Key key)
{
    const auto known = m_impairments.find(key);
    if (known != m_impairments.end())
    {
        const std::vector<uint32_t> touched = known->second.to;
        m_impairments.erase(known);
        ApplyImpairments(touched);
    }
}

void
FaultHost::ApplyImpairments(const std::vector<uint32_t>& touched)
{
    // HostNetwork takes the rule for one receiver in place of that for all: each gets its sum.
    NetemParameters all;
    std::map<uint32_t, NetemParameters> sums;
    for (const auto& [key, impairment] : m_impairments)
    {
        for (const uint32_t to : impairment.to)
        {
            sums[to] = Combine(sums[to], impairment.parameters);
        }
        if (impairment.to.empty())
        {
            all = Combine(all, impairment.parameters);
        }
    }
    Ptr<HostNetwork> network = HostNetworkOf(m_node);
    if (all.IsNeutral())
    {
        network->ClearImpairment(0);
    }
    else
    {
        network->SetImpairment(0, all);
    }
    for (const auto& [to, sum] : sums)
    {
        network->SetImpairment(HostIdAt(to), Combine(all, sum));
    }
    for (const uint32_t to : touched)
    {
        if (!sums.contains(to))
        {
            network->ClearImpairment(HostIdAt(to));
        }
    }
}

bool
FaultHost::Cut(uint32_t to)
{
    if (m_cuts[to]++ > 0)
    {
        return false;
    }
    HostNetworkOf(m_node)->SetCut(HostIdAt(to), true);
    return true;
}

bool
FaultHost::Mend(uint32_t to)
{
    NS_ABORT_MSG_IF(m_cuts[to] == 0, "a cut to server " << to << " is mended that isn't there");
    if (--m_cuts[to] > 0)
    {
        return false;
    }
    HostNetworkOf(m_node)->SetCut(HostIdAt(to), false);
    return true;
}

void
FaultHost::Skew(Key key, Time offset, double driftPpm)
{
    m_skews[key] = {offset, driftPpm};
    Ptr<NodeClock> clock = NodeClock::Of(m_node);
    clock->SetOffset(clock->GetOffset() + offset);
    clock->SetDrift(clock->GetDrift() + driftPpm);
}

void
FaultHost::ClearSkew(Key key)
{
    const auto known = m_skews.find(key);
    if (known != m_skews.end())
    {
        Ptr<NodeClock> clock = NodeClock::Of(m_node);
        clock->SetOffset(clock->GetOffset() - known->second.offset);
        clock->SetDrift(clock->GetDrift() - known->second.driftPpm);
        m_skews.erase(known);
    }
}

void
FaultHost::Intercept(Key key, std::shared_ptr<MessageInterceptor> interceptor)
{
    m_interceptors[key] = std::move(interceptor);
    ApplyIntercept();
}

void
FaultHost::ClearIntercept(Key key)
{
    if (m_interceptors.erase(key) > 0)
    {
        ApplyIntercept();
    }
}

void
FaultHost::ApplyIntercept()
{
    std::vector<std::shared_ptr<MessageInterceptor>> interceptors;
    interceptors.reserve(m_interceptors.size());
    for (const auto& [key, interceptor] : m_interceptors)
    {
        interceptors.push_back(interceptor);
    }
    ForEachProcess(m_node,
                   [&](Ptr<HostProcess> process) { process->SetInterceptors(interceptors); });
}

Time
FaultHost::OldestWrite() const
{
    const Ptr<NodeDisk> disk = NodeDisk::Of(m_node);
    return disk->GetBacklog() > 0 ? disk->GetQueue().OldestWait() : Time(0);
}

Time
FaultHost::DiskLatency(double factor) const
{
    TimeValue median;
    NodeDisk::Of(m_node)->GetAttribute("MedianLatency", median);
    return NanoSeconds(static_cast<double>(median.Get().GetNanoSeconds()) * (factor - 1));
}

Time
FaultHost::CpuLatency(double factor, Time schedulingLatency) const
{
    TimeValue cost;
    NodeCpu::Of(m_node)->GetAttribute("MessageCost", cost);
    return NanoSeconds(static_cast<double>(cost.Get().GetNanoSeconds()) * (factor - 1)) +
           schedulingLatency;
}

} // namespace ns3
