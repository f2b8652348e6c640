/**
 * @file
 * A swarm of drones on ad hoc Wi-Fi with OLSR, which agrees on who surveys which field. It is
 * consensus-scenario with a network and an application of its own, so it takes the same options:
 *
 *     build/bin/a-swarm --fault=host-crash@30s+10s:node=leader --detector=neural --report --pcap \
 *         --out=results/swarm
 */

#include "ns3/core-module.h"
#include "ns3/internet-module.h"
#include "ns3/mobility-module.h"
#include "ns3/neural-consensus-module.h"
#include "ns3/olsr-helper.h"
#include "ns3/yans-wifi-helper.h"

#include <iostream>
#include <memory>

using namespace ns3;

namespace
{

ConsensusTopology
BuildSwarm(const TopologyOptions& options)
{
    NodeContainer drones(options.servers);
    NodeContainer ground(options.clients);
    const NodeContainer all(drones, ground);

    // Radios reach 51 m, and the drones roam a square of 70 m around the ground stations.
    const StringValue anywhere("ns3::UniformRandomVariable[Min=-35|Max=35]");
    const auto goals =
        CreateObjectWithAttributes<RandomRectanglePositionAllocator>("X", anywhere, "Y", anywhere);
    MobilityHelper flight;
    flight.SetPositionAllocator(goals);
    flight.SetMobilityModel("ns3::RandomWaypointMobilityModel",
                            "Speed",
                            StringValue("ns3::UniformRandomVariable[Min=1|Max=3]"),
                            "PositionAllocator",
                            PointerValue(goals));
    flight.Install(drones);
    MobilityHelper().Install(ground);

    YansWifiPhyHelper radio;
    radio.SetChannel(YansWifiChannelHelper::Default().Create());
    WifiHelper wifi;
    wifi.SetStandard(WIFI_STANDARD_80211a);
    wifi.SetRemoteStationManager("ns3::ConstantRateWifiManager");
    WifiMacHelper mac;
    mac.SetType("ns3::AdhocWifiMac");
    const NetDeviceContainer devices = wifi.Install(radio, mac, all);

    OlsrHelper olsr;
    olsr.Set("HelloInterval", TimeValue(Seconds(0.5)));
    olsr.Set("TcInterval", TimeValue(Seconds(1)));
    InternetStackHelper stack;
    stack.SetRoutingHelper(olsr);
    stack.SetIpv6StackInstall(false);
    stack.Install(all);
    // Without ARP, which would give a neighbour up for 100 s once it has not answered.
    NeighborCacheHelper().PopulateNeighborCache(
        Ipv4AddressHelper("10.1.0.0", "255.255.0.0").Assign(devices));

    ConsensusTopology topology = ConsensusTopology::Adopt(drones, ground);
    topology.SetWarmUp(Seconds(3)); // until OLSR has found its routes
    return topology;
}

/** The replicated state: a letter for each field, that of the drone which has claimed it. */
class Survey : public store::StateMachine
{
  public:
    /** Gives a drone the next field. @return the field's number */
    std::string Apply(std::string_view drone) override
    {
        m_owners += drone;
        return std::to_string(m_owners.size());
    }

    std::string Snapshot() const override
    {
        return m_owners;
    }

    void Restore(std::string_view snapshot) override
    {
        m_owners = snapshot;
    }

  private:
    std::string m_owners;
};

/** Has a drone claim a field, survey it for 10 s, and go on so. Without an answer it asks again. */
void
ClaimField(Ptr<ReplicaApplication> drone, char letter)
{
    drone->Propose({letter}, [drone, letter](const std::optional<std::string>& field) {
        Simulator::Schedule(Seconds(field ? 10 : 1), &ClaimField, drone, letter);
    });
}

} // namespace

int
main(int argc, char* argv[])
{
    RegisterTopology("swarm", &BuildSwarm);
    std::vector<std::shared_ptr<Survey>> surveys;
    const int status = ConsensusScenarioMain(argc, argv, [&](const ApplicationContainer& servers) {
        for (uint32_t i = 0; i < servers.GetN(); ++i)
        {
            const auto drone = DynamicCast<ReplicaApplication>(servers.Get(i));
            drone->SetStateMachine(surveys.emplace_back(std::make_shared<Survey>()));
            Simulator::Schedule(Seconds(5), &ClaimField, drone, static_cast<char>('A' + i % 26));
        }
    });
    for (std::size_t i = 0; status == 0 && i < surveys.size(); ++i)
    {
        std::cout << "Fields as drone " << i + 1 << " knows them: " << surveys[i]->Snapshot()
                  << '\n';
    }
    return status;
}
