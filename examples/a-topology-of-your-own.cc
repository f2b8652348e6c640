/**
 * @file
 * consensus-scenario on a network of your own, with options of its own: racks whose routers are
 * joined by slow trunks. doc/how-to/your-network.md explains it.
 *
 *     build/bin/a-topology-of-your-own --racks=3 --trunk-delay=20ms --fault=host-crash@20s
 */

#include "ns3/core-module.h"
#include "ns3/internet-module.h"
#include "ns3/neural-consensus-module.h"
#include "ns3/point-to-point-helper.h"

using namespace ns3;

namespace
{

// Each GlobalValue is an option of this program.
GlobalValue g_racks("racks",
                    "number of racks",
                    UintegerValue(2),
                    MakeUintegerChecker<uint32_t>(1, 16));
GlobalValue g_trunkDelay("trunk-delay",
                         "one-way delay between two racks",
                         TimeValue(MilliSeconds(3)),
                         MakeTimeChecker(Time(0)));

ConsensusTopology
BuildRacks(const TopologyOptions& options)
{
    UintegerValue racks;
    TimeValue trunkDelay;
    g_racks.GetValue(racks);
    g_trunkDelay.GetValue(trunkDelay);

    const NodeContainer servers(options.servers);
    const NodeContainer clients(options.clients);
    const NodeContainer hosts(servers, clients);
    const NodeContainer routers(racks.Get());
    InternetStackHelper().InstallAll();

    // This applies --link-rate. Nothing reads options.linkDelay, so --link-delay is refused.
    PointToPointHelper cable;
    cable.SetDeviceAttribute("DataRate",
                             DataRateValue(options.linkRate.value_or(DataRate("1Gbps"))));
    Ipv4AddressHelper addresses("10.1.0.0", "255.255.255.252");
    const auto connect = [&](Ptr<Node> from, Ptr<Node> to, Time delay) {
        cable.SetChannelAttribute("Delay", TimeValue(delay));
        addresses.Assign(cable.Install(from, to));
        addresses.NewNetwork();
    };
    for (uint32_t i = 0; i < hosts.GetN(); ++i)
    {
        connect(hosts.Get(i), routers.Get(i % routers.GetN()), MicroSeconds(2));
    }
    for (uint32_t i = 0; i < routers.GetN(); ++i)
    {
        for (uint32_t j = 0; j < i; ++j)
        {
            connect(routers.Get(i), routers.Get(j), trunkDelay.Get());
        }
    }
    Ipv4GlobalRoutingHelper::PopulateRoutingTables();
    return ConsensusTopology::Adopt(servers, clients);
}

} // namespace

int
main(int argc, char* argv[])
{
    RegisterTopology("racks", &BuildRacks);
    return ConsensusScenarioMain(argc, argv);
}
