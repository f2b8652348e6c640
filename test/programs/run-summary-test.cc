// How a run is judged, from records written by hand: times are seconds, (observer, target) pairs.
#include "programs/scenario/figures/run-summary.h"

#include <functional>
#include <gtest/gtest.h>
#include <string>
#include <vector>

namespace ns3
{

namespace
{

using faults::FaultKind;

constexpr int SERVERS = 4;

ns3::Nanos
At(double seconds)
{
    return ns3::Nanos(static_cast<int64_t>(seconds * 1e9));
}

/** A run of 100 s in which each of four servers watches the others, with detectors a and b. */
class RunSummaryTest : public testing::Test
{
  protected:
    void Suspect(const std::string& detector, ObserverPair pair, double from, double to)
    {
        auto& mind = m_record.minds[detector][pair];
        mind.push_back({At(from), true});
        mind.push_back({At(to), false});
    }

    void Break(FaultKind kind,
               double from,
               double to,
               uint32_t node,
               std::vector<faults::Cut> links)
    {
        const std::string target = node == 0 ? faults::FormatCuts(links) : std::to_string(node);
        m_log.faults.push_back({{At(from), At(to)}, kind, target, "", node, links});
        if (kind == FaultKind::HOST_CRASH)
        {
            m_log.downs.push_back({{At(from), At(to)}, node, true, {}});
        }
        else if (kind == FaultKind::PARTITION)
        {
            for (const faults::Cut& link : links)
            {
                m_log.cuts.push_back({{At(from), At(to)}, link});
            }
        }
    }

    /** @return the summary; qos stays for it */
    RunSummary Summarise(std::vector<std::string> classifiers = {})
    {
        std::vector<ObserverPair> pairs;
        for (uint32_t observer = 1; observer <= SERVERS; ++observer)
        {
            for (uint32_t target = 1; target <= SERVERS; ++target)
            {
                if (target != observer)
                {
                    pairs.emplace_back(observer, target);
                }
            }
        }
        m_qos = std::make_unique<RunQos>(m_record,
                                         m_log,
                                         pairs,
                                         std::vector<std::string>{"a", "b"},
                                         RunSpan{Seconds(0), Seconds(100), MilliSeconds(100)});
        return {m_record, m_log, *m_qos, std::move(classifiers), SERVERS};
    }

    Time Leaderless(std::vector<RaftOperationOutcome> operations = {})
    {
        RunSummary summary = Summarise();
        RunSetting setting;
        setting.operations = std::move(operations);
        summary.SetSetting(setting);
        return summary.GetOutages().leaderless;
    }

    /** A server leads from one time to another, as far as it knows. */
    void Lead(uint32_t server, double from, double to)
    {
        m_record.standings.push_back({Seconds(from), server, {"leader", 1, true}, true});
        m_record.standings.push_back({Seconds(to), server, {"follower", 2, false}, true});
    }

    RunRecord m_record;
    faults::FaultLog m_log;
    std::unique_ptr<RunQos> m_qos;
};

const faults::Cut ONE_TO_TWO{1, 2};

} // namespace

TEST_F(RunSummaryTest, ACrashConcernsThoseWhoWatchTheServer)
{
    Break(FaultKind::HOST_CRASH, 10, 20, 2, {});
    Suspect("a", {1, 2}, 10.5, 20.1);
    Suspect("a", {3, 2}, 11, 20.05);
    Suspect("a", {2, 4}, 10.6, 11); // is down itself
    const RunSummary summary = Summarise();
    const FaultOutcome& crash = summary.GetFaults().at(0);
    EXPECT_EQ(crash.pairs, (std::vector<ObserverPair>{{1, 2}, {3, 2}, {4, 2}}));
    EXPECT_EQ(crash.expectedClass, "crashed");
    EXPECT_EQ(crash.suspected.at("a").noticed, 2U);
    EXPECT_EQ(crash.suspected.at("a").first, MilliSeconds(500));
    EXPECT_EQ(crash.suspected.at("a").median, MilliSeconds(500));
    EXPECT_EQ(crash.suspected.at("b").noticed, 0U);
    EXPECT_EQ(crash.trusted.at("a").observers, 2U);
    EXPECT_EQ(crash.trusted.at("a").first, MilliSeconds(50));
    EXPECT_EQ(summary.GetDetectors().at("a").mistakes, 0U);
}

TEST_F(RunSummaryTest, ASlowLinkConcernsItsTwoEndsAndNobodyElse)
{
    Break(FaultKind::SLOW_LINK, 10, 20, 0, {ONE_TO_TWO});
    Suspect("a", {2, 1}, 12, 13);
    Suspect("a", {3, 1}, 11, 13); // has nothing to do with it
    const RunSummary summary = Summarise();
    const FaultOutcome& slow = summary.GetFaults().at(0);
    EXPECT_EQ(slow.pairs, (std::vector<ObserverPair>{{1, 2}, {2, 1}}));
    EXPECT_EQ(slow.suspected.at("a").noticed, 1U);
    EXPECT_EQ(slow.suspected.at("a").first, Seconds(2));
}

TEST_F(RunSummaryTest, EachOfTwoOverlappingPartitionsHasAllOfItsCuts)
{
    Break(FaultKind::PARTITION, 10, 30, 0, {{1, 2}, {2, 1}});
    Break(FaultKind::PARTITION, 20, 40, 2, {{1, 2}, {2, 1}, {2, 3}, {2, 4}, {3, 2}, {4, 2}});
    Suspect("a", {1, 2}, 10.4, 40.2);
    Suspect("a", {3, 2}, 20.4, 40.2);
    const RunSummary summary = Summarise();
    EXPECT_EQ(summary.GetFaults().at(0).pairs, (std::vector<ObserverPair>{{1, 2}, {2, 1}}));
    const FaultOutcome& second = summary.GetFaults().at(1);
    EXPECT_EQ(second.pairs,
              (std::vector<ObserverPair>{{1, 2}, {2, 1}, {2, 3}, {2, 4}, {3, 2}, {4, 2}}));
    EXPECT_EQ(second.suspected.at("a").observers, 5U) << "1 suspects 2 already";
    EXPECT_EQ(second.suspected.at("a").noticed, 1U);
    EXPECT_EQ(second.suspected.at("a").first, MilliSeconds(400));
}

TEST_F(RunSummaryTest, SuspicionOfALivePeerWithinReachIsAMistakeAndExposureTheTimeInWhichItWouldBe)
{
    Break(FaultKind::HOST_CRASH, 50, 90, 4, {});
    Suspect("a", {1, 2}, 10, 12);
    Suspect("a", {1, 2}, 20, 21);
    Suspect("a", {1, 4}, 60, 90.05); // right, and ends within the grace
    const RunSummary summary = Summarise();
    const DetectorOutcome& a = summary.GetDetectors().at("a");
    EXPECT_EQ(a.mistakes, 2U);
    EXPECT_NEAR(a.wrongHours * 3600, 3, 1e-6);
    // Six pairs all the time; six that have to do with server 4 but for 40.1 s.
    EXPECT_NEAR(a.pairHours * 3600, 6 * 100 + 6 * 59.9, 1e-6);
    EXPECT_EQ(summary.GetDetectors().at("b").mistakes, 0U);
}

TEST_F(RunSummaryTest, AClassIsNamedByWhoeverSaysTheRightOneDuringTheFault)
{
    Break(FaultKind::HOST_CRASH, 10, 20, 2, {});
    const auto says = [this](double at, ObserverPair pair, const char* by, const char* what) {
        m_record.classes.push_back(
            {NanoSeconds(At(at).count()), pair, by, detection::ParseFailureClass(what)});
    };
    says(9, {1, 2}, "a", "crashed"); // too early
    says(11, {1, 2}, "a", "slow");
    says(12, {1, 2}, "a", "crashed");
    says(12, {3, 4}, "a", "crashed"); // another server
    says(13, {3, 2}, "b", "crashed");
    const RunSummary summary = Summarise({"a", "b"});
    const FaultOutcome& crash = summary.GetFaults().at(0);
    EXPECT_EQ(crash.named.at("a").noticed, 1U);
    EXPECT_EQ(crash.named.at("a").first, Seconds(2));
    EXPECT_EQ(crash.named.at("a").observers, 3U);
    EXPECT_EQ(crash.named.at("b").first, Seconds(3));
}

TEST_F(RunSummaryTest, TotalsCountDetectedOutagesAndTheClassThatWasReportedLongest)
{
    Break(FaultKind::HOST_CRASH, 10, 20, 2, {});
    Break(FaultKind::HOST_CRASH, 30, 40, 3, {});
    Break(FaultKind::SLOW_CPU, 50, 60, 4, {});
    Suspect("a", {1, 2}, 11, 20);
    for (const auto& [at, target, what] : {std::tuple(11, 2U, "slow"),
                                           {12, 2U, "crashed"},
                                           {20, 2U, "healthy"},
                                           {31, 3U, "crashed"},
                                           {32, 3U, "partitioned"},
                                           {40, 3U, "healthy"}})
    {
        for (const uint32_t observer : {1, 4})
        {
            m_record.classes.push_back(
                {Seconds(at), {observer, target}, "a", detection::ParseFailureClass(what)});
        }
    }
    // One of three observers is too few.
    m_record.classes.push_back({Seconds(51), {1, 4}, "a", detection::FailureClass::SLOW});
    const RunSummary summary = Summarise({"a"});
    std::vector<std::string> reported;
    for (const FaultOutcome& fault : summary.GetFaults())
    {
        reported.push_back(fault.reported.at("a"));
    }
    EXPECT_EQ(reported, (std::vector<std::string>{"crashed", "partitioned", "healthy"}));
    const DetectorOutcome& a = summary.GetDetectors().at("a");
    EXPECT_EQ(std::tuple(a.detected, a.outages, a.classesRight, a.classifiable),
              std::tuple(1U, 2U, 1U, 3U));
    EXPECT_EQ(a.medianDetection, Seconds(1));
    EXPECT_EQ(summary.GetDetectors().at("b").detected, 0U);
}

TEST_F(RunSummaryTest, AResourceThatRunsOutIsPreFailureBeforeItsCrashAndOtherwiseSlow)
{
    Break(FaultKind::DEGRADE, 10, 40, 2, {});
    m_log.faults.back().detail = "resource=heap,ended=crash";
    Break(FaultKind::DEGRADE, 50, 80, 3, {});
    for (const uint32_t observer : {1, 4})
    {
        m_record.classes.insert(
            m_record.classes.end(),
            {{Seconds(15), {observer, 2}, "a", detection::FailureClass::SLOW},
             {Seconds(37), {observer, 2}, "a", detection::FailureClass::PRE_FAILURE},
             {Seconds(55), {observer, 3}, "a", detection::FailureClass::SLOW}});
    }
    EXPECT_EQ(Summarise({"a"}).GetDetectors().at("a").classesRight, 2U);
}

TEST_F(RunSummaryTest, DetectionTimesOfAPairCountFromWhenItsTargetFellSilent)
{
    Break(FaultKind::PARTITION, 10, 20, 0, {ONE_TO_TWO}); // 2 no longer hears 1, but 1 hears 2
    Suspect("a", {2, 1}, 10.4, 20.1);
    Suspect("a", {1, 2}, 10.9, 20.1);
    Summarise();
    EXPECT_EQ(m_qos->Of("a", {2, 1}).detectionTimes.at(0), At(0.4));
    EXPECT_EQ(m_qos->Of("a", {1, 2}).detectionTimes.at(0), At(0.9));
    EXPECT_EQ(m_qos->Of("a", {2, 1}).mistakes.size(), 0U);
    EXPECT_EQ(m_qos->Of("a", {1, 2}).mistakes.size(), 0U) << "they cannot talk with each other";
}

// Four servers, of which 1 leads from 10 to 90 s: 20 s without a leader if nothing is broken.
TEST_F(RunSummaryTest, ALeaderIsWhoCouldHaveAnEntryAgreedOn)
{
    using faults::Cut;
    const faults::Span span{At(30), At(50)};
    const auto cut = [&](const std::vector<Cut>& links) {
        for (const Cut& link : links)
        {
            m_log.cuts.push_back({span, link});
        }
    };

    struct Case
    {
        const char* broken;
        std::function<void()> happens;
        double leaderless;
    };

    const std::vector<Case> cases{
        {"nothing", [] {}, 20},
        {"the leader is paused", [&] { m_log.pauses.push_back({span, 1}); }, 40},
        {"a follower is paused", [&] { m_log.pauses.push_back({span, 2}); }, 20},
        {"two followers are down",
         [&] { m_log.downs = {{span, 2, true, {}}, {span, 3, true, {}}}; },
         40},
        {"it reaches one of three", [&] { cut({{1, 2}, {1, 3}}); }, 40},
        {"one of three reaches it", [&] { cut({{2, 1}, {3, 1}}); }, 40},
        {"it has lost one of three", [&] { cut({{1, 2}, {2, 1}}); }, 20},
        {"the others are cut from each other", [&] { cut({{2, 3}, {3, 2}, {2, 4}, {4, 2}}); }, 20},
        {"another one leads while it sleeps",
         [&] {
             m_log.pauses.push_back({span, 1});
             Lead(2, 32, 60);
         },
         22},
    };
    for (const Case& each : cases)
    {
        m_record = {};
        m_log = {};
        Lead(1, 10, 90);
        each.happens();
        EXPECT_EQ(Leaderless(), Seconds(each.leaderless)) << each.broken;
    }
}

TEST_F(RunSummaryTest, APartitionThatTheNetworkHasMadeIsAnOutageWithADetectionTime)
{
    Break(FaultKind::PARTITION, 10, 20, 0, {ONE_TO_TWO});
    m_log.faults.back().ofNetwork = true;
    Suspect("a", {2, 1}, 10.5, 20);
    const RunSummary summary = Summarise();
    EXPECT_TRUE(summary.GetFaults().empty());
    EXPECT_EQ(summary.GetDetectors().at("a").outages, 1U);
    EXPECT_EQ(summary.GetDetectors().at("a").medianDetection, MilliSeconds(500));
}

TEST_F(RunSummaryTest, ALeaderNeedsAMajorityOfThoseWhoVoteAtTheTime)
{
    Lead(1, 0, 100);
    m_log.downs = {{{At(20), {}}, 3, true, {}}, {{At(20), {}}, 4, true, {}}};
    RaftOperationOutcome removal;
    removal.operation = {RaftOperation::Kind::REMOVE, Seconds(10), 4};
    EXPECT_EQ(Leaderless({removal}), Seconds(80)) << "it was not done";
    removal.done = Seconds(25);
    EXPECT_EQ(Leaderless({removal}), Seconds(5)) << "two of three are up";
}

} // namespace ns3
