#include "model/detector/diagnosis/class-reporter.h"
#include "model/detector/features/panel-columns.h"
#include "model/detector/learning/split-mix.h"

#include <cmath>
#include <gtest/gtest.h>
#include <map>
#include <string>

using namespace ns3::neural;

namespace
{

/** What a network says at a tick, by a letter; each is sure, but h, which says 3 to 1 for health.
 */
Probabilities
Say(char letter)
{
    const std::map<char, Probabilities> words{
        {'H', {0.98F, 0.004F, 0.004F, 0.004F, 0.004F, 0.004F}},
        {'h', {0.75F, 0, 0, 0, 0, 0.25F}},
        {'s', {0.2F, 0, 0, 0, 0, 0.8F}},
        {'S', {0.01F, 0, 0, 0, 0, 0.99F}},
        {'C', {0, 0, 0.99F, 0, 0.01F, 0}},
        {'P', {0, 0, 0.01F, 0, 0.99F, 0}},
        {'p', {0.00001F, 0, 0, 0, 0.99F, 0.01F}},
        {'F', {0.01F, 0.8F, 0, 0, 0, 0.19F}},
        {'f', {0.01F, 0.33F, 0, 0, 0, 0.66F}}};
    return words.at(letter);
}

/** Of a model without rules, whose thresholds are 6 at the default rate of false alarms. */
Calibration
Untuned(const ClassOffsets& offsets = {})
{
    Calibration calibration;
    calibration.namingOffsets = offsets;
    calibration.alarmRates.fill({6 + std::log(0.05), 1});
    return calibration;
}

/** @return the class of each tick: H, F(ailing soon), C, B, P or S */
std::string
Decide(const std::string& said,
       const Calibration& calibration = Untuned(),
       double falseAlarms = 0.25)
{
    ClassReporter reporter(calibration, falseAlarms);
    std::string named;
    for (const char letter : said)
    {
        reporter.Take({0, Say(letter)});
        named += "HFCBPS"[static_cast<std::size_t>(reporter.Decide({}).failureClass)];
    }
    return named;
}

} // namespace

TEST(NeuralDecision, IsATimeline)
{
    struct Case
    {
        std::string what;
        std::string said;
        std::string named;
    };

    const std::vector<Case> cases{
        {"healthy peers are healthy", "HHHHhhHH", "HHHHHHHH"},
        {"one tick is not enough, two are", "HHCHHCCC", "HHHHHHCC"},
        {"weak signs add up", "HHsssssssH", "HHHHHHSSSS"},
        {"signs that come and go do not", "HshshshHsh", "HHHHHHHHHH"},
        {"no flicker while it lasts", "SSSSsshsSSS", "HSSSSSSSSSS"},
        {"over soon after it is over", "SSSSSSSSHHHHH", "HSSSSSSSSSHHH"},
        {"another class takes its place", "CCCCPPPP", "HCCCPPPP"},
    };
    for (const Case& c : cases)
    {
        EXPECT_EQ(Decide(c.said), c.named) << c.what << ": " << c.said;
    }
}

TEST(NeuralDecision, TunedRulesNeedMoreToBeginAReportThanToKeepIt)
{
    Calibration tuned;
    tuned.reportRules.emplace().fill({2, 3, 0, 3});
    (*tuned.reportRules)[1] = {0, 1, -1, 1};
    EXPECT_EQ(Decide("ssssssss", tuned), "HHHHHHHH");
    EXPECT_EQ(Decide("SSsssssH", tuned), "HSSSSSSH");
    EXPECT_EQ(Decide("SSHHHsss", tuned), "HSHHHHSS") << "a relapse";
    EXPECT_EQ(Decide("CCHHHsss", tuned).substr(4), "HHHH") << "no relapse after a silence";
    EXPECT_EQ(Decide("ffffFffS", tuned), "HSSSFFFS");
    EXPECT_EQ(Decide("SSSSSSSS", tuned, 0.003), "HHHHHSSS");
}

TEST(NeuralDecision, APartitionGivesNoEvidenceOfSlowness)
{
    Calibration tuned;
    tuned.reportRules.emplace().fill({2, 3, 0, 3});
    EXPECT_EQ(Decide("pppphhhh", tuned), "HPPPHHHH");
    EXPECT_EQ(Decide("ppppSSSS", tuned), "HPPPHSSS");
}

TEST(NeuralDecision, ATunedWarningWaitsForAResourceThatRunsOut)
{
    Calibration tuned;
    tuned.reportRules.emplace().fill({0, 1, 0, 1});
    ClassReporter reporter(tuned, 0.25);
    reporter.Take({0, Say('F')});
    const auto warns = [&reporter](const std::map<std::size_t, float>& readings) {
        std::vector<float> row(DISK_URGENCY + 1);
        for (const auto& [column, value] : readings)
        {
            row[column] = value;
        }
        ClassReporter::Signs signs;
        signs.isRunningOut = IsRunningOut(row);
        return reporter.Decide(signs).failureClass == FailureClass::PRE_FAILURE;
    };
    EXPECT_TRUE(warns({{DISK_USED, 0.8}, {DISK_URGENCY, 2}}));
    EXPECT_FALSE(warns({{DISK_USED, 0.7}, {DISK_URGENCY, 2}}));
    EXPECT_FALSE(warns({{DISK_USED, 0.8}, {MEMORY_URGENCY, 2}})) << "the disk no longer fills";
}

TEST(NeuralDecision, TheFirstRuleThatAppliesIsTheReason)
{
    using namespace std::chrono_literals;
    ClassReporter reporter(Untuned(), 0.25);
    const auto report = [&](const ClassReporter::Signs& signs) {
        const auto [failureClass, cause, reason] = reporter.Decide(signs);
        return ns3::detection::FailureClassName(failureClass) + " " + FailureCauseName(cause) +
               " " + ReportReasonName(reason);
    };
    reporter.Take({0, Say('H'), FailureCause::LINK});
    EXPECT_EQ(report({900ms}), "healthy none none");
    EXPECT_EQ(report({1s}), "crashed none suspicion");
    ClassReporter::Signs badDisk;
    badDisk.hasDiskAlarm = true;
    EXPECT_EQ(report(badDisk), "slow disk disk-alarm");
    for (const auto cause : {FailureCause::DISK, FailureCause::DISK, FailureCause::LINK})
    {
        reporter.Take({0, Say('S'), cause});
    }
    EXPECT_EQ(report({1s}), "slow disk classifier");
}

TEST(NeuralDecision, WeighsClassesAgainstEachOtherAsTheClassOfASingleTickDoes)
{
    const ClassOffsets rareCounts{0, 1, 0, 0, 0, 0};
    EXPECT_EQ(Decide("HHffffHHH"), "HHHSSSSSH");
    EXPECT_EQ(NameClass(Say('f'), rareCounts), FailureClass::PRE_FAILURE);
    EXPECT_EQ(Decide("HHffffHHH", Untuned(rareCounts)), "HHHFFFFFH");
    EXPECT_EQ(Decide("SSSSffffff", Untuned({0, 4, 0, 0, 0, 0})), "HSSSSSFFFF");
    // What it takes to be named at all is what healthy peers hardly ever reach, whatever the
    // offsets.
    EXPECT_EQ(Decide("HHhhhhHH", Untuned({0, 9, 9, 9, 9, 9})), "HHHHHHHH");
}

TEST(NeuralAlarmCensus, ThresholdsKeepWhatTheyPromise)
{
    // Log-odds of health with noise: what a healthy peer looks like that now and then seems slow.
    const auto tick = [](SplitMix64& random) {
        double noise = -6;
        for (int i = 0; i < 12; ++i)
        {
            noise += static_cast<double>(random.Below(1000000)) / 1e6;
        }
        const auto slow = static_cast<float>(1 / (1 + std::exp(1.0 - 1.5 * noise)));
        return Probabilities{1 - slow, 0, 0, 0, 0, slow};
    };
    constexpr std::size_t SLOW = 5;
    constexpr double TICKS_PER_HOUR = 36000;
    SplitMix64 random(1);
    AlarmCensus census;
    AlarmCensus::Stretch stretch;
    for (int i = 0; i < 5 * TICKS_PER_HOUR; ++i)
    {
        census.Add(stretch, tick(random), 1);
    }
    census.End(stretch, 1);
    const AlarmRates rates = census.Fit(TICKS_PER_HOUR);

    // Rates that five hours could hardly count, on forty hours more.
    for (const double promised : {10.0, 1.0})
    {
        Calibration calibration;
        calibration.alarmRates = rates;
        ClassReporter reporter(calibration, promised * (CLASS_COUNT - 1));
        int alarms = 0;
        FailureClass before = FailureClass::HEALTHY;
        for (int i = 0; i < 40 * TICKS_PER_HOUR; ++i)
        {
            reporter.Take({0, tick(random)});
            const FailureClass now = reporter.Decide({}).failureClass;
            alarms += now != before && now == static_cast<FailureClass>(SLOW) ? 1 : 0;
            before = now;
        }
        EXPECT_GT(alarms, 40 * promised / 3);
        EXPECT_LT(alarms, 40 * promised * 3);
    }
}

TEST(NeuralAlarmCensus, CountsATickForAllThatItStandsFor)
{
    AlarmCensus census;
    AlarmCensus::Stretch stretch;
    for (int i = 0; i < 36000; ++i)
    {
        census.Add(stretch, Say(i % 100 == 0 ? 'S' : 'H'), 4);
    }
    // 360 excursions of one tick stand for 1440 in four hours.
    EXPECT_NEAR(census.Fit(36000)[5].ThresholdFor(360), 4, 0.7);
}

TEST(NeuralAlarmCensus, NamesAPlainFaultInTimeWhateverWasPromised)
{
    const AlarmRate often{5, 0.01}; // evidence of hundreds is nothing unusual
    EXPECT_EQ(often.ThresholdFor(0.05), 20);
}

TEST(NeuralAlarmCensus, PromisesNoMoreThanItHasSeen)
{
    AlarmCensus census;
    AlarmCensus::Stretch stretch;
    for (int i = 0; i < 36000; ++i)
    {
        census.Add(stretch, Say('H'), 1);
    }
    const AlarmRate rate = census.Fit(36000)[2];
    EXPECT_EQ(rate.ThresholdFor(3), 0) << "no alarm in an hour bounds the rate by 3";
    EXPECT_GT(rate.ThresholdFor(0.1), 5);
}
