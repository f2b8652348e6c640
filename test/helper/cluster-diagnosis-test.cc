// SPDX-License-Identifier: MIT
// A program's own diagnosis, without a folder of results.
#include "adopted-fixture.h"

#include "ns3/cluster-diagnosis-helper.h"
#include "ns3/config.h"

namespace nctest
{

namespace
{

class ProgramsDiagnosis : public AdoptedTest
{
  protected:
    void SetUp() override
    {
        AdoptedTest::SetUp();
        TopologyOptions options;
        options.servers = 3;
        m_hosts = BuildTopology(options).Servers();
    }

    void InstallDetectors() const
    {
        FailureDetectorBankHelper bank;
        bank.Add("fixed-timeout:timeout=3s");
        bank.Install(m_hosts);
        NeuralFailureDetectorHelper().Install(m_hosts);
    }

    std::string Refusal(const NodeContainer& servers, const std::string& detector = "") const
    {
        try
        {
            ClusterDiagnosisHelper().Install(servers, detector);
            return "";
        }
        catch (const std::invalid_argument& error)
        {
            return error.what();
        }
    }

    NodeContainer m_hosts;
};

std::string
WordsOf(const std::vector<neural::Incident>& incidents)
{
    std::string words;
    for (const neural::Incident& incident : incidents)
    {
        words += neural::Describe(incident) + ". ";
    }
    return words;
}

TEST_F(ProgramsDiagnosis, TheTraceSourceTellsEachIncidentOnceWhoeverHasMadeADiagnosis)
{
    for (const bool hasOwn : {false, true})
    {
        NeuralFailureDetectorHelper().Install(m_hosts);
        FaultInjectorHelper().InstallFault(m_hosts, "host-crash@5s:node=2");
        ConsensusResultsHelper("").Enable("quiet").Install(ConsensusTopology::Adopt(m_hosts));
        if (hasOwn)
        {
            ClusterDiagnosisHelper().Install(m_hosts);
        }
        std::vector<neural::Incident> told;
        EXPECT_TRUE(Config::ConnectWithoutContextFailSafe(
            "/NodeList/*/$ns3::ClusterDiagnosis/Incident",
            Callback<void, const IncidentEvent&>(
                [&told](const IncidentEvent& event) { told.push_back(event.incident); })));
        RunUntil(Seconds(10));
        EXPECT_EQ(WordsOf(told), "2 crashed. ");
        TearDown();
        SetUp();
    }
}

TEST_F(ProgramsDiagnosis, HasTheOpenIncidentsOfEachDetector)
{
    RaftHelper().InstallServers(m_hosts);
    InstallDetectors();
    const Ptr<ClusterDiagnosis> diagnosis = ClusterDiagnosisHelper().Install(m_hosts);
    FaultInjectorHelper().InstallFault(m_hosts, "pause@10s+6s:node=2,exact=1");

    RunUntil(Seconds(10));
    EXPECT_EQ(WordsOf(diagnosis->GetOpenIncidents()), "");
    RunUntil(Seconds(12.5));
    EXPECT_EQ(WordsOf(diagnosis->GetOpenIncidents()), "2 crashed. ");
    EXPECT_EQ(WordsOf(diagnosis->GetOpenIncidents("fixed-timeout")), "");
    RunUntil(Seconds(14));
    EXPECT_EQ(WordsOf(diagnosis->GetOpenIncidents("fixed-timeout")), "2 crashed. ");
    RunUntil(Seconds(17));
    EXPECT_EQ(WordsOf(diagnosis->GetOpenIncidents("fixed-timeout")), "");
    EXPECT_THROW(diagnosis->GetOpenIncidents("swim"), std::invalid_argument);
}

TEST_F(ProgramsDiagnosis, TakesSuspicionsFromBeforeItsInstallation)
{
    RaftHelper().InstallServers(m_hosts);
    InstallDetectors();
    FaultInjectorHelper().InstallFault(m_hosts, "host-crash@2s:node=3");
    RunUntil(Seconds(8));
    const Ptr<ClusterDiagnosis> diagnosis = ClusterDiagnosisHelper().Install(m_hosts);
    RunUntil(Seconds(10));
    EXPECT_EQ(WordsOf(diagnosis->GetOpenIncidents("fixed-timeout")), "3 crashed. ");
}

TEST_F(ProgramsDiagnosis, NeedsNoHeartbeatsOnTheFirstServers)
{
    RaftHelper().InstallServers(m_hosts);
    const NodeContainer watched(NodeContainer(m_hosts.Get(1)), NodeContainer(m_hosts.Get(2)));
    HeartbeatMonitorHelper().Install(watched);
    NeuralFailureDetectorHelper().Install(watched);
    const Ptr<ClusterDiagnosis> diagnosis = ClusterDiagnosisHelper().Install(watched);
    FaultInjectorHelper().InstallFault(m_hosts, "host-crash@5s:node=3");
    RunUntil(Seconds(10));
    EXPECT_EQ(WordsOf(diagnosis->GetOpenIncidents()), "3 crashed. ");
}

TEST_F(ProgramsDiagnosis, CoversAllServersByTheDetectorOfOne)
{
    RaftHelper().InstallServers(m_hosts);
    NeuralFailureDetectorHelper().Install(m_hosts.Get(1));
    const Ptr<ClusterDiagnosis> diagnosis = ClusterDiagnosisHelper().Install(m_hosts.Get(1));
    FaultInjectorHelper().InstallFault(m_hosts, "host-crash@5s:node=3");
    RunUntil(Seconds(10));
    EXPECT_EQ(WordsOf(diagnosis->GetOpenIncidents()), "3 crashed. ");
}

TEST_F(ProgramsDiagnosis, EndsWithTheApplications)
{
    ApplicationContainer monitors = HeartbeatMonitorHelper().Install(m_hosts);
    monitors.Start(Seconds(5));
    monitors.Stop(Seconds(10));
    InstallDetectors();
    int events = 0;
    ClusterDiagnosisHelper().Install(m_hosts)->TraceConnectWithoutContext(
        "Incident",
        Callback<void, const IncidentEvent&>([&events](const IncidentEvent&) { ++events; }));
    RunUntil(Seconds(30));
    EXPECT_EQ(events, 0);
}

TEST_F(ProgramsDiagnosis, NamesWhatIsMissing)
{
    const auto says = [](const std::string& refusal, const char* part) {
        return refusal.find(part) != std::string::npos;
    };
    EXPECT_PRED2(says, Refusal(m_hosts), "sends no heartbeats");
    HeartbeatMonitorHelper().Install(m_hosts);
    EXPECT_PRED2(says, Refusal(m_hosts), "no server has a detector");
    InstallDetectors();
    EXPECT_PRED2(says, Refusal(m_hosts, "lstm"), "no server has the detector 'lstm'");
    EXPECT_EQ(Refusal(m_hosts, "neural"), "");
    EXPECT_PRED2(says, Refusal(m_hosts), "a diagnosis already");
}

} // namespace

} // namespace nctest
