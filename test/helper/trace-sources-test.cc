// SPDX-License-Identifier: MIT
// Each trace source has a Config path and a signature, and the module's page names them.
#include "adopted-fixture.h"
#include "support/temporary-folder.h"

#include "ns3/cluster-diagnosis-helper.h"
#include "ns3/config.h"

#include <set>

namespace nctest
{

namespace
{

struct DocumentedSource
{
    std::string path; //!< of its objects
    std::string name;
    std::string signature;
    CallbackBase sink;
};

template <typename... Arguments>
CallbackBase
SinkOf(void (*)(Arguments...))
{
    return Callback<void, Arguments...>([](Arguments...) {});
}

#define NC_SOURCE(path, name, signature)                                                           \
    DocumentedSource                                                                               \
    {                                                                                              \
        path, name, "ns3::" #signature, SinkOf(static_cast<signature>(nullptr))                    \
    }

std::string
PathOfApplication(const std::string& type)
{
    return "/NodeList/*/ApplicationList/*/$ns3::" + type;
}

std::vector<DocumentedSource>
DocumentedSources()
{
    const std::string raft = PathOfApplication("RaftApplication");
    const std::string tendermint = PathOfApplication("TendermintApplication");
    const std::string plugin = PathOfApplication("ProtocolApplication");
    const std::string client = PathOfApplication("RaftClientApplication");
    const std::string monitor = PathOfApplication("HeartbeatMonitor");
    const std::string swim = PathOfApplication("SwimApplication");
    const std::string bank = "/NodeList/*/$ns3::FailureDetectorBank";
    const std::string neural = "/NodeList/*/$ns3::NeuralFailureDetector";
    const std::string observer = "/NodeList/*/$ns3::NeuralObserver";
    const std::string further = observer + "/FurtherDetectors/*/$ns3::NeuralFailureDetector";
    const std::string service = "/NodeList/0/$ns3::NeuralFailureDetector/Service";
    const std::string injector = "/NodeList/*/$ns3::NodeFaults/InjectorList/*";
    const std::string network = "/NodeList/*/$ns3::HostNetwork";
    std::vector<DocumentedSource> sources{
        NC_SOURCE(raft, "RoleChange", RaftApplication::RoleCallback),
        NC_SOURCE(raft, "Apply", RaftApplication::ApplyCallback),
        NC_SOURCE(raft, "TxMessage", RaftApplication::MessageCallback),
        NC_SOURCE(raft, "RxMessage", RaftApplication::MessageCallback),
        NC_SOURCE(raft, "Step", RaftApplication::StepCallback),
        NC_SOURCE(raft, "Action", RaftApplication::ActionCallback),
        NC_SOURCE(raft, "Membership", ConsensusServer::MembershipCallback),
        NC_SOURCE(raft, "FailedTransfer", RaftApplication::FailedTransferCallback),
        NC_SOURCE(raft, "Term", TracedValueCallback::Uint32),
        NC_SOURCE(raft, "Leader", TracedValueCallback::Uint32),
        NC_SOURCE(tendermint, "Transition", TendermintApplication::TransitionCallback),
        NC_SOURCE(tendermint, "Decision", TendermintApplication::DecisionCallback),
        NC_SOURCE(tendermint, "Apply", TendermintApplication::ApplyCallback),
        NC_SOURCE(tendermint, "TxMessage", TendermintApplication::MessageCallback),
        NC_SOURCE(tendermint, "RxMessage", TendermintApplication::MessageCallback),
        NC_SOURCE(tendermint, "Step", TendermintApplication::StepCallback),
        NC_SOURCE(tendermint, "Votes", ConsensusServer::VotesCallback),
        NC_SOURCE(tendermint, "VoteSeen", ConsensusServer::VoteSeenCallback),
        NC_SOURCE(tendermint, "Round", TracedValueCallback::Uint32),
        NC_SOURCE(plugin, "Apply", ProtocolApplication::ApplyCallback),
        NC_SOURCE(plugin, "Disagreement", ProtocolApplication::DisagreementCallback),
        NC_SOURCE(plugin, "Accusation", ProtocolApplication::AccusationCallback),
        NC_SOURCE(client, "Operation", RaftClientApplication::OperationCallback),
        NC_SOURCE(client, "Malformed", RaftClientApplication::ComplaintCallback),
        NC_SOURCE(monitor, "Tx", HeartbeatMonitor::TxCallback),
        NC_SOURCE(monitor, "HeartbeatReceived", HeartbeatMonitor::ReceivedCallback),
        NC_SOURCE(monitor, "Arrival", HeartbeatMonitor::ArrivalCallback),
        NC_SOURCE(monitor, "ProbeReply", HeartbeatMonitor::ProbeReplyCallback),
        NC_SOURCE(swim, "Tx", SwimApplication::TxCallback),
        NC_SOURCE(swim, "Suspicion", FailureDetectorBank::SuspicionCallback),
        NC_SOURCE(bank, "Suspicion", FailureDetectorBank::SuspicionCallback),
        NC_SOURCE(neural, "Suspicion", NeuralFailureDetector::SuspicionCallback),
        NC_SOURCE(neural, "Verdict", NeuralFailureDetector::VerdictCallback),
        NC_SOURCE(neural, "Anomaly", NeuralFailureDetector::AnomalyCallback),
        NC_SOURCE(neural, "Deadline", NeuralFailureDetector::DeadlineCallback),
        NC_SOURCE(neural, "Unfamiliar", NeuralFailureDetector::UnfamiliarCallback),
        NC_SOURCE(further, "Verdict", NeuralFailureDetector::VerdictCallback),
        NC_SOURCE(observer, "Observation", NeuralObserver::ObservationCallback),
        NC_SOURCE(observer, "Arrival", NeuralObserver::ArrivalCallback),
        NC_SOURCE(observer, "Liveness", NeuralObserver::LivenessCallback),
        NC_SOURCE(service, "Batch", NeuralInferenceService::BatchCallback),
        NC_SOURCE("/NodeList/*/$ns3::ClusterDiagnosis",
                  "Incident",
                  ClusterDiagnosis::IncidentCallback),
        NC_SOURCE("/NodeList/*/$ns3::ClusterDiagnosis", "Score", ClusterDiagnosis::ScoreCallback),
        NC_SOURCE(injector, "FaultStart", FaultInjector::FaultCallback),
        NC_SOURCE(injector, "FaultEnd", FaultInjector::FaultCallback),
        NC_SOURCE("/NodeList/*/$ns3::NodeDisk", "Written", NodeDisk::WrittenCallback),
        NC_SOURCE(network, "Lost", HostNetwork::LostCallback),
        NC_SOURCE(network, "Down", HostNetwork::DownCallback),
        NC_SOURCE("/ChannelList/*/$ns3::EthernetLinkChannel",
                  "Frame",
                  EthernetLinkChannel::FrameCallback)};
    for (const std::string& server : {raft, tendermint})
    {
        sources.insert(sources.end(),
                       {NC_SOURCE(server, "Standing", ConsensusServer::StandingCallback),
                        NC_SOURCE(server, "Commit", ConsensusServer::CommitCallback),
                        NC_SOURCE(server, "CommitIndex", TracedValueCallback::Uint32),
                        NC_SOURCE(server, "Life", ConsensusServer::LifeCallback),
                        NC_SOURCE(server, "Malformed", ConsensusServer::ComplaintCallback),
                        NC_SOURCE(server, "Rejected", ConsensusServer::ComplaintCallback),
                        NC_SOURCE(server, "MessageSent", ConsensusServer::TrafficCallback),
                        NC_SOURCE(server, "MessageReceived", ConsensusServer::TrafficCallback),
                        NC_SOURCE(server, "Tx", Packet::TracedCallback),
                        NC_SOURCE(server, "Rx", Packet::TracedCallback),
                        NC_SOURCE(server, "Proof", EvidenceExchange::ProofCallback),
                        NC_SOURCE(server, "Stopped", HostProcess::StoppedCallback)});
    }
    for (const std::string& process : {monitor, swim})
    {
        sources.push_back(NC_SOURCE(process, "Malformed", DatagramProcess::MalformedCallback));
        sources.push_back(NC_SOURCE(process, "Liveness", DatagramProcess::LivenessCallback));
    }
    for (const std::string& detector : {bank, swim, neural})
    {
        sources.push_back(NC_SOURCE(detector, "SuspectedPeers", TracedValueCallback::Uint32));
    }
    return sources;
}

/** Three Raft servers with all kinds of detectors, whose leader is down from 5 s to 25 s. */
class TraceSources : public AdoptedTest
{
  protected:
    void SetUp() override
    {
        AdoptedTest::SetUp();
        TopologyOptions options;
        options.servers = 3;
        const ConsensusTopology topology = BuildTopology(options);
        m_servers = topology.Servers();
        RaftHelper().InstallServers(m_servers);
        RaftHelper().InstallClients(topology.Clients(), m_servers);
        FailureDetectorBankHelper bank;
        bank.Add("phi-gaussian");
        bank.Install(m_servers);
        SwimHelper().Install(m_servers);
        NeuralFailureDetectorHelper().Install(m_servers, "neural,alert-rules");
        ClusterDiagnosisHelper().Install(m_servers);
        FaultInjectorHelper().InstallFault(m_servers, "host-crash@5s+20s:node=leader,exact=1");
    }

    /** @return the latest value of a TracedValue, for each of the three servers */
    const std::vector<uint32_t>& Follow(const std::string& pathInNode)
    {
        std::vector<uint32_t>& values = m_values[pathInNode] = {0, 0, 0};
        for (std::size_t node = 0; node < values.size(); ++node)
        {
            Config::ConnectWithoutContext(
                "/NodeList/" + std::to_string(node) + pathInNode,
                Callback<void, uint32_t, uint32_t>(
                    [&values, node](uint32_t, uint32_t value) { values[node] = value; }));
        }
        return values;
    }

    NodeContainer m_servers;
    std::map<std::string, std::vector<uint32_t>> m_values;
};

TEST_F(TraceSources, AllConnectByTheirDocumentedPathAndSignature)
{
    TendermintHelper().Install(BuildTopology({}).Servers());
    CreateObject<Node>()->AddApplication(CreateObject<ProtocolApplication>());
    const std::string page = ReadAll(NC_MODULE_PAGE);
    std::set<std::pair<std::string, std::string>> reached; // classes and their sources
    for (const DocumentedSource& source : DocumentedSources())
    {
        SCOPED_TRACE(source.path + "/" + source.name);
        EXPECT_NE(page.find("``" + source.path + "``"), std::string::npos);
        EXPECT_NE(page.find("``" + source.name + "``"), std::string::npos);
        const Config::MatchContainer objects = Config::LookupMatches(source.path);
        ASSERT_GT(objects.GetN(), 0U);
        EXPECT_TRUE(
            Config::ConnectWithoutContextFailSafe(source.path + "/" + source.name, source.sink));
        TypeId type = objects.Get(0)->GetInstanceTypeId();
        TypeId::TraceSourceInformation information;
        type.LookupTraceSourceByName(source.name, &information);
        EXPECT_EQ(information.callback, source.signature);
        for (; type.HasParent(); type = type.GetParent())
        {
            reached.emplace(type.GetName(), source.name);
        }
    }
    for (uint16_t i = 0; i < TypeId::GetRegisteredN(); ++i)
    {
        const TypeId type = TypeId::GetRegistered(i);
        const bool isOfRealServers = type.GetName().rfind("ns3::Real", 0) == 0; // private classes
        for (std::size_t place = 0; type.GetGroupName() == "NeuralConsensus" && !isOfRealServers &&
                                    place < type.GetTraceSourceN();
             ++place)
        {
            const std::string name = type.GetTraceSource(place).name;
            EXPECT_EQ(reached.count({type.GetName(), name}), 1U) << type.GetName() << "::" << name;
        }
    }
}

TEST_F(TraceSources, AWildcardTellsAFaultOnce)
{
    int starts = 0;
    Config::ConnectWithoutContext("/NodeList/*/$ns3::NodeFaults/InjectorList/*/FaultStart",
                                  Callback<void, const faults::FaultRecord&>(
                                      [&starts](const faults::FaultRecord&) { ++starts; }));
    RunUntil(Seconds(6));
    EXPECT_EQ(starts, 1);
}

TEST_F(TraceSources, ValuesFollowAFailover)
{
    const std::string raft = "/ApplicationList/*/$ns3::RaftApplication/";
    const auto& terms = Follow(raft + "Term");
    const auto& leaders = Follow(raft + "Leader");
    const auto& commits = Follow(raft + "CommitIndex");
    const std::vector suspected{&Follow("/$ns3::NeuralFailureDetector/SuspectedPeers"),
                                &Follow("/$ns3::FailureDetectorBank/SuspectedPeers"),
                                &Follow("/ApplicationList/*/$ns3::SwimApplication/SuspectedPeers")};

    RunUntil(Seconds(4.9));
    const uint32_t first = leaders[0];
    ASSERT_GT(first, 0U);
    const std::size_t survivor = first % 3;
    const uint32_t firstTerm = terms[survivor];
    const uint32_t firstCommit = commits[survivor];
    EXPECT_EQ(leaders, std::vector(3, first));
    EXPECT_GT(firstCommit, 0U);

    RunUntil(Seconds(24));
    EXPECT_EQ(leaders[first - 1], 0U);
    EXPECT_EQ(commits[first - 1], 0U);
    EXPECT_TRUE(leaders[survivor] != 0 && leaders[survivor] != first);
    EXPECT_GT(terms[survivor], firstTerm);
    EXPECT_GT(commits[survivor], firstCommit);
    for (const auto* counts : suspected)
    {
        EXPECT_EQ(counts->at(survivor), 1U);
        EXPECT_EQ(counts->at(first - 1), 0U);
    }

    RunUntil(Seconds(35));
    EXPECT_EQ(leaders, std::vector(3, leaders[survivor]));
    for (const auto* counts : suspected)
    {
        EXPECT_EQ(*counts, std::vector(3, 0U));
    }
}

TEST_F(TraceSources, TxAndRxHaveThePacketsOfTheMessages)
{
    const std::string servers = PathOfApplication("RaftApplication/");
    for (const auto& [ofPackets, ofSizes] :
         {std::pair("Tx", "MessageSent"), std::pair("Rx", "MessageReceived")})
    {
        std::vector<uint32_t>& packets = m_values[ofPackets];
        std::vector<uint32_t>& sizes = m_values[ofSizes];
        Config::ConnectWithoutContext(
            servers + ofPackets,
            Callback<void, Ptr<const Packet>>(
                [&packets](Ptr<const Packet> packet) { packets.push_back(packet->GetSize()); }));
        Config::ConnectWithoutContext(
            servers + ofSizes,
            Callback<void, uint32_t, uint32_t, uint32_t>(
                [&sizes](uint32_t, uint32_t, uint32_t bytes) { sizes.push_back(bytes); }));
    }
    RunUntil(Seconds(3));
    EXPECT_FALSE(m_values["Tx"].empty() || m_values["Rx"].empty());
    EXPECT_EQ(m_values["Tx"], m_values["MessageSent"]);
    EXPECT_EQ(m_values["Rx"], m_values["MessageReceived"]);
}

} // namespace

} // namespace nctest
