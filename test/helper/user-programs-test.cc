// SPDX-License-Identifier: MIT
// Programs with the habits of ns-3's users get right figures, or are told what is wrong.
#include "adopted-fixture.h"
#include "support/temporary-folder.h"

#include "ns3/boolean.h"
#include "ns3/error-model.h"
#include "ns3/inet-socket-address.h"
#include "ns3/mobility-model.h"
#include "ns3/node-list.h"
#include "ns3/packet-sink-helper.h"
#include "ns3/pointer.h"
#include "ns3/socket.h"
#include "ns3/tcp-socket-factory.h"

#include <cerrno>
#include <cstdlib>
#include <iostream>
#include <nlohmann/json.hpp>

namespace nctest
{
namespace
{

class UserPrograms : public NetworkTest
{
  protected:
    /** Servers with a detector, and a client on a further host. */
    void Install(const std::string& network, uint32_t servers = 3)
    {
        const NodeContainer hosts = BuildUserNetwork(network, servers + 1);
        for (uint32_t i = 0; i < servers; ++i)
        {
            m_nodes.Add(hosts.Get(i));
        }
        m_servers = m_raft.InstallServers(m_nodes);
        m_client = m_raft.InstallClients(hosts.Get(servers), m_nodes);
        RaftHelper::AssignStreams(m_servers, 1000);
        RaftHelper::AssignStreams(m_client, 3000);
        FailureDetectorBankHelper detectors;
        detectors.Add("fixed-timeout");
        detectors.Install(m_nodes);
        Listen(m_nodes);
        ConsensusResultsHelper(m_folder / "run")
            .Enable("quiet")
            .Install(ConsensusTopology::Adopt(m_nodes, hosts.Get(servers)));
    }

    /** @return summary.json */
    nlohmann::json RunFor(double seconds)
    {
        RunUntil(Seconds(seconds));
        Simulator::Destroy();
        return nlohmann::json::parse(ReadAll(m_folder / "run/summary.json"));
    }

    static Ptr<Node> Relay()
    {
        return NodeList::GetNode(NodeList::GetNNodes() - 1);
    }

    static testing::AssertionResult Says(const std::string& text, const std::string& part)
    {
        return testing::IsSubstring("part", "text", part, text);
    }

    TemporaryFolder m_folder;
    RaftHelper m_raft;
    NodeContainer m_nodes;
    ApplicationContainer m_servers;
    ApplicationContainer m_client;
};

TEST_F(UserPrograms, FiguresEndWithTheServers)
{
    Install("star");
    m_servers.Stop(Seconds(20));
    FaultInjectorHelper().InstallFault(m_nodes, "host-crash@25s:node=1");
    const nlohmann::json summary = RunFor(30);

    EXPECT_EQ(summary["raft"]["uptime"], 1);
    EXPECT_EQ(summary["clients"]["availability"], 1) << "though the client goes on";
    EXPECT_NEAR(summary["clients"]["throughput_per_s"], 10, 2);
    EXPECT_EQ(summary["faults"].size(), 0U);
    EXPECT_TRUE(Says(summary["notes"].dump(), "host-crash at 25 s"));
    EXPECT_FALSE(Says(ReadAll(m_folder / "run/labels.csv"), "crashed"));
}

TEST_F(UserPrograms, HeartbeatsAndFiguresStartWithTheServers)
{
    Install("star");
    m_servers.Start(Seconds(20));
    m_client.Start(Seconds(20));
    RunUntil(Seconds(21));
    EXPECT_EQ(Heard(m_nodes.Get(0), m_nodes.Get(1), 0, 20), 0);
    EXPECT_GE(Heard(m_nodes.Get(0), m_nodes.Get(1), 20, 21), 0.9);
    const nlohmann::json summary = RunFor(30);

    EXPECT_NEAR(summary["raft"]["startup_s"], 1.5, 0.5);
    EXPECT_NEAR(summary["clients"]["throughput_per_s"], 10, 2.5);
    EXPECT_EQ(summary["notes"].size(), 0U);
}

TEST_F(UserPrograms, AClusterThatIsInstalledDuringTheRunCountsFromThen)
{
    RunUntil(Seconds(20));
    Install("star");
    const nlohmann::json summary = RunFor(30);
    EXPECT_NEAR(summary["raft"]["startup_s"], 1.5, 0.5);
    EXPECT_NEAR(summary["clients"]["throughput_per_s"], 10, 2.5);
}

TEST_F(UserPrograms, ServersOutOfRangeAreToldThatTheNetworkHasNoPath)
{
    Install("adhoc");
    for (uint32_t i = 0; i < m_nodes.GetN(); ++i)
    {
        m_nodes.Get(i)->GetObject<MobilityModel>()->SetPosition({500.0 * i, 0, 0});
    }
    EXPECT_EQ(RunFor(5)["notes"].dump(),
              "[\"No leader was ever elected. Likely cause: the network had no path between "
              "servers, see faults.csv\"]");
}

TEST_F(UserPrograms, AServerThatStartsAfterTheOthersIsDownUntilThen)
{
    Install("star");
    m_servers.Get(2)->SetStartTime(Seconds(10));
    const nlohmann::json summary = RunFor(15);

    const std::string labels = ReadAll(m_folder / "run/labels.csv");
    EXPECT_TRUE(Says(labels, "\n5.000000000,1,3,crashed,process"));
    EXPECT_TRUE(Says(labels, "\n12.000000000,1,3,healthy"));
    EXPECT_EQ(summary["detectors"]["fixed-timeout"]["mistakes"], 0);
    EXPECT_EQ(summary["notes"].size(), 0U);
}

TEST_F(UserPrograms, AFaultAfterTheEndHasANote)
{
    Install("star");
    FaultInjectorHelper().InstallFault(m_nodes, "host-crash@20s+10s:node=leader");
    EXPECT_EQ(RunFor(10)["notes"][0],
              "The run or its servers ended before these faults were due: "
              "host-crash at 20 s");
}

TEST_F(UserPrograms, AFaultThatItsJitterMovesPastTheEndHasANote)
{
    Install("star");
    FaultInjectorHelper().InstallFault(m_nodes, "host-crash@9.9999s:node=leader");
    EXPECT_TRUE(Says(RunFor(10)["notes"][0], "host-crash at 9.9999 s"));
}

TEST_F(UserPrograms, ACrowdThatJamsItsChannelIsToldOfSetWatch)
{
    Install("adhoc", 16);
    EXPECT_TRUE(Says(RunFor(3)["notes"].dump(), "SetWatch()"));
}

TEST_F(UserPrograms, ASilenceWithoutACauseHasANoteAndChangesNoLabel)
{
    Install("star");
    const auto loss = CreateObject<RateErrorModel>();
    loss->SetRate(0);
    m_nodes.Get(1)->GetDevice(1)->SetAttribute("ReceiveErrorModel", PointerValue(loss));
    FaultInjectorHelper().InstallFault(m_nodes, "host-crash@4s+8s:node=3"); // explains server 3
    At(Seconds(5), [loss] { loss->SetRate(1); });
    At(Seconds(9), [loss] { loss->SetRate(0); });

    const std::string notes = RunFor(15)["notes"].dump();
    EXPECT_TRUE(Says(notes, "server 2 did not hear server 1 from 5."));
    EXPECT_TRUE(Says(notes, "silent paths in all: 1\""));
    EXPECT_TRUE(Says(ReadAll(m_folder / "run/labels.csv"), "\n8.000000000,2,1,healthy"));
}

TEST_F(UserPrograms, SilencesThatFaultsExplainHaveNoNote)
{
    Install("star");
    for (const char* fault : {"host-crash@3s+5s:node=1",
                              "partition@10s+5s:cut=2>3",
                              "pause@17s+5s:node=2",
                              "omission@24s+5s:node=3,loss=0.95",
                              "flapping@31s+9s:node=1,period=8s"})
    {
        FaultInjectorHelper().InstallFault(m_nodes, fault);
    }
    EXPECT_FALSE(Says(RunFor(45)["notes"].dump(), "did not hear"));
}

using CrashedRelay = UserPrograms;

INSTANTIATE_TEST_SUITE_P(Adopted,
                         CrashedRelay,
                         testing::Values("star", "switch", "wifi", "lte"),
                         NameOfNetwork);

TEST_P(CrashedRelay, IsListedAndPartitionsTheHostsBehindIt)
{
    Install(GetParam());
    const std::string relay = std::to_string(Relay()->GetId());
    FaultInjectorHelper().InstallFault(Relay(), "host-crash@4.05s+3s:node=1,exact=1");
    RunUntil(Seconds(11));
    EXPECT_EQ(Heard(m_nodes.Get(0), m_nodes.Get(1), 4.2, 7), 0);
    EXPECT_GT(Heard(m_nodes.Get(0), m_nodes.Get(1), 9, 11), 0.9);
    const nlohmann::json summary = RunFor(11);

    const std::string rows = ReadAll(m_folder / "run/faults.csv");
    EXPECT_TRUE(Says(rows, "\n4.050000000,"));
    EXPECT_TRUE(Says(rows, ",partition,1-2/1-3/2-3,\"cause=host-crash,relay=" + relay));
    EXPECT_TRUE(Says(ReadAll(m_folder / "run/labels.csv"), "\n6.000000000,1,2,partitioned"));
    // All six paths were silent. On Wi-Fi, some stay so while their stations associate again.
    EXPECT_LT(summary["detectors"]["fixed-timeout"]["mistakes"],
              GetParam() == std::string("wifi") ? 6 : 1)
        << ReadAll(m_folder / "run/suspicions.csv");
    EXPECT_EQ(summary["detectors"]["fixed-timeout"]["detected"], 1);
    EXPECT_EQ(summary["notes"][0],
              "The relay with node=1 (ns-3's node id " + relay +
                  "), which is no server, had a fault: host-crash. In this run: at 4.05 s");
}

TEST_F(UserPrograms, TheSummaryHasTheProgramsName)
{
    Install("star");
    EXPECT_TRUE(RunFor(1)["command"].get<std::string>().starts_with(program_invocation_short_name));
}

TEST_F(UserPrograms, ACrashedRelayIsOneFaultAlthoughItsPathsHaveDifferentTimes)
{
    Install("star");
    FaultInjectorHelper().InstallFault(Relay(), "host-crash@4.05s+6s:node=1,exact=1");
    FaultInjectorHelper().InstallFault(m_nodes, "host-crash@6s+1s:node=3,exact=1");
    const nlohmann::json summary = RunFor(13);

    EXPECT_EQ(summary["faults"].size(), 2U);
    EXPECT_EQ(summary["network"]["partitions"], 0);
    EXPECT_TRUE(Says(ReadAll(m_folder / "run/faults.csv"),
                     "\n4.050000000,10.050000000,partition,1-2/1-3/2-3,"));
}

TEST_F(UserPrograms, AFaultThatARelayDoesNotPassOnIsListedAsSuch)
{
    Install("switch");
    FaultInjectorHelper().InstallFault(Relay(), "omission@2s:node=1");
    EXPECT_TRUE(Says(RunFor(4)["notes"].dump(), "omission, which spares what it relays"));
}

TEST_F(UserPrograms, AnApplicationOnAPortOfTheModuleGetsAWarningWithTheAttribute)
{
    Install("star");
    const Ipv4Address own = m_nodes.Get(0)->GetObject<HostNetwork>()->AddressOf(2);
    PacketSinkHelper("ns3::UdpSocketFactory", InetSocketAddress(own, 9001)).Install(m_nodes.Get(1));
    PacketSinkHelper("ns3::TcpSocketFactory", InetSocketAddress(own, 9000)).Install(m_nodes.Get(1));
    testing::internal::CaptureStderr();
    RunFor(1);
    EXPECT_EQ(testing::internal::GetCapturedStderr(),
              "warning: ns3::PacketSink on node 4 listens on port 9001 and takes the cluster's "
              "packets: expected another port, or another ns3::HeartbeatMonitor::Port\n");
}

TEST_F(UserPrograms, BroadcastsCrossAPartitionAsTheManualSays)
{
    Install("csma");
    FaultInjectorHelper().InstallFault(m_nodes, "partition@1s:node=1");
    const auto sink =
        Socket::CreateSocket(m_nodes.Get(1), TypeId::LookupByName("ns3::UdpSocketFactory"));
    sink->Bind(InetSocketAddress(Ipv4Address::GetAny(), 7));
    const auto source =
        Socket::CreateSocket(m_nodes.Get(0), TypeId::LookupByName("ns3::UdpSocketFactory"));
    source->SetAllowBroadcast(true);
    At(Seconds(2), [source] {
        source->SendTo(Create<Packet>(10), 0, InetSocketAddress(Ipv4Address::GetBroadcast(), 7));
    });
    RunUntil(Seconds(3));
    EXPECT_EQ(sink->GetRxAvailable(), 10U);
    RunFor(3);
}

TEST_F(UserPrograms, ACoarseTimeResolutionIsRefused)
{
    GTEST_FLAG_SET(death_test_style, "threadsafe"); // a fresh process, which may still set it
    const auto program = [] {
        Time::SetResolution(Time::US);
        RaftHelper().InstallServers(BuildUserNetwork("star", 3));
        std::cerr << RefusalOf([] { RunUntil(Seconds(5)); });
        std::_Exit(0);
    };
    EXPECT_EXIT(program(), testing::ExitedWithCode(0), "SetResolution.. with Time::NS or a finer");
}

TEST_F(UserPrograms, MessagesAndBytesPerCommitAreThoseBetweenServers)
{
    m_raft.SetClientAttribute("WriteRatio", DoubleValue(1));
    m_raft.SetClientAttribute("ValueSize", UintegerValue(1000));
    m_raft.SetServerAttribute("HeartbeatInterval", TimeValue(Seconds(0.5)));
    m_raft.SetClientAttribute("Rate", DoubleValue(50));
    Install("star");
    const nlohmann::json raft = RunFor(20)["raft"];
    EXPECT_NEAR(raft["messages_per_commit"], 4, 0.4) << "to two followers, and back";
    EXPECT_NEAR(raft["bytes_per_commit"], 2300, 250);
}

TEST_F(UserPrograms, ValuesOfAMegabyteAreWrittenAndReadOverTcp)
{
    m_raft.SetServerAttribute("SocketFactory", TypeIdValue(TcpSocketFactory::GetTypeId()));
    m_raft.SetClientAttribute("SocketFactory", TypeIdValue(TcpSocketFactory::GetTypeId()));
    m_raft.SetClientAttribute("ValueSize", UintegerValue(1000000));
    m_raft.SetClientAttribute("Keys", UintegerValue(1));
    m_raft.SetClientAttribute("ClosedLoop", BooleanValue(true));
    m_raft.SetClientAttribute("ThinkTime", TimeValue(Seconds(1)));
    TopologyOptions options;
    options.servers = 3;
    const ConsensusTopology lan = BuildTopology(options);
    m_raft.InstallServers(lan.Servers());
    const ApplicationContainer client = m_raft.InstallClients(lan.Clients().Get(0), lan.Servers());
    RaftHelper::AssignStreams(client, 3000);
    int largeReads = 0;
    client.Get(0)->TraceConnectWithoutContext(
        "Operation",
        Callback<void, const ClientOperation&>([&](const ClientOperation& operation) {
            EXPECT_TRUE(operation.known);
            largeReads += !operation.put && operation.value.size() == 1000000 ? 1 : 0;
        }));
    RunUntil(Seconds(12));
    EXPECT_GT(largeReads, 0);
}

TEST_F(UserPrograms, AValueThatNoDatagramHoldsIsRefusedWithTheLimits)
{
    m_raft.SetClientAttribute("ValueSize", UintegerValue(60001));
    Install("star");
    EXPECT_TRUE(Says(RefusalOf([] { RunUntil(Seconds(1)); }),
                     "ValueSize is 60001: expected at most 60000, or 1000000 over TCP"));
}

TEST_F(UserPrograms, AClientInAClosedLoopLosesTheTimeThatItWaits)
{
    m_raft.SetClientAttribute("ClosedLoop", BooleanValue(true));
    m_raft.SetClientAttribute("ThinkTime", TimeValue(MilliSeconds(100)));
    m_raft.SetClientAttribute("RetryTimeout", TimeValue(Seconds(30)));
    m_raft.SetClientAttribute("Timeout", TimeValue(Seconds(60)));
    Install("star");
    m_client.Start(Seconds(3));
    FaultInjectorHelper().InstallFault(m_nodes, "host-crash@20s:node=leader");
    EXPECT_NEAR(RunFor(63)["clients"]["lost_s_per_hour"], 3600 * 30.0 / 60, 30);
}

TEST_F(UserPrograms, TheFailoverAfterADegradationIsInTheRowOfItsCrash)
{
    Install("star");
    FaultInjectorHelper().InstallFault(
        m_nodes,
        "degrade@5s+10s:resource=heap,outcome=crash,severity=0.1,node=leader");
    const nlohmann::json faults = RunFor(25)["faults"];
    ASSERT_EQ(faults.size(), 2U);
    EXPECT_TRUE(faults[0]["failover_s"].is_null());
    EXPECT_EQ(faults[1]["kind"], "process-crash");
    EXPECT_GT(faults[1]["failover_s"], 0.5);
}

} // namespace
} // namespace nctest
