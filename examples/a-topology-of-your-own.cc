/**
 * @file
 * An ns-3 script with options of its own, which also has all options of consensus-scenario. Its
 * network is racks whose routers are joined by slow trunks. doc/guide/own-program.md explains it.
 *
 *     build/bin/a-topology-of-your-own --racks=3 --trunk-delay=20ms --fault=host-crash@20s
 */

#include "ns3/core-module.h"
#include "ns3/internet-module.h"
#include "ns3/neural-consensus-module.h"
#include "ns3/point-to-point-helper.h"

#include <stdexcept>

using namespace ns3;

namespace
{

ConsensusTopology
BuildRacks(const TopologyOptions& options, uint32_t racks, Time trunkDelay)
{
    if (racks < 1 || racks > 16 || trunkDelay.IsStrictlyNegative())
    {
        throw std::invalid_argument("expected 1 to 16 --racks, and a --trunk-delay of 0s or more");
    }
    const NodeContainer servers(options.servers);
    const NodeContainer clients(options.clients);
    const NodeContainer hosts(servers, clients);
    const NodeContainer routers(racks);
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
            connect(routers.Get(i), routers.Get(j), trunkDelay);
        }
    }
    Ipv4GlobalRoutingHelper::PopulateRoutingTables();
    return ConsensusTopology::Adopt(servers, clients);
}

} // namespace

int
main(int argc, char* argv[])
{
    uint32_t racks = 2;
    Time trunkDelay = MilliSeconds(3);
    CommandLine cmd(__FILE__);
    cmd.AddValue("racks", "number of racks", racks);
    cmd.AddValue("trunk-delay", "one-way delay between two racks", trunkDelay);

    RegisterTopology("racks", [&](const TopologyOptions& options) {
        return BuildRacks(options, racks, trunkDelay);
    });
    return ConsensusScenarioMain(argc, argv, cmd);
}
