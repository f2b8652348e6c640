#include "support/fake-model.h"
#include "support/star-fixture.h"

#include "ns3/fault-injector-helper.h"
#include "ns3/heartbeat-monitor-helper.h"
#include "ns3/heartbeat-monitor.h"
#include "ns3/neural-failure-detector-helper.h"

#include <map>
#include <memory>
#include <optional>
#include <stdexcept>
#include <utility>
#include <vector>

namespace ns3
{

/** Four servers on a star, each with monitor, observer and detector; judged from the fifth tick on.
 */
class NeuralDetectorHelperTest : public StarFixture
{
  protected:
    void SetUp() override
    {
        SimulationTest::SetUp();
        BuildStar(4);
        HeartbeatMonitorHelper monitors;
        monitors.SetRingStream(1);
        monitors.Install(m_topology.Servers()).Start(Time(0));
        HeartbeatMonitorHelper::AssignStreams(m_topology.Servers(), 100);
    }

    void Install()
    {
        m_detectors = m_helper.Install(m_topology.Servers(),
                                       std::make_unique<neural::FakeModel>(5, m_record));
        for (Ptr<NeuralFailureDetector> detector : m_detectors)
        {
            detector->TraceConnectWithoutContext(
                "Suspicion",
                MakeCallback(&NeuralDetectorHelperTest::OnSuspicion, this));
        }
    }

    void OnSuspicion(Time time,
                     uint32_t observer,
                     uint32_t target,
                     const std::string&,
                     bool suspected,
                     double)
    {
        m_changes[{observer, target}].emplace_back(time, suspected);
    }

    NeuralFailureDetectorHelper m_helper;
    neural::FakeModel::Record m_record;
    std::vector<Ptr<NeuralFailureDetector>> m_detectors;
    std::map<std::pair<uint32_t, uint32_t>, std::vector<std::pair<Time, bool>>> m_changes;
};

TEST_F(NeuralDetectorHelperTest, ScoresThePeersOfAllNodesTogether)
{
    Install();
    RunUntil(MilliSeconds(1050));
    std::size_t ticks = 0;
    for (const auto& [time, windows] : m_record.batches)
    {
        if ((time - MilliSeconds(2)).GetMicroSeconds() % 100000 == 0)
        {
            EXPECT_EQ(windows, 12U) << "four nodes, three peers each";
            ++ticks;
        }
    }
    EXPECT_EQ(ticks, 6U) << "0.5 s to 1 s";
    EXPECT_TRUE(m_changes.empty());
}

TEST_F(NeuralDetectorHelperTest, EveryNodeNoticesACrashAndTheReturn)
{
    Install();
    At(Seconds(3), [this]() {
        HeartbeatMonitorHelper::MonitorOf(m_topology.Host(2))->Crash();
        m_topology.Host(2)->GetObject<HostNetwork>()->SetDown(true);
    });
    At(Seconds(6), [this]() {
        m_topology.Host(2)->GetObject<HostNetwork>()->SetDown(false);
        HeartbeatMonitorHelper::MonitorOf(m_topology.Host(2))->Restart();
    });
    RunUntil(Seconds(9));
    ASSERT_EQ(m_changes.size(), 3U);
    for (uint32_t observer : {1U, 3U, 4U})
    {
        const auto& changes = m_changes[{observer, 2}];
        ASSERT_EQ(changes.size(), 2U);
        EXPECT_TRUE(changes[0].second);
        EXPECT_GE(changes[0].first, Seconds(3) + MilliSeconds(90));
        EXPECT_LE(changes[0].first, Seconds(3) + MilliSeconds(240)) << "200 ms and a look";
        EXPECT_FALSE(changes[1].second);
        EXPECT_LE(changes[1].first, Seconds(6) + MilliSeconds(120));
        EXPECT_TRUE(m_detectors[observer - 1]->GetVerdict(2).has_value());
    }
}

TEST_F(NeuralDetectorHelperTest, ObserversComeAloneAndOncePerNode)
{
    const std::vector<Ptr<NeuralObserver>> observers =
        m_helper.InstallObservers(m_topology.Servers());
    EXPECT_EQ(m_helper.InstallObservers(m_topology.Servers()), observers);
    RunUntil(Seconds(5));
    for (uint32_t i = 0; i < 4; ++i)
    {
        EXPECT_EQ(observers[i]->GetObserver(), i + 1);
        for (uint32_t peer : observers[i]->GetWatched())
        {
            const std::vector<float>& row = observers[i]->Look(peer);
            EXPECT_NEAR(row[neural::LATENCY_MEAN], 0.002, 1e-4);
            EXPECT_NEAR(row[neural::RESPONSE_TIME], 0.004, 1e-4);
            EXPECT_NEAR(row[neural::MESSAGE_RATE], 1, 0.11);
            EXPECT_EQ(row[neural::RESPONSE_RATE], 1);
            EXPECT_EQ(row[neural::DROP_RATE], 0);
        }
    }
}

TEST_F(NeuralDetectorHelperTest, ObserversSeeWhatTheModelNeedsUnlessToldOtherwise)
{
    using neural::Profile;
    const auto install = [this](std::optional<Profile> told, Profile needed) {
        TearDown();
        SetUp();
        NeuralFailureDetectorHelper helper;
        if (told)
        {
            helper.SetProfile(*told);
        }
        auto model = std::make_unique<neural::FakeModel>(5, m_record);
        model->See(needed);
        const auto detectors = helper.Install(m_topology.Servers(), std::move(model));
        RunUntil(Seconds(1));
        return detectors.front()->GetObserver()->GetProfile();
    };
    EXPECT_EQ(install({}, Profile::CORE), Profile::CORE);
    EXPECT_EQ(install({}, Profile::WITNESS), Profile::WITNESS);
    EXPECT_EQ(install({}, Profile::VITALS), Profile::VITALS);
    EXPECT_EQ(install(Profile::VITALS, Profile::WITNESS), Profile::VITALS);
    EXPECT_THROW(install(Profile::CORE, Profile::WITNESS), std::invalid_argument);
}

TEST_F(NeuralDetectorHelperTest, TheDefaultIsVitalsAndObserversTraceWhatTheySeeInAnyOrder)
{
    // o: observers alone, c: the model of core, n: the default, r: a second of the run
    for (const std::string order : {"n", "on", "no", "cn", "nc", "orn"})
    {
        TearDown();
        SetUp();
        const NodeContainer& servers = m_topology.Servers();
        for (const char call : order)
        {
            switch (call)
            {
            case 'o':
                m_helper.InstallObservers(servers);
                break;
            case 'c':
                m_helper.Install(servers, "models/core.ncm");
                break;
            case 'n':
                m_detectors = m_helper.Install(servers);
                break;
            default:
                RunUntil(Seconds(1));
            }
        }
        std::size_t features = 0;
        m_detectors[0]->GetObserver()->TraceConnectWithoutContext(
            "Observation",
            Callback<void, Time, uint32_t, uint32_t, const std::vector<float>&>(
                [&](Time, uint32_t, uint32_t, const std::vector<float>& row) {
                    features = row.size();
                }));
        // Only the reports of others tell a partition from a crash.
        FaultInjectorHelper().InstallFault(servers, "partition@6s:groups=1.2|3.4");
        RunUntil(Seconds(10));
        EXPECT_EQ(features, 140U) << order;
        EXPECT_EQ(m_detectors[0]->GetObserver()->GetProfile(), neural::Profile::VITALS) << order;
        EXPECT_EQ(m_detectors[0]->OpinionOf(2).failureClass, neural::FailureClass::HEALTHY)
            << order;
        EXPECT_EQ(m_detectors[0]->OpinionOf(3).failureClass, neural::FailureClass::PARTITIONED)
            << order;
    }
}

TEST_F(NeuralDetectorHelperTest, ADetectorWhosePeersHaveNoneStillGetsTheirReports)
{
    const auto alone = m_helper.Install(m_topology.Servers().Get(0)).at(0);
    FaultInjectorHelper().InstallFault(m_topology.Servers(), "partition@6s:cut=1-3");
    RunUntil(Seconds(10));
    EXPECT_EQ(alone->GetObserver()->GetProfile(), neural::Profile::VITALS);
    EXPECT_EQ(alone->OpinionOf(2).failureClass, neural::FailureClass::HEALTHY);
    EXPECT_EQ(alone->OpinionOf(3).failureClass, neural::FailureClass::PARTITIONED);
}

TEST_F(NeuralDetectorHelperTest, TellsWhenTheAnomalyScoreCrossesItsThreshold)
{
    m_record.calibration.anomalyThreshold = 0.3; // the score of FakeModel is the silence in s
    Install();
    std::vector<std::tuple<uint32_t, bool, int>> crossings; // target, above, whole seconds
    m_detectors[0]->TraceConnectWithoutContext(
        "Anomaly",
        Callback<void, const NeuralVerdict&, bool>([&](const NeuralVerdict& verdict, bool isAbove) {
            EXPECT_EQ(verdict.scores.anomaly > 0.3, isAbove);
            crossings.emplace_back(verdict.target, isAbove, verdict.time.GetSeconds());
        }));
    FaultInjectorHelper().InstallFault(m_topology.Servers(), "host-crash@2s+3s:node=3");
    RunUntil(Seconds(8));
    EXPECT_EQ(crossings, (decltype(crossings){{3, true, 2}, {3, false, 5}}));
}

TEST_F(NeuralDetectorHelperTest, RefusesAModelThatIsNotThere)
{
    EXPECT_THROW(m_helper.Install(m_topology.Servers(), "no/such/model.pt"), std::runtime_error);
}

} // namespace ns3
