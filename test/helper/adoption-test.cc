// SPDX-License-Identifier: MIT
// The helpers on nodes that the user has built: ids, shared nodes, several clusters, refusals.
#include "adopted-fixture.h"

#include "ns3/internet-stack-helper.h"
#include "ns3/ipv4.h"
#include "ns3/on-off-helper.h"
#include "ns3/packet-sink-helper.h"
#include "ns3/tcp-socket-factory.h"
#include "ns3/traffic-control-layer.h"

namespace nctest
{

namespace
{

using Adoption = AdoptedTest;

TEST_F(Adoption, RefusesNodesWithoutAnAddressWithTheRemedy)
{
    const NodeContainer bare(2);
    InternetStackHelper().Install(bare.Get(0));
    EXPECT_EQ(RefusalOf([&] { RaftHelper().InstallServers(bare); }),
              "node 0 has no IPv4 address: install InternetStackHelper, and assign IPv4 or global "
              "IPv6 addresses to all hosts first");
}

TEST_F(Adoption, RefusesATopologyInAnotherOrderThanThatOfTheHelpers)
{
    const NodeContainer hosts = BuildUserNetwork("csma", 3);
    RaftHelper().InstallServers(hosts);
    EXPECT_EQ(
        RefusalOf([&] { ConsensusTopology::Adopt(Some(hosts, {1, 0, 2})); }),
        "node 4 is to be server 1, but is host 2 already: expected the same servers in the "
        "same order as for the first helper, and the servers of all clusters before any client");
}

TEST_F(Adoption, CountsANodeOnceThatHasAServerAndAClient)
{
    const NodeContainer hosts = BuildUserNetwork("csma", 4);
    const auto topology = ConsensusTopology::Adopt(Some(hosts, {0, 1, 2}), Some(hosts, {1, 3}));
    ASSERT_EQ(topology.HostCount(), 4U);
    EXPECT_EQ(topology.Host(4), hosts.Get(3));
    EXPECT_EQ(topology.HostName(4), "client-4");
    EXPECT_EQ(topology.DevicesOf(2).GetN(), 1U);
}

TEST_F(Adoption, FiveServersOnSixLowPanCommitWithTheDefaults)
{
    const NodeContainer servers = BuildUserNetwork("lowpan", 5);
    RaftHelper raft;
    raft.SetClientAttribute("Rate", DoubleValue(1));
    raft.InstallServers(servers);
    CountAnswers(raft.InstallClients(servers.Get(0), servers));
    Listen(servers);
    RunUntil(Seconds(30));
    EXPECT_EQ(HeartbeatMonitorHelper::MonitorOf(servers.Get(0))->GetInterval(), Seconds(1));
    EXPECT_GT(m_answers[100001], 15);
}

TEST_F(Adoption, LeavesTheUsersTrafficAsItIsEvenBesideAFault)
{
    // 12 Mbit/s into a link of 10 Mbit/s, where the queue disc decides on each packet's fate.
    const auto arrivals = [](bool isAdopted) {
        const NodeContainer hosts = BuildUserNetwork("star", 3);
        const InetSocketAddress to(hosts.Get(1)->GetObject<Ipv4>()->GetAddress(1, 0).GetLocal(), 7);
        OnOffHelper source("ns3::UdpSocketFactory", to);
        source.SetConstantRate(DataRate("12Mbps"), 1400);
        source.Install(hosts.Get(0));
        std::vector<Time> times;
        PacketSinkHelper("ns3::UdpSocketFactory", to)
            .Install(hosts.Get(1))
            .Get(0)
            ->TraceConnectWithoutContext(
                "Rx",
                Callback<void, Ptr<const Packet>, const Address&>(
                    [&](Ptr<const Packet>, const Address&) { times.push_back(Simulator::Now()); }));
        if (isAdopted)
        {
            FaultInjectorHelper().InstallFault(hosts, "partition@1s:cut=1-3");
        }
        RunUntil(Seconds(3));
        const auto control = hosts.Get(0)->GetObject<TrafficControlLayer>();
        const auto disc = control->GetRootQueueDiscOnDevice(hosts.Get(0)->GetDevice(1));
        const uint32_t dropped = disc->GetStats().nTotalDroppedPackets;
        Simulator::Destroy();
        return std::pair(times, dropped);
    };
    const auto alone = arrivals(false);
    EXPECT_GT(alone.second, 0U);
    EXPECT_EQ(arrivals(true), alone);
}

struct Sharing
{
    std::string network;
    std::string sockets;
    bool isTendermint;
};

class SharedNode : public AdoptedTest, public testing::WithParamInterface<Sharing>
{
};

INSTANTIATE_TEST_SUITE_P(Adopted,
                         SharedNode,
                         testing::Values(Sharing{"csma", "Udp", false},
                                         Sharing{"csma", "Tcp", false},
                                         Sharing{"ipv6", "Tcp", false},
                                         Sharing{"olsr", "Udp", false},
                                         Sharing{"direct", "Udp", false},
                                         Sharing{"ipv6", "Udp", true}),
                         [](const auto& info) { return info.param.network + info.param.sockets; });

TEST_P(SharedNode, ClientsBesideEachServerAreAnsweredAlsoWhenTheirServerIsGone)
{
    TopologyOptions direct;
    direct.servers = 4;
    direct.stack = TopologyOptions::Stack::DIRECT;
    const NodeContainer servers = GetParam().network == "direct"
                                      ? BuildTopology(direct).Servers()
                                      : BuildUserNetwork(GetParam().network, 4);
    const StringValue sockets("ns3::" + GetParam().sockets + "SocketFactory");
    RaftHelper raft;
    raft.SetServerAttribute("SocketFactory", sockets);
    raft.SetClientAttribute("SocketFactory", sockets);
    GetParam().isTendermint ? TendermintHelper().Install(servers) : raft.InstallServers(servers);
    CountAnswers(raft.InstallClients(NodeContainer(servers, servers.Get(0)), servers));
    FaultInjectorHelper().InstallFault(servers, "process-crash@8s:node=leader");

    for (const int until : {8, 20})
    {
        m_answers.clear();
        RunUntil(Seconds(until));
        for (const uint32_t client : {100001, 100002, 100003, 100004, 200001})
        {
            EXPECT_GT(m_answers[client], 30) << "client " << client << " until " << until << " s";
        }
    }
}

using SeveralClusters = AdoptedTest;

TEST_F(SeveralClusters, HaveTheirOwnFaultsAndMayShareAClientsNode)
{
    const NodeContainer hosts = BuildUserNetwork("csma", 7);
    const NodeContainer first = Some(hosts, {0, 1, 2});
    const NodeContainer second = Some(hosts, {3, 4, 5});
    for (const NodeContainer& servers : {first, second})
    {
        RaftHelper().InstallServers(servers);
        CountAnswers(RaftHelper().InstallClients(hosts.Get(6), servers));
        Listen(servers);
    }
    FaultInjectorHelper().InstallFault(first, "partition@5s:node=3,exact=1");
    FaultInjectorHelper().InstallFault(second, "host-crash@5s:node=2,exact=1");
    RunUntil(Seconds(15));

    EXPECT_EQ(Heard(first.Get(2), first.Get(0), 5.1, 15), 0);
    EXPECT_GT(Heard(first.Get(1), first.Get(0), 5.1, 15), 0.9);
    EXPECT_GT(Heard(second.Get(2), second.Get(0), 5.1, 15), 0.9);
    EXPECT_EQ(Heard(second.Get(1), second.Get(0), 5.1, 15), 0);
    EXPECT_GT(m_answers[4], 100);
    EXPECT_GT(m_answers[100004], 100);
}

TEST_F(SeveralClusters, OfOneBuiltTopologyNumberTheirServersFromOneInFaults)
{
    TopologyOptions options;
    options.servers = 6;
    const NodeContainer second = Some(BuildTopology(options).Servers(), {3, 4, 5});
    RaftHelper().InstallServers(second);
    Listen(second);
    FaultInjectorHelper faults;
    faults.InstallFault(second, "partition@2s+2s:node=3,exact=1");
    const auto injector = faults.InstallFault(second, "byzantine-selective@6s:node=3,to=2,exact=1");
    RunUntil(Seconds(8));

    EXPECT_EQ(Heard(second.Get(2), second.Get(0), 2.1, 4), 0);
    EXPECT_GT(Heard(second.Get(2), second.Get(0), 6.1, 8), 0.9);
    EXPECT_EQ(Heard(second.Get(2), second.Get(1), 6.1, 8), 0);
    EXPECT_EQ(injector->GetLog().deviations.at(0).from, 3U);
    EXPECT_EQ(injector->GetLog().deviations.at(0).to, 2U);
}

TEST_F(SeveralClusters, CannotBeJoinedIntoOne)
{
    const NodeContainer hosts = BuildUserNetwork("csma", 2);
    RaftHelper().InstallServers(hosts.Get(0));
    RaftHelper().InstallServers(hosts.Get(1));
    EXPECT_EQ(RefusalOf([&] { SwimHelper().Install(hosts); }),
              "node 4 is a host of another cluster: expected the nodes of one cluster");
}

} // namespace

} // namespace nctest
