/**
 * @file
 * Reacting to incidents: the leader's processor becomes slow, and later a follower pauses. Prints
 * each event of the diagnosis, and transfers leadership from a slow leader to a server without an
 * open incident.
 */

#include "ns3/cluster-diagnosis-helper.h"
#include "ns3/command-line.h"
#include "ns3/config.h"
#include "ns3/consensus-topology.h"
#include "ns3/fault-injector-helper.h"
#include "ns3/heartbeat-monitor-helper.h"
#include "ns3/neural-failure-detector-helper.h"
#include "ns3/raft-application.h"
#include "ns3/raft-helper.h"
#include "ns3/simulator.h"

#include <iostream>
#include <set>

using namespace ns3;

namespace
{

void
PrintEvent(const IncidentEvent& event)
{
    std::cout << event.time.As(Time::MS) << ": incident " << event.incident.number << " "
              << neural::IncidentChangeName(event.change) << ": "
              << neural::Describe(event.incident) << "\n";
}

void
RelieveSlowLeader(const ApplicationContainer* servers,
                  const ClusterDiagnosis* diagnosis,
                  const IncidentEvent& event)
{
    const neural::Incident& incident = event.incident;
    if (event.change == neural::IncidentChange::CLOSED ||
        incident.cause == neural::FailureCause::NONE)
    {
        return;
    }
    std::set<uint32_t> troubled;
    for (const neural::Incident& open : diagnosis->GetOpenIncidents())
    {
        troubled.insert(open.server);
        for (const neural::Path path : open.paths) // of a cut, or a slow link
        {
            troubled.insert({path.from, path.to});
        }
    }
    const auto slow = DynamicCast<RaftApplication>(servers->Get(incident.server - 1));
    for (uint32_t successor = 1; successor <= servers->GetN(); ++successor)
    {
        if (troubled.count(successor) == 0 && slow->HandOver(successor)) // only a leader does
        {
            std::cout << event.time.As(Time::MS) << ": server " << incident.server
                      << " transfers leadership to server " << successor << "\n";
            return;
        }
    }
}

} // namespace

int
main(int argc, char* argv[])
{
    CommandLine(__FILE__).Parse(argc, argv);

    TopologyOptions network;
    network.servers = 5;
    network.clients = 0;
    ConsensusTopology topology = BuildTopology(network);
    topology.AssignStreams(0);
    const NodeContainer& hosts = topology.Servers();

    const ApplicationContainer servers = RaftHelper().InstallServers(hosts);
    RaftHelper::AssignStreams(servers, 1000);
    NeuralFailureDetectorHelper().Install(hosts);
    HeartbeatMonitorHelper::AssignStreams(hosts, 2000);

    // The trace source is reached by its path, or through the object.
    const Ptr<ClusterDiagnosis> diagnosis = ClusterDiagnosisHelper().Install(hosts);
    Config::ConnectWithoutContext("/NodeList/*/$ns3::ClusterDiagnosis/Incident",
                                  MakeCallback(&PrintEvent));
    diagnosis->TraceConnectWithoutContext(
        "Incident",
        MakeBoundCallback(&RelieveSlowLeader, &servers, PeekPointer(diagnosis)));

    FaultInjectorHelper().Install(hosts,
                                  {faults::ParseFault("slow-cpu@20s+10s:node=leader", 5),
                                   faults::ParseFault("pause@35s+4s:node=follower", 5)},
                                  3000);

    Simulator::Stop(Seconds(45));
    Simulator::Run();
    Simulator::Destroy();
    return 0;
}
