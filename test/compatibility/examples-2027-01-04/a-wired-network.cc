/**
 * @file
 * Raft on a network of your own, from ns-3's stock helpers: five servers share an Ethernet, and a
 * client reaches them over a link that loses 2 % of its packets. The second half of main() adds
 * Raft, a crash, the neural detector and the results.
 */

#include "ns3/core-module.h"
#include "ns3/csma-module.h"
#include "ns3/internet-module.h"
#include "ns3/neural-consensus-module.h"
#include "ns3/point-to-point-module.h"

using namespace ns3;

int
main(int argc, char* argv[])
{
    std::string out = "results/wired";
    CommandLine options(__FILE__);
    options.AddValue("out", "folder for the results", out);
    options.Parse(argc, argv);

    NodeContainer servers(5);
    NodeContainer client(1);
    NodeContainer router(1);
    InternetStackHelper().InstallAll();

    CsmaHelper ethernet;
    ethernet.SetChannelAttribute("DataRate", StringValue("100Mbps"));
    ethernet.SetChannelAttribute("Delay", StringValue("5us"));
    Ipv4AddressHelper("10.1.1.0", "255.255.255.0")
        .Assign(ethernet.Install(NodeContainer(servers, router)));

    PointToPointHelper uplink;
    uplink.SetDeviceAttribute("DataRate", StringValue("5Mbps"));
    uplink.SetChannelAttribute("Delay", StringValue("2ms"));
    const auto loss = CreateObject<RateErrorModel>();
    loss->SetUnit(RateErrorModel::ERROR_UNIT_PACKET);
    loss->SetRate(0.02);
    uplink.SetDeviceAttribute("ReceiveErrorModel", PointerValue(loss));
    Ipv4AddressHelper("10.1.2.0", "255.255.255.0")
        .Assign(uplink.Install(NodeContainer(client, router)));
    Ipv4GlobalRoutingHelper::PopulateRoutingTables();

    RaftHelper raft;
    raft.InstallServers(servers);
    raft.InstallClients(client, servers);
    NeuralFailureDetectorHelper().Install(servers);
    FaultInjectorHelper().InstallFault(servers, "host-crash@20s+10s:node=leader");
    ConsensusResultsHelper results(out);
    results.Enable("brief").Enable("report").Enable("pcap");
    results.Install(ConsensusTopology::Adopt(servers, client));

    Simulator::Stop(Seconds(40));
    Simulator::Run();
    Simulator::Destroy(); // writes the results
    return 0;
}
