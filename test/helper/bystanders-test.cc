// SPDX-License-Identifier: MIT
// A crash hits only the host that it names, on networks with ns-3's defaults, and hits it wholly.
#include "adopted-fixture.h"
#include "support/temporary-folder.h"

#include "ns3/consensus-topology.h"
#include "ns3/mobility-helper.h"
#include "ns3/multi-model-spectrum-channel.h"
#include "ns3/socket.h"
#include "ns3/spectrum-wifi-helper.h"
#include "ns3/udp-socket-factory.h"
#include "ns3/wifi-net-device.h"
#include "ns3/wifi-phy.h"

namespace nctest
{
namespace
{

class Bystanders : public NetworkTest
{
  protected:
    static NodeContainer BuildServers()
    {
        const std::string built = "built-";
        if (GetParam().rfind(built, 0) != 0)
        {
            return BuildUserNetwork(GetParam(), 3);
        }
        TopologyOptions options;
        options.name = GetParam().substr(built.size());
        options.servers = 3;
        options.clients = 0;
        return BuildTopology(options).Servers();
    }

    /** A flow of the user's: a datagram every 0.1 s, from now on. Counts them in m_delivered. */
    void StartFlow(Ptr<Node> from, Ptr<Node> to)
    {
        const auto network = to->GetObject<HostNetwork>();
        const auto sink = Socket::CreateSocket(to, UdpSocketFactory::GetTypeId());
        sink->Bind(network->AnyAddress(7));
        sink->SetRecvCallback(Callback<void, Ptr<Socket>>(
            [this](Ptr<Socket> socket) { m_delivered += socket->Recv() ? 1 : 0; }));
        const auto source = Socket::CreateSocket(from, UdpSocketFactory::GetTypeId());
        const Address target =
            from->GetObject<HostNetwork>()->SocketAddressOf(network->GetHostId(), 7);
        for (int i = 0; i < 100; ++i)
        {
            Simulator::ScheduleWithContext(from->GetId(), MilliSeconds(100 * i), [source, target] {
                source->SendTo(Create<Packet>(40), 0, target);
            });
        }
    }

    int m_delivered{0};
};

TEST_P(Bystanders, CommitAndKeepTheirFlowDuringAFollowersCrash)
{
    const NodeContainer servers = BuildServers();
    RaftHelper::AssignStreams(RaftHelper().InstallServers(servers), 1000);
    Listen(servers);
    const auto progressOf = [&](uint32_t i) {
        return ConsensusServer::Of(servers.Get(i))->Progress();
    };
    RunUntil(Seconds(10));
    const uint32_t leader = progressOf(0).coordinator ? 0 : progressOf(1).coordinator ? 1 : 2;
    const uint32_t follower = (leader + 1) % 3;
    const uint32_t crashed = (leader + 2) % 3;
    ASSERT_TRUE(progressOf(leader).coordinator);
    RaftHelper raft;
    raft.SetClientAttribute("WriteRatio", DoubleValue(1));
    raft.SetClientAttribute("Rate", DoubleValue(5));
    RaftHelper::AssignStreams(raft.InstallClients(servers.Get(leader), servers), 3000);
    StartFlow(servers.Get(leader), servers.Get(follower));
    FaultInjectorHelper().InstallFault(servers,
                                       "host-crash@11s:node=" + std::to_string(crashed + 1));

    RunUntil(Seconds(12));
    const uint64_t committed = progressOf(follower).settled;
    m_delivered = 0;
    RunUntil(Seconds(16));

    EXPECT_GE(progressOf(follower).settled, committed + 10) << "of about 20";
    EXPECT_GE(m_delivered, 34) << "of 40";
    EXPECT_EQ(Heard(servers.Get(crashed), servers.Get(leader), 12, 16), 0);
}

INSTANTIATE_TEST_SUITE_P(Networks,
                         Bystanders,
                         testing::Values("star",
                                         "csma",
                                         "switch",
                                         "full-mesh",
                                         "ipv6",
                                         "wifi-default",
                                         "adhoc-default",
                                         "aodv-default",
                                         "olsr-default",
                                         "dsr-default",
                                         "dot11s",
                                         "lte-default",
                                         "lowpan",
                                         "built-lan",
                                         "built-star",
                                         "built-mesh",
                                         "built-dumbbell",
                                         "built-wan",
                                         "built-leaf-spine",
                                         "built-csma",
                                         "built-wifi"),
                         NameOfNetwork);

using CrashedHost = AdoptedTest;

TEST_F(CrashedHost, IsNotHeardThoughTheChannelIgnoresItsPower)
{
    const NodeContainer hosts = BuildUserNetwork("fixed-rss", 2);
    FaultInjectorHelper().InstallFault(hosts, "host-crash@2s+2s:node=1,exact=1");
    std::vector<int> heardAt;
    DynamicCast<WifiNetDevice>(hosts.Get(1)->GetDevice(0))
        ->GetPhy()
        ->TraceConnectWithoutContext("PhyRxEnd",
                                     Callback<void, Ptr<const Packet>>([&](Ptr<const Packet>) {
                                         heardAt.push_back(
                                             static_cast<int>(Simulator::Now().GetSeconds()));
                                     }));
    const Ptr<NetDevice> radio = hosts.Get(0)->GetDevice(0);
    for (const int second : {1, 3, 5}) // as the frames that a MAC holds or makes itself
    {
        At(Seconds(second), [radio] { radio->Send(Create<Packet>(10), radio->GetBroadcast(), 1); });
    }
    RunUntil(Seconds(6));
    EXPECT_EQ(heardAt, (std::vector{1, 5}));
}

TEST_F(CrashedHost, IsMutedOnAllLinksOfWifi7)
{
    const NodeContainer hosts = BuildUserNetwork("star", 2);
    MobilityHelper().Install(hosts);
    SpectrumWifiPhyHelper phy(2);
    phy.SetChannel(CreateObject<MultiModelSpectrumChannel>());
    phy.Set(0, "ChannelSettings", StringValue("{36, 0, BAND_5GHZ, 0}"));
    phy.Set(1, "ChannelSettings", StringValue("{1, 0, BAND_6GHZ, 0}"));
    WifiHelper wifi;
    wifi.SetStandard(WIFI_STANDARD_80211be);
    WifiMacHelper mac;
    mac.SetType("ns3::StaWifiMac");
    const auto radio = DynamicCast<WifiNetDevice>(wifi.Install(phy, mac, hosts.Get(0)).Get(0));
    FaultInjectorHelper().InstallFault(hosts, "host-crash@1s+1s:node=1,exact=1");
    for (const auto& [second, isMuted] : {std::pair(1.5, true), std::pair(2.5, false)})
    {
        RunUntil(Seconds(second));
        for (const uint8_t link : {0, 1})
        {
            DoubleValue power;
            radio->GetPhy(link)->GetAttribute("TxPowerStart", power);
            EXPECT_EQ(power.Get() < -200, isMuted) << "link " << +link << " at " << second;
        }
    }
}

// Versions of ns-3 with this header assign channels by frequency, and not by link.
#if !__has_include("ns3/wifi-bandwidth-filter.h")
TEST_F(CrashedHost, IsRecordedBesideWifi7WithAChannelForEachLink)
{
    const NodeContainer hosts = BuildUserNetwork("star", 3);
    MobilityHelper().Install(hosts);
    SpectrumWifiPhyHelper phy(2);
    phy.SetChannel(0, CreateObject<MultiModelSpectrumChannel>());
    phy.SetChannel(1, CreateObject<MultiModelSpectrumChannel>());
    phy.Set(0, "ChannelSettings", StringValue("{36, 0, BAND_5GHZ, 0}"));
    phy.Set(1, "ChannelSettings", StringValue("{1, 0, BAND_6GHZ, 0}"));
    WifiHelper wifi;
    wifi.SetStandard(WIFI_STANDARD_80211be);
    WifiMacHelper mac;
    mac.SetType("ns3::StaWifiMac");
    wifi.Install(phy, mac, hosts.Get(0));
    RaftHelper().InstallServers(hosts);
    FaultInjectorHelper().InstallFault(hosts, "host-crash@3s:node=1");
    const TemporaryFolder folder;
    ConsensusResultsHelper(folder / "run").Enable("quiet").Install(ConsensusTopology::Adopt(hosts));
    RunUntil(Seconds(4));
    Simulator::Destroy();
    EXPECT_NE(ReadAll(folder / "run/faults.csv").find("host-crash"), std::string::npos);
}
#endif

TEST_F(CrashedHost, SendsNoProbesOfIpv6Neighbours)
{
    const NodeContainer hosts = BuildUserNetwork("ipv6", 3);
    Listen(hosts);
    FaultInjectorHelper().InstallFault(hosts, "blackout@3s+45s:node=3,exact=1");
    int frames = 0;
    RunUntil(Seconds(3.1));
    hosts.Get(2)->GetDevice(1)->TraceConnectWithoutContext(
        "PhyTxBegin",
        Callback<void, Ptr<const Packet>>([&](Ptr<const Packet>) { ++frames; }));
    RunUntil(Seconds(47.9));
    EXPECT_EQ(frames, 0);
    RunUntil(Seconds(55));
    EXPECT_GT(Heard(hosts.Get(2), hosts.Get(0), 50, 55), 0.9);
}

} // namespace
} // namespace nctest
