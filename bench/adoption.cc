// What a whole run costs on an adopted network, beside the same network from the builder: a star
// with five servers, a client, a detector and a cut link.

#include "ns3/core-module.h"
#include "ns3/internet-module.h"
#include "ns3/neural-consensus-module.h"
#include "ns3/point-to-point-helper.h"
#include "ns3/traffic-control-helper.h"

#include <benchmark/benchmark.h>

using namespace ns3;

namespace
{

ConsensusTopology
BuiltStar()
{
    TopologyOptions options;
    options.name = "star";
    return BuildTopology(options);
}

/** @param isStock whether it has ns-3's default routing and queue discs, or the builder's kinds */
ConsensusTopology
AdoptedStar(bool isStock)
{
    const NodeContainer servers(5);
    const NodeContainer client(1);
    const NodeContainer router(1);
    const NodeContainer hosts(servers, client);
    const Ipv4StaticRoutingHelper routing;
    InternetStackHelper stack;
    if (!isStock)
    {
        stack.SetRoutingHelper(routing);
        stack.SetIpv6StackInstall(false);
    }
    stack.InstallAll();
    PointToPointHelper link;
    link.SetDeviceAttribute("DataRate", StringValue("1Gbps"));
    link.SetChannelAttribute("Delay", StringValue("1ms"));
    TrafficControlHelper fifo;
    fifo.SetRootQueueDisc("ns3::FifoQueueDisc");
    Ipv4AddressHelper addresses("10.0.1.0", "255.255.255.0");
    for (uint32_t i = 0; i < hosts.GetN(); ++i)
    {
        const NetDeviceContainer ends = link.Install(hosts.Get(i), router.Get(0));
        const Ipv4InterfaceContainer interfaces = addresses.Assign(ends);
        addresses.NewNetwork();
        if (!isStock)
        {
            fifo.Uninstall(ends);
            fifo.Install(ends.Get(0));
            routing.GetStaticRouting(hosts.Get(i)->GetObject<Ipv4>())
                ->SetDefaultRoute(interfaces.GetAddress(1), 1);
        }
    }
    if (isStock)
    {
        Ipv4GlobalRoutingHelper::PopulateRoutingTables();
    }
    return ConsensusTopology::Adopt(servers, client);
}

void
Minute(benchmark::State& state, const std::function<ConsensusTopology()>& build)
{
    for (auto _ : state)
    {
        const ConsensusTopology topology = build();
        const NodeContainer& servers = topology.Servers();
        RaftHelper::AssignStreams(RaftHelper().InstallServers(servers), 1000);
        RaftHelper::AssignStreams(RaftHelper().InstallClients(topology.Clients(), servers), 2000);
        FailureDetectorBankHelper detectors;
        detectors.Add("fixed-timeout");
        detectors.Install(servers);
        // It puts the gates of all servers into the path of their packets, for the whole run.
        FaultInjectorHelper().InstallFault(servers, "partition@0s+0.1s:node=5");
        ConsensusResultsHelper("").Enable("quiet").Install(topology);
        Simulator::Stop(Seconds(60));
        Simulator::Run();
        Simulator::Destroy();
    }
}

BENCHMARK_CAPTURE(Minute, Built, &BuiltStar)->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(Minute, Adopted, [] {
    return AdoptedStar(false);
})->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(Minute, AdoptedWithStockRoutingAndQueues, [] {
    return AdoptedStar(true);
})->Unit(benchmark::kMillisecond);

} // namespace
