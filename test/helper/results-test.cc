// SPDX-License-Identifier: MIT
// The files of a run for a program of one's own: by the helper, or by a registered topology.
#include "adopted-fixture.h"
#include "programs/files/run-files.h"
#include "programs/scenario/setup/scenario-streams.h"
#include "support/temporary-folder.h"

#include "ns3/global-value.h"
#include "ns3/map-scheduler.h"
#include "ns3/realtime-simulator-impl.h"
#include "ns3/udp-client-server-helper.h"

#include <nlohmann/json.hpp>
#include <optional>

namespace nctest
{

namespace
{

class Results : public NetworkTest
{
  protected:
    void TearDown() override
    {
        NetworkTest::TearDown();
        GlobalValue::Bind("ChecksumEnabled", StringValue("false")); // which captures switch on
    }

    /** Runs consensus-scenario in this process, into a folder. @return its exit status */
    int Scenario(std::vector<std::string> options, const std::string& folder)
    {
        options.insert(options.begin(), {"my-program", "--quiet", "--out=" + m_folder / folder});
        std::vector<char*> words;
        words.reserve(options.size());
        for (std::string& option : options)
        {
            words.push_back(option.data());
        }
        return ConsensusScenarioMain(words.size(), words.data());
    }

    nlohmann::json Summary(const std::string& folder) const
    {
        return nlohmann::json::parse(ReadAll(m_folder / folder + "/summary.json"));
    }

    /** @return the label and its subtype */
    std::string Label(const std::string& folder, const std::string& key) const
    {
        const std::string labels = ReadAll(m_folder / folder + "/labels.csv");
        const std::size_t start = labels.find('\n' + key + ',') + key.size() + 2;
        return labels.substr(start, labels.find(',', labels.find(',', start) + 1) - start);
    }

    TemporaryFolder m_folder;
};

INSTANTIATE_TEST_SUITE_P(Adopted, Results, testing::ValuesIn(UserNetworks()), NameOfNetwork);

TEST_F(Results, AProgramWarmsUpInOneLineAndFiguresBeginWhenTheNetworkIsReady)
{
    for (const bool isWarm : {false, true})
    {
        const NodeContainer hosts = BuildUserNetwork("star", 4);
        const NodeContainer servers = Some(hosts, {0, 1, 2});
        RaftHelper raft;
        raft.InstallServers(servers);
        raft.InstallClients(hosts.Get(3), servers);
        FaultInjectorHelper().InstallFault(servers, "host-crash@12s+2s:node=2,exact=1");
        ConsensusTopology topology = ConsensusTopology::Adopt(servers, hosts.Get(3));
        topology.SetWarmUp(Seconds(isWarm ? 0 : 10));
        ConsensusResultsHelper(m_folder / "run").Enable("quiet").Install(topology);
        SimulateWarmUp(Seconds(isWarm ? 60 : 0));
        Simulator::Stop(Seconds(30));
        Simulator::Run();
        Simulator::Destroy();

        const nlohmann::json summary = Summary("run");
        EXPECT_EQ(summary["faults"][0]["start_s"], isWarm ? 72 : 12);
        EXPECT_EQ(summary["raft"]["startup_s"], 0);
        EXPECT_NEAR(summary["clients"]["throughput_per_s"], 10, 2.5) << "the client's rate";
        TearDown();
        SetUp();
    }
}

TEST_F(Results, NodesWithOnlyTheUsersApplicationsGetADiagnosisAndNoFiguresOfLeaders)
{
    const NodeContainer hosts = BuildUserNetwork("csma", 5);
    UdpServerHelper(9).Install(hosts);
    NeuralFailureDetectorHelper().Install(hosts);
    FaultInjectorHelper().InstallFault(hosts, "host-crash@10s+6s:node=2");
    ConsensusResultsHelper(m_folder / "run")
        .Enable("quiet")
        .Install(ConsensusTopology::Adopt(hosts));
    Simulator::Stop(Seconds(20));
    Simulator::Run();
    Simulator::Destroy();

    const nlohmann::json summary = Summary("run");
    EXPECT_EQ(summary["system"], "none");
    EXPECT_EQ(summary["faults"][0]["suspected"]["neural"]["noticed"], 4);
    EXPECT_EQ(summary["detectors"]["neural"]["diagnosis"]["correct"], 1);
    EXPECT_EQ(summary["detectors"]["neural"]["diagnosis"]["false_incidents"], 0);
    EXPECT_FALSE(summary.contains("cluster") || summary.contains("clients"));
}

TEST_F(Results, ServersThatComeAfterTheResultsAreRefused)
{
    const NodeContainer hosts = BuildUserNetwork("csma", 1);
    ConsensusResultsHelper("").Enable("quiet").Install(ConsensusTopology::Adopt(hosts));
    RaftHelper().InstallServers(hosts);
    EXPECT_EQ(RefusalOf([] { RunUntil(Seconds(1)); }),
              "node " + std::to_string(hosts.Get(0)->GetId()) +
                  " has got its server too late: expected it before ConsensusResultsHelper");
}

TEST_F(Results, AWarmUpNamesTheUsersTrafficThatItUsesUp)
{
    const NodeContainer hosts = BuildUserNetwork("star", 3);
    const std::array<int, 3> stops{10, 0, 50};
    for (uint32_t i = 0; i < stops.size(); ++i)
    {
        UdpServerHelper(9).Install(hosts.Get(i)).Stop(Seconds(stops[i]));
    }
    testing::internal::CaptureStderr();
    SimulateWarmUp(Seconds(20), true);
    EXPECT_EQ(testing::internal::GetCapturedStderr(),
              "SimulateWarmUp(): ns3::UdpServer on node " + std::to_string(hosts.Get(0)->GetId()) +
                  " may end within the warm-up: add 20 s to its start and stop, or install it "
                  "after this call\n");
}

/** Reads the simulator's real time when that first looks for an event, and has not waited yet. */
class ClockReadingScheduler : public MapScheduler
{
  public:
    static TypeId GetTypeId()
    {
        static TypeId tid = TypeId("nctest::ClockReadingScheduler")
                                .SetParent<MapScheduler>()
                                .AddConstructor<ClockReadingScheduler>();
        return tid;
    }

    Event PeekNext() const override
    {
        const auto simulator = DynamicCast<RealtimeSimulatorImpl>(Simulator::GetImplementation());
        reading = reading.value_or(simulator->RealtimeNow());
        return MapScheduler::PeekNext();
    }

    static inline std::optional<Time> reading;
};

TEST_F(Results, RealTimeGoesOnFromTheEndOfAWarmUp)
{
    Simulator::Destroy();
    Simulator::SetImplementation(CreateObject<RealtimeSimulatorImpl>());
    Simulator::SetScheduler(ObjectFactory(ClockReadingScheduler::GetTypeId().GetName()));
    SimulateWarmUp(MilliSeconds(100), true);
    ClockReadingScheduler::reading.reset();
    Simulator::Stop(MilliSeconds(1));
    Simulator::Run();
    EXPECT_GE(ClockReadingScheduler::reading.value(), MilliSeconds(100)) << "ns-3 counts from 0";
}

TEST_F(Results, AScenarioWithoutMemoryNamesTheOptionsThatSaveSome)
{
    std::string name = "my-program";
    char* words = name.data();
    testing::internal::CaptureStderr();
    EXPECT_EQ(ConsensusScenarioMain(1, &words, [](const auto&) { throw std::bad_alloc(); }), 2);
    EXPECT_NE(testing::internal::GetCapturedStderr().find("--watch"), std::string::npos);
}

TEST_P(Results, EachNetworkHasCommitsLabelsScoresCapturesAndAReport)
{
    const NodeContainer hosts = BuildUserNetwork(GetParam(), 4);
    const NodeContainer servers = Some(hosts, {0, 1, 2});
    RaftHelper().InstallServers(servers);
    RaftHelper().InstallClients(hosts.Get(3), servers);
    NeuralFailureDetectorHelper().Install(servers);
    FaultInjectorHelper().InstallFault(servers, "host-crash@8s:node=3");
    ConsensusResultsHelper(m_folder / "run")
        .Enable("quiet")
        .Enable("report")
        .Enable("pcap")
        .Enable("flowmon")
        .Install(ConsensusTopology::Adopt(servers, hosts.Get(3)));
    RunUntil(Seconds(12));
    Simulator::Destroy();

    const nlohmann::json summary = Summary("run");
    EXPECT_GT(summary["raft"]["commits"], 10);
    // 802.15.4 delivers a frame twice if its acknowledgement was lost.
    EXPECT_TRUE(summary["malformed_packets"] == 0 || GetParam() == "lowpan");
    EXPECT_EQ(summary["faults"][0]["suspected"]["neural"]["noticed"], 2);
    EXPECT_EQ(Label("run", "7.000000000,1,3"), "healthy,");
    EXPECT_EQ(Label("run", "11.000000000,1,3"), "crashed,host");
    EXPECT_EQ(Label("run", "11.000000000,1,2"), "healthy,");
    EXPECT_GT(ReadAll(m_folder / "run/pcap/server-1-0.pcap").size(), 10000U);
    EXPECT_GT(ReadAll(m_folder / "run/report.html").size(), 100000U);
}

TEST_F(Results, AChainThatStopsBeforeTheSimulatorHasNotHalted)
{
    const ConsensusTopology topology = BuildTopology({});
    TendermintHelper().Install(topology.Servers()).Stop(Seconds(5));
    ConsensusResultsHelper(m_folder / "run").Enable("quiet").Install(topology);
    RunUntil(Seconds(40));
    Simulator::Destroy();
    EXPECT_GT(Summary("run")["tendermint"]["least_margin"], 0.3);
}

TEST_F(Results, AClientThatIsStoppedGivesUpOnlyTheRequestsThatTimedOut)
{
    // The one request of a closed loop is open at any time, and is given up after 5 s.
    for (const auto& [outage, givenUp] : {std::pair("", 0), std::pair("pause@4s+60s", 1)})
    {
        SCOPED_TRACE(outage);
        const NodeContainer hosts = BuildUserNetwork("star", 4);
        const NodeContainer servers = Some(hosts, {0, 1, 2});
        RaftHelper raft;
        raft.InstallServers(servers);
        ApplicationContainer client = raft.InstallClients(hosts.Get(3), servers);
        client.Get(0)->SetAttribute("ClosedLoop", BooleanValue(true));
        client.Get(0)->SetAttribute("ThinkTime", TimeValue(Time(0)));
        client.Stop(Seconds(10));
        for (uint32_t id = 1; givenUp > 0 && id <= 3; ++id)
        {
            FaultInjectorHelper().InstallFault(servers, outage + (":node=" + std::to_string(id)));
        }
        ConsensusResultsHelper(m_folder / "run")
            .Enable("brief")
            .Install(ConsensusTopology::Adopt(servers, hosts.Get(3)));
        RunUntil(Seconds(20));
        testing::internal::CaptureStdout();
        Simulator::Destroy();
        const std::string brief = testing::internal::GetCapturedStdout();

        const std::string counts = givenUp > 0 ? "1 GIVEN UP, 1 under way." : "1 under way.";
        EXPECT_NE(brief.find("answered, " + counts), std::string::npos) << brief;
        const nlohmann::json clients = Summary("run")["clients"];
        EXPECT_EQ(clients["availability"] == 1, givenUp == 0);
        EXPECT_LE(clients["latency_s"]["max"], 5) << "a stopped client does not wait";
        TearDown();
        SetUp();
    }
}

TEST_F(Results, AProgramPrintsAllTablesIntoAPipeUnlessItAsksForTheBriefForm)
{
    for (const auto& [option, words] :
         {std::pair{"oracle", "Start-up: first commit after"},
          {"brief", "Raft: 1 election and 0 s of downtime in 5.0 s."}})
    {
        const ConsensusTopology topology = BuildTopology({});
        RaftHelper().InstallServers(topology.Servers());
        ConsensusResultsHelper(m_folder / option).Enable(option).Install(topology);
        Simulator::Stop(Seconds(5));
        Simulator::Run();
        testing::internal::CaptureStdout();
        Simulator::Destroy();
        EXPECT_NE(testing::internal::GetCapturedStdout().find(words), std::string::npos) << option;
    }
}

TEST_F(Results, OnlyFilesOfHeartbeatsChangeTheRun)
{
    const std::set<std::string> leaveTheRun{"report",
                                            "oracle",
                                            "replication-trace",
                                            "raft-trace",
                                            "pcap",
                                            "ascii",
                                            "flowmon",
                                            "netanim"};
    const std::set<std::string> needHeartbeats{"observations",
                                               "incidents",
                                               "heartbeat-trace",
                                               "round-trip-trace"};
    const auto historyWith = [this](const std::string& option) {
        TopologyOptions lossy;
        lossy.impairment.loss = 0.05;
        ConsensusTopology topology = BuildTopology(lossy);
        topology.AssignStreams(NETWORK_STREAMS);
        const NodeContainer& servers = topology.Servers();
        RaftHelper::AssignStreams(RaftHelper().InstallServers(servers), PROTOCOL_STREAMS);
        RaftHelper::AssignStreams(RaftHelper().InstallClients(topology.Clients(), servers),
                                  LOAD_STREAMS);
        FaultInjectorHelper().Install(servers,
                                      {faults::ParseFault("host-crash@4s:node=leader", 5)},
                                      FAULT_STREAMS);
        ConsensusResultsHelper(m_folder / option).Enable("quiet").Enable(option).Install(topology);
        RunUntil(Seconds(8));
        Simulator::Destroy();
        return ReadAll(m_folder / option + "/history.ndjson");
    };
    const std::string plain = historyWith("quiet");
    for (const RunFile& file : RunFiles())
    {
        if (*file.option != '\0')
        {
            ASSERT_EQ(leaveTheRun.count(file.option) + needHeartbeats.count(file.option), 1U)
                << file.option;
            EXPECT_EQ(historyWith(file.option) == plain, leaveTheRun.count(file.option) > 0)
                << file.option;
        }
    }
}

TEST_F(Results, TheHelperWritesTheSameBytesAsConsensusScenario)
{
    ASSERT_EQ(Scenario({"--topology=star",
                        "--duration=10s",
                        "--request-rate=10",
                        "--evidence=0",
                        "--observations",
                        "--raft-trace",
                        "--detector=phi-gaussian",
                        "--fault=host-crash@5s+3s:node=leader"},
                       "program"),
              0);

    TopologyOptions star;
    star.name = "star";
    ConsensusTopology topology = BuildTopology(star);
    topology.AssignStreams(NETWORK_STREAMS);
    const NodeContainer& servers = topology.Servers();
    RaftHelper::AssignStreams(RaftHelper().InstallServers(servers), PROTOCOL_STREAMS);
    RaftHelper::AssignStreams(RaftHelper().InstallClients(topology.Clients(), servers),
                              LOAD_STREAMS);
    FailureDetectorBankHelper detectors;
    detectors.Add("phi-gaussian");
    detectors.Install(servers);
    HeartbeatMonitorHelper::AssignStreams(servers, OBSERVATION_STREAMS);
    FaultInjectorHelper().Install(servers,
                                  {faults::ParseFault("host-crash@5s+3s:node=leader", 5)},
                                  FAULT_STREAMS);
    ConsensusResultsHelper(m_folder / "helper")
        .Enable("quiet")
        .Enable("observations")
        .Enable("raft-trace")
        .Install(topology);
    RunUntil(Seconds(10));
    Simulator::Destroy();

    auto byHelper = ReadFolder(m_folder / "helper");
    const auto byProgram = ReadFolder(m_folder / "program");
    EXPECT_EQ(byHelper.size(), byProgram.size());
    for (const auto& [name, bytes] : byProgram)
    {
        EXPECT_TRUE(name == "summary.json" || byHelper[name] == bytes) << name;
    }
    for (const char* part : {"raft", "clients", "faults", "detectors", "network", "files"})
    {
        EXPECT_EQ(Summary("helper")[part], Summary("program")[part]) << part;
    }
}

TEST_F(Results, APeerBehindACrashedRelayIsPartitionedAndSuspectingItIsNoMistake)
{
    RegisterTopology("line", [](const TopologyOptions& options) {
        return ConsensusTopology::Adopt(BuildUserNetwork("wired-line", options.servers));
    });
    ASSERT_EQ(Scenario({"--topology=line",
                        "--nodes=3",
                        "--duration=10s",
                        "--detector=fixed-timeout",
                        "--fault=host-crash@4s+3s:node=2"},
                       "run"),
              0);

    EXPECT_EQ(Label("run", "6.000000000,1,2"), "crashed,host");
    EXPECT_EQ(Label("run", "6.000000000,1,3"), "partitioned,both");
    EXPECT_EQ(Label("run", "9.000000000,1,3"), "healthy,");
    const nlohmann::json summary = Summary("run");
    EXPECT_EQ(summary["detectors"]["fixed-timeout"]["mistakes"], 0);
    EXPECT_EQ(summary["network"]["partitions"], 1);
    EXPECT_EQ(summary["faults"].size(), 1U);
    // Two links of 2 ms, and the time to send on them.
    EXPECT_NEAR(summary["network"]["path_latency_s"].get<double>(), 0.0043, 0.0003);
    EXPECT_EQ(summary["command"].get<std::string>().rfind("my-program ", 0), 0U);
}

TEST_F(Results, ClustersThatAreStoppedEndTheRunWithoutFaults)
{
    const NodeContainer hosts = BuildUserNetwork("csma", 6);
    for (const auto& [name, servers] :
         {std::pair("a", Some(hosts, {0, 1, 2})), std::pair("b", Some(hosts, {3, 4, 5}))})
    {
        RaftHelper().InstallServers(servers).Stop(Seconds(5));
        NeuralFailureDetectorHelper().Install(servers);
        ConsensusResultsHelper(m_folder / name)
            .Enable("quiet")
            .Install(ConsensusTopology::Adopt(servers));
    }
    Simulator::Run(); // until no events are left
    EXPECT_LT(Simulator::Now(), Seconds(10));
    Simulator::Destroy();
    EXPECT_EQ(Summary("a")["faults"].size() + Summary("b")["faults"].size(), 0U);
}

TEST_F(Results, FaultsOfARelayShowAsPartitionsAndThoseOfSomeServersAreRefused)
{
    const NodeContainer hosts = BuildUserNetwork("wired-line", 3);
    const NodeContainer servers = Some(hosts, {0, 2});
    RaftHelper().InstallServers(servers);
    FaultInjectorHelper().InstallFault(hosts.Get(1), "host-crash@2s:node=1");
    ConsensusResultsHelper(m_folder / "run")
        .Enable("quiet")
        .Install(ConsensusTopology::Adopt(servers));
    RunUntil(Seconds(5));
    FaultInjectorHelper().InstallFault(hosts.Get(2), "host-crash@9s:node=1");
    EXPECT_EQ(
        RefusalOf([&] { ConsensusResultsHelper("").Install(ConsensusTopology::Adopt(servers)); }),
        "node 5 has faults that the labels would miss: expected FaultInjectorHelper to get "
        "just the cluster's servers, in their order");
    Simulator::Destroy();
    EXPECT_EQ(Label("run", "4.000000000,1,2"), "partitioned,both");
}

TEST_F(Results, ARegisteredTopologyTakesTheImpairmentOfTheOptions)
{
    RegisterTopology("my-star", [](const TopologyOptions& options) {
        return ConsensusTopology::Adopt(BuildUserNetwork("star", options.servers));
    });
    TopologyOptions options;
    options.name = "my-star";
    options.impairment.loss = 0.3;
    const ConsensusTopology topology = BuildTopology(options);
    EXPECT_EQ(topology.Loss(), 0.3);
    Listen(topology.Servers());
    RunUntil(Seconds(50));
    EXPECT_NEAR(Heard(topology.Host(1), topology.Host(2), 0, 50), 0.7, 0.07);
}

TEST_F(Results, MisuseIsRefusedWithWhatWasExpected)
{
    const auto three = [](const TopologyOptions&) {
        return ConsensusTopology::Adopt(BuildUserNetwork("csma", 3));
    };
    RegisterTopology("three", three);
    TopologyOptions options;
    options.name = "three";
    EXPECT_EQ(
        RefusalOf([&] { BuildTopology(options); }),
        "topology three has made 3 servers: expected options.servers, which is 5, or --nodes=3");
    Simulator::Destroy();
    EXPECT_EQ(RefusalOf([&] { RegisterTopology("lan", three); }),
              "topology \"lan\" exists: expected another name");
    EXPECT_EQ(RefusalOf([&] { RegisterTopology("my.net", three); }),
              "topology \"my.net\": expected a name of letters, digits, '-' and '_'");
    const ConsensusTopology topology = three(options);
    RaftHelper().InstallServers(Some(topology.Servers(), {0, 1}));
    EXPECT_EQ(RefusalOf([&] { ConsensusResultsHelper("").Install(topology); }),
              "node 5 has no server: expected one on all of the topology's servers or on none");
    EXPECT_EQ(RefusalOf([] {
                  ConsensusResultsHelper("").Enable("pictures");
              }).rfind("result \"pictures\": expected one of brief, verbose, quiet, report, ", 0),
              0U);
}

} // namespace

} // namespace nctest
