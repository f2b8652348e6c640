// SPDX-License-Identifier: MIT
/**
 * @file
 * ns-3's statistics framework draws a failover, as one follower sees it. The program writes
 * failover.dat and failover.plt, and `gnuplot failover.plt` turns them into failover.png.
 */

#include "ns3/core-module.h"
#include "ns3/gnuplot-helper.h"
#include "ns3/neural-consensus-module.h"

#include <string>

using namespace ns3;

int
main(int argc, char* argv[])
{
    CommandLine(__FILE__).Parse(argc, argv);

    ConsensusTopology topology = BuildTopology({}); // five servers and a client on a LAN
    RaftHelper raft;
    raft.SetClientAttribute("ClosedLoop", BooleanValue(true)); // a steady four writes a second
    raft.SetClientAttribute("ThinkTime", TimeValue(MilliSeconds(250)));
    raft.SetClientAttribute("WriteRatio", DoubleValue(1));
    RaftHelper::AssignStreams(raft.InstallServers(topology.Servers()), 1000);
    RaftHelper::AssignStreams(raft.InstallClients(topology.Clients(), topology.Servers()), 2000);
    NeuralFailureDetectorHelper().Install(topology.Servers(), "neural:classes=0");
    FaultInjectorHelper().InstallFault(topology.Servers(), "host-crash@5s+4s:node=leader");

    GnuplotHelper plot("failover", "", "time (s)", "value");
    const std::string server = "/NodeList/1/ApplicationList/0/$ns3::RaftApplication/";
    const std::string detector = "/NodeList/1/$ns3::NeuralFailureDetector/";
    plot.PlotProbe("ns3::Uinteger32Probe", server + "CommitIndex", "Output", "commit index");
    plot.PlotProbe("ns3::Uinteger32Probe", server + "Leader", "Output", "leader (0: none)");
    plot.PlotProbe("ns3::Uinteger32Probe",
                   detector + "SuspectedPeers",
                   "Output",
                   "suspected peers");

    // A value holds until it changes. GnuplotHelper names the curves by their numbers.
    const Ptr<GnuplotAggregator> picture = plot.GetAggregator();
    for (const std::string curve : {"1", "2", "3"})
    {
        picture->Set2dDatasetStyle("PlotProbe-" + curve + "/0/Output", Gnuplot2dDataset::STEPS);
    }
    picture->SetTitle("What server 2 sees while the leader is down from 5 s to 9 s");
    picture->AppendExtra(
        "set key top left; set yrange [-1:]; set for [i=1:3] linetype i linewidth 3");

    Simulator::Stop(Seconds(10));
    Simulator::Run();
    Simulator::Destroy();
    return 0;
}
