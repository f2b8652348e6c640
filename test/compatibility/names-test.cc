// Headers, classes and functions by the names that older programs call them.
#include "every-header.h"

#include <gtest/gtest.h>
#include <memory>
#include <type_traits>
#include <vector>

using namespace ns3;

namespace
{

using Interceptors = std::vector<std::shared_ptr<MessageInterceptor>>;

/** Keeps what it was told. */
class Process : public HostProcess
{
  public:
    void Crash() override
    {
    }

    void Restart() override
    {
    }

    bool IsUp() const override
    {
        return true;
    }

    void SetInterceptors(const Interceptors& interceptors) override
    {
        m_interceptors = interceptors;
    }

    Interceptors m_interceptors;
};

template <typename Old, typename Now>
constexpr bool IS_SAME = std::is_same_v<Old, Now>;

} // namespace

TEST(OlderNames, StandForWhatIsThereToday)
{
    EXPECT_TRUE((IS_SAME<RaftClientApplication::Operation, ClientOperation>));
    EXPECT_TRUE((IS_SAME<raft::Command, store::Command>));
    EXPECT_TRUE((IS_SAME<raft::KeyValueStore, store::KeyValueStore>));
    EXPECT_TRUE((IS_SAME<raft::HistoryOperation, store::HistoryOperation>));
    EXPECT_TRUE((IS_SAME<ConsensusTraceHelper, NetworkCaptures>));
    EXPECT_TRUE((IS_SAME<RaftTransport, MessageTransport>));
    EXPECT_TRUE((IS_SAME<RaftClientReply, ClientReply>));
    EXPECT_TRUE((IS_SAME<evidence::Witness, evidence::RaftProofFinder>));
    EXPECT_TRUE((IS_SAME<evidence::EquivocationWitness, evidence::TendermintProofFinder>));
    EXPECT_TRUE((IS_SAME<NeuralObserver::Hearing, NeuralObserver::SilenceScope>));
    EXPECT_EQ(RaftRequestHeader::GetTypeId().GetName(), "ns3::RaftRequestHeader");
    EXPECT_EQ(RaftReplyHeader::GetTypeId().GetName(), "ns3::RaftReplyHeader");
    EXPECT_EQ(neural::FEATURE_COUNT, neural::FeatureNames().size());
}

TEST(OlderNames, SetInterceptorSetsTheOnlyOneAndNullNone)
{
    const auto process = CreateObject<Process>();
    const auto first = std::make_shared<MessageInterceptor>();
    const auto second = std::make_shared<MessageInterceptor>();
    process->SetInterceptor(first);
    EXPECT_EQ(process->m_interceptors, Interceptors{first});
    process->SetInterceptor(second);
    EXPECT_EQ(process->m_interceptors, Interceptors{second});
    process->SetInterceptor(nullptr);
    EXPECT_EQ(process->m_interceptors, Interceptors{});
}

TEST(OlderNames, ARunIsRecordedAndSummedUp)
{
    TopologyOptions network;
    network.servers = 3;
    network.clients = 0;
    ConsensusTopology topology = BuildTopology(network);
    topology.AssignStreams(0);
    const NodeContainer& hosts = topology.Servers();
    const ApplicationContainer servers = RaftHelper().InstallServers(hosts);
    RaftHelper::AssignStreams(servers, 1000);
    const ApplicationContainer monitors = HeartbeatMonitorHelper().Install(hosts);
    HeartbeatMonitorHelper::AssignStreams(hosts, 2000);
    FailureDetectorBankHelper detectors;
    detectors.Add("fixed-timeout:timeout=500ms");

    ConsensusRunRecorder recorder{ConsensusRunRecorder::Files()};
    for (const auto& bank : detectors.Install(hosts))
    {
        recorder.WatchBank(bank);
    }
    for (uint32_t i = 0; i < hosts.GetN(); ++i)
    {
        recorder.WatchServer(DynamicCast<RaftApplication>(servers.Get(i)));
        recorder.WatchMonitor(DynamicCast<HeartbeatMonitor>(monitors.Get(i)));
    }
    const auto injector = CreateObject<FaultInjector>();
    injector->SetServers(hosts);
    injector->SetPlan({faults::ParseFault("host-crash@4s+2s:node=3,exact=1", 3)});
    injector->AssignStreams(3000);
    injector->Start();
    Simulator::Stop(Seconds(8));
    Simulator::Run();

    const ConsensusRunSummary summary(recorder,
                                      injector->GetLog(),
                                      {{1, 3}, {2, 3}},
                                      {"fixed-timeout"},
                                      {Time(), Seconds(8), MilliSeconds(100)});
    ASSERT_EQ(summary.GetFaults().size(), 1U);
    EXPECT_EQ(summary.GetFaults().front().suspected.at("fixed-timeout").noticed, 2U);
    EXPECT_EQ(summary.GetDetectors().at("fixed-timeout").mistakes, 0U);
    std::ostringstream printed;
    summary.Print(printed);
    EXPECT_NE(printed.str().find("fixed-timeout"), std::string::npos);
    Simulator::Destroy();
}

#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"

TEST(OlderNames, AClassDecisionNamesAClassAfterTwoTicksAndBelievesAProof)
{
    const neural::Probabilities healthy{0.98F, 0.004F, 0.004F, 0.004F, 0.004F, 0.004F};
    const neural::Probabilities slow{0.01F, 0, 0, 0, 0, 0.99F};
    neural::ClassDecision decision({0, 6, 6, 6, 6, 6});
    std::string named;
    for (const char tick : std::string("HSSSSSSHHHH!"))
    {
        const auto decided = decision.Take(tick == 'S' ? slow : healthy, tick == '!');
        named += "HFCBPS"[static_cast<std::size_t>(decided)];
    }
    EXPECT_EQ(named, "HHSSSSSSSHHB");
}

TEST(OlderNames, AnObserverKeepsABankThatTellsTheReasonOfADeadline)
{
    const auto bank = CreateObject<FailureDetectorBank>();
    bank->Setup(1, CreateObject<NodeClock>(), CreateObject<NodeCpu>(), {2});
    const auto kept = std::make_shared<int>();
    bank->AddDetector("timeout", detection::ParseDetectorSpec("fixed-timeout"), kept);
    EXPECT_EQ(kept.use_count(), 2);
    bank->SetUp(true);
    const auto observer = CreateObject<NeuralObserver>();
    EXPECT_FALSE(observer->GetVotes());
    observer->SetVotes(bank);
    EXPECT_EQ(observer->GetVotes()->DeadlineReason(2), detection::Reason::NONE);
    observer->Dispose();
    Simulator::Destroy();
}

#pragma GCC diagnostic pop
