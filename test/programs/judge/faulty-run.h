// SPDX-License-Identifier: MIT
#ifndef FAULTY_RUN_H
#define FAULTY_RUN_H

#include "programs/judge/incident-claims.h"
#include "programs/judge/incident-judge.h"

#include "ns3/consensus-topology.h"
#include "ns3/fault-injector-helper.h"
#include "ns3/heartbeat-monitor-helper.h"
#include "ns3/heartbeat-monitor.h"
#include "ns3/raft-helper.h"
#include "ns3/simulator.h"

#include <functional>
#include <sstream>

namespace nctest
{

/** A minute of five servers with heartbeats and faults, and the truth about it. */
struct FaultyRun
{
    static constexpr uint32_t SERVERS = 5;
    static constexpr ns3::neural::TimeSpan SPAN{std::chrono::seconds(0), std::chrono::seconds(60)};
    using Listener = std::function<void(uint32_t server, ns3::HeartbeatMonitor& monitor)>;

    /** @param plan faults as --fault takes them, with spaces between them; they start exactly */
    explicit FaultyRun(const std::string& plan,
                       const ns3::judge::NaturalSilences& silences = {},
                       const Listener& listen = {},
                       const std::vector<ns3::judge::Congestion>& congestion = {})
        : log(Simulate(plan, listen)),
          labels(log, {SERVERS}),
          truth(labels, silences, AllPaths(), ns3::neural::Profile::VITALS, SPAN, {}, congestion)
    {
    }

    static std::set<ns3::neural::Path> AllPaths()
    {
        std::set<ns3::neural::Path> paths;
        for (uint32_t high = 1; high <= SERVERS; ++high)
        {
            for (uint32_t low = 1; low < high; ++low)
            {
                paths.insert({{low, high}, {high, low}});
            }
        }
        return paths;
    }

    static ns3::faults::FaultLog Simulate(const std::string& texts, const Listener& listen)
    {
        using namespace ns3;
        TopologyOptions network;
        network.servers = SERVERS;
        network.stack = TopologyOptions::Stack::DIRECT;
        ConsensusTopology topology = BuildTopology(network);
        topology.AssignStreams(1);
        RaftHelper::AssignStreams(RaftHelper().InstallServers(topology.Servers()), 1000);
        HeartbeatMonitorHelper().Install(topology.Servers());
        HeartbeatMonitorHelper::AssignStreams(topology.Servers(), 3000);
        for (uint32_t id = 1; listen && id <= SERVERS; ++id)
        {
            listen(id, *HeartbeatMonitorHelper::MonitorOf(topology.Host(id)));
        }
        faults::FaultPlan plan;
        std::istringstream words(texts);
        for (std::string text; words >> text;)
        {
            plan.push_back(faults::ParseFault(text + ",exact=1", SERVERS));
        }
        const auto injector = FaultInjectorHelper().Install(topology.Servers(), plan, 4000);
        Simulator::Stop(NanoSeconds(SPAN.end.count()));
        Simulator::Run();
        faults::FaultLog log = injector->GetLog();
        injector->Dispose();
        Simulator::Destroy();
        return log;
    }

    ns3::faults::FaultLog log;
    ns3::faults::FaultLabeller labels;
    ns3::judge::ClusterTruth truth;
};

} // namespace nctest

#endif /* FAULTY_RUN_H */
