/**
 * @file
 * The LTE cell of servers-on-lte.cc as a registered topology, so that it takes the options of
 * consensus-scenario. The study `radios` runs it:
 *
 *     build/bin/a-cell --nodes=3 --duration=20s --random-faults --detector=neural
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
    // The network needs both helpers while it runs.
    Ptr<LteHelper> lte;
    Ptr<PointToPointEpcHelper> core;
    RegisterTopology("cell", [&](const TopologyOptions& options) {
        lte = CreateObject<LteHelper>();
        core = CreateObject<PointToPointEpcHelper>();
        lte->SetEpcHelper(core);

        NodeContainer mast(1);
        NodeContainer phones(options.servers);
        MobilityHelper places;
        places.SetPositionAllocator("ns3::GridPositionAllocator", "DeltaX", DoubleValue(200));
        places.Install(NodeContainer(mast, phones));
        const NetDeviceContainer cell = lte->InstallEnbDevice(mast);
        const NetDeviceContainer modems = lte->InstallUeDevice(phones);
        InternetStackHelper().Install(phones);
        core->AssignUeIpv4Address(modems);
        NodeContainer clients; // share the servers' phones
        for (uint32_t i = 0; i < options.clients; ++i)
        {
            clients.Add(phones.Get(i % phones.GetN()));
        }
        for (uint32_t i = 0; i < phones.GetN(); ++i)
        {
            Ipv4StaticRoutingHelper()
                .GetStaticRouting(phones.Get(i)->GetObject<Ipv4>())
                ->SetDefaultRoute(core->GetUeDefaultGatewayAddress(), 1);
        }
        lte->Attach(modems, cell.Get(0));
        return ConsensusTopology::Adopt(phones, clients);
    });
    return ConsensusScenarioMain(argc, argv);
}
