/**
 * @file
 * Three Raft servers on phones in a cell of ns-3's LTE, which talk through its core network. The
 * first phone also runs the client. One server is cut off for a while, and later the leader
 * crashes.
 */

#include "ns3/core-module.h"
#include "ns3/internet-module.h"
#include "ns3/lte-helper.h"
#include "ns3/mobility-module.h"
#include "ns3/neural-consensus-module.h"
#include "ns3/point-to-point-epc-helper.h"

using namespace ns3;

int
main(int argc, char* argv[])
{
    std::string out = "results/lte-cell";
    CommandLine options(__FILE__);
    options.AddValue("out", "folder for the results", out);
    options.Parse(argc, argv);

    const auto lte = CreateObject<LteHelper>();
    const auto core = CreateObject<PointToPointEpcHelper>();
    lte->SetEpcHelper(core);

    NodeContainer mast(1);
    NodeContainer phones(3);
    MobilityHelper places;
    places.SetPositionAllocator("ns3::GridPositionAllocator", "DeltaX", DoubleValue(200));
    places.Install(NodeContainer(mast, phones));
    const NetDeviceContainer cell = lte->InstallEnbDevice(mast);
    const NetDeviceContainer modems = lte->InstallUeDevice(phones);
    InternetStackHelper().Install(phones);
    core->AssignUeIpv4Address(modems);
    for (uint32_t i = 0; i < phones.GetN(); ++i)
    {
        Ipv4StaticRoutingHelper()
            .GetStaticRouting(phones.Get(i)->GetObject<Ipv4>())
            ->SetDefaultRoute(core->GetUeDefaultGatewayAddress(), 1);
    }
    lte->Attach(modems, cell.Get(0));

    RaftHelper raft;
    raft.InstallServers(phones);
    raft.InstallClients(phones.Get(0), phones);
    FailureDetectorBankHelper classical;
    classical.Add("fixed-timeout:timeout=500ms");
    classical.Install(phones);
    NeuralFailureDetectorHelper().Install(phones);
    FaultInjectorHelper faults;
    faults.InstallFault(phones, "partition@8s+4s:node=3");
    faults.InstallFault(phones, "process-crash@18s+5s:node=leader");
    ConsensusResultsHelper results(out);
    results.Enable("report").Enable("pcap");
    results.Install(ConsensusTopology::Adopt(phones, phones.Get(0)));

    Simulator::Stop(Seconds(30));
    Simulator::Run();
    Simulator::Destroy(); // writes the results
    return 0;
}
