#include "model/detector/diagnosis/class-reporter.h"
#include "model/detector/features/panel-columns.h"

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
        {'c', {0, 0, 0.66F, 0, 0.34F, 0}},
        {'P', {0, 0, 0.01F, 0, 0.99F, 0}},
        {'p', {0.00001F, 0, 0, 0, 0.99F, 0.01F}},
        {'F', {0.01F, 0.8F, 0, 0, 0, 0.19F}},
        {'f', {0.01F, 0.33F, 0, 0, 0, 0.66F}}};
    return words.at(letter);
}

/** With thresholds of 6, from even odds on. */
Calibration
Plain(const ClassOffsets& offsets = {})
{
    Calibration calibration;
    calibration.namingOffsets = offsets;
    calibration.reportRules.fill({0, 6, 0, 10});
    return calibration;
}

/** @return the class of each tick: H, F(ailing soon), C, B, P or S */
std::string
Decide(const std::string& said, const Calibration& calibration = Plain(), double falseAlarms = 0.25)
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
    tuned.reportRules.fill({2, 3, 0, 3});
    tuned.reportRules[1] = {0, 1, -1, 1};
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
    tuned.reportRules.fill({2, 3, 0, 3});
    EXPECT_EQ(Decide("pppphhhh", tuned), "HPPPHHHH");
    EXPECT_EQ(Decide("ppppSSSS", tuned), "HPPPHSSS");
}

TEST(NeuralDecision, ATunedWarningWaitsForAResourceThatRunsOut)
{
    Calibration tuned;
    tuned.reportRules.fill({0, 1, 0, 1});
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
    ClassReporter reporter(Plain(), 0.25);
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
    const ClassOffsets cutsCount{0, 0, 0, 0, 1, 0};
    EXPECT_EQ(Decide("HHcccc"), "HHHCCC");
    EXPECT_EQ(NameClass(Say('c'), cutsCount), FailureClass::PARTITIONED);
    EXPECT_EQ(Decide("HHcccc", Plain(cutsCount)), "HHHPPP");
    // What it takes to be named at all is what healthy peers hardly ever reach, whatever the
    // offsets.
    EXPECT_EQ(Decide("HHhhhhHH", Plain({0, 9, 9, 9, 9, 9})), "HHHHHHHH");
}
