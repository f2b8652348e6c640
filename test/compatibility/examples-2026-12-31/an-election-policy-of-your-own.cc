/**
 * @file
 * A policy of one's own: what Raft makes of a failure detector's opinions. Server 5 stands in a
 * region of its own and shall lead only if nobody else does, and nothing but silence is a reason to
 * replace a leader. A phi accrual detector finds out when the leader crashes.
 */

#include "ns3/command-line.h"
#include "ns3/consensus-topology.h"
#include "ns3/failure-detector-bank-helper.h"
#include "ns3/fault-injector-helper.h"
#include "ns3/heartbeat-monitor-helper.h"
#include "ns3/raft-application.h"
#include "ns3/raft-helper.h"
#include "ns3/simulator.h"

#include <iostream>
#include <memory>

using namespace ns3;

namespace
{

/** Three answers make a policy. */
class HomeFirst : public raft::ElectionPolicy
{
  public:
    const char* WhyReplace(raft::Health leader) const override
    {
        return leader == raft::Health::CRASHED ? "nobody hears the leader" : nullptr;
    }

    const char* WhyAvoid(raft::Health /* server */) const override
    {
        return nullptr;
    }

    double PlaceInRange(const raft::RaftCore& core, double random) const override
    {
        return core.GetId() == 5 ? 1 : random / 2;
    }
};

void
PrintRole(uint32_t server, const raft::RoleChange& change)
{
    if (change.role != raft::Role::FOLLOWER)
    {
        std::cout << Simulator::Now().As(Time::MS) << ": server " << server << " is "
                  << raft::RoleName(change.role) << " in term " << change.term << ": "
                  << change.reason << "\n";
    }
}

} // namespace

int
main(int argc, char* argv[])
{
    CommandLine(__FILE__).Parse(argc, argv); // --RngRun=3, --PrintHelp, defaults of attributes

    TopologyOptions network;
    network.servers = 5;
    network.clients = 0;
    ConsensusTopology topology = BuildTopology(network);
    topology.AssignStreams(0);
    const NodeContainer& hosts = topology.Servers();

    RaftHelper raft;
    raft.SetPolicy(std::make_shared<HomeFirst>());
    ApplicationContainer servers = raft.InstallServers(hosts);
    RaftHelper::AssignStreams(servers, 1000);

    HeartbeatMonitorHelper monitors;
    monitors.Install(hosts);
    HeartbeatMonitorHelper::AssignStreams(hosts, 2000);
    FailureDetectorBankHelper detectors;
    detectors.Add("phi-gaussian:threshold=8");
    const auto banks = detectors.Install(hosts);
    for (uint32_t i = 0; i < servers.GetN(); ++i)
    {
        auto server = DynamicCast<RaftApplication>(servers.Get(i));
        server->TraceConnectWithoutContext("RoleChange", MakeCallback(&PrintRole));
        RaftHelper::Connect(server, *banks[i]->GetSources().front());
    }

    const auto crash = faults::ParseFault("host-crash@6s:node=leader", 5);
    Ptr<FaultInjector> injector = FaultInjectorHelper().Install(hosts, {crash}, 3000);

    Simulator::Stop(Seconds(10));
    Simulator::Run();
    Simulator::Destroy();
    return 0;
}
