/**
 * @file
 * A fault of one's own: a server that refuses every vote that it would give. It is a byzantine
 * behaviour, which sees each message before it is encoded, so what it does is real on the wire.
 * Once it has a name, fault plans can use it. With two of five servers like this the other three
 * still elect a leader.
 */

#include "ns3/byzantine-behaviour.h"
#include "ns3/command-line.h"
#include "ns3/consensus-topology.h"
#include "ns3/fault-injector-helper.h"
#include "ns3/raft-application.h"
#include "ns3/raft-helper.h"
#include "ns3/simulator.h"

#include <iostream>
#include <utility>

using namespace ns3;

namespace
{

/** Votes for nobody; everything else leaves as it is. */
class VoteRefuser : public faults::ByzantineBehaviour
{
  public:
    VoteRefuser(const faults::FaultParameters& parameters, faults::ByzantineContext context)
        : ByzantineBehaviour(parameters, std::move(context), Aim::ALL)
    {
    }

  protected:
    bool DeviateMessage(raft::Message& message) override
    {
        auto* vote = std::get_if<raft::RequestVoteReply>(&message.body);
        if (vote && vote->granted)
        {
            std::cout << Simulator::Now().As(Time::MS) << ": server " << message.from
                      << " refuses its vote to server " << message.to << "\n";
            vote->granted = false;
        }
        return true; // false would withhold the message
    }

    bool DeviateHeartbeat(HeartbeatHeader& /* header */, uint32_t /* to */) override
    {
        return true;
    }
};

void
PrintLeader(uint32_t server, const raft::RoleChange& change)
{
    if (change.role == raft::Role::LEADER)
    {
        std::cout << Simulator::Now().As(Time::MS) << ": server " << server << " leads term "
                  << change.term << "\n";
    }
}

} // namespace

int
main(int argc, char* argv[])
{
    CommandLine(__FILE__).Parse(argc, argv); // --RngRun=3, --PrintHelp, defaults of attributes
    faults::RegisterLie<VoteRefuser>("byzantine-refusing");

    TopologyOptions network;
    network.servers = 5;
    network.clients = 0;
    ConsensusTopology topology = BuildTopology(network);
    topology.AssignStreams(0);

    RaftHelper raft;
    ApplicationContainer servers = raft.InstallServers(topology.Servers());
    RaftHelper::AssignStreams(servers, 1000);
    for (uint32_t i = 0; i < servers.GetN(); ++i)
    {
        servers.Get(i)->TraceConnectWithoutContext("RoleChange", MakeCallback(&PrintLeader));
    }

    const faults::FaultPlan plan = {faults::ParseFault("byzantine-refusing@0s:node=4,exact=1", 5),
                                    faults::ParseFault("byzantine-refusing@0s:node=5,exact=1", 5)};
    Ptr<FaultInjector> injector = FaultInjectorHelper().Install(topology.Servers(), plan, 2000);

    Simulator::Stop(Seconds(10));
    Simulator::Run();
    Simulator::Destroy();
    return 0;
}
