// SPDX-License-Identifier: MIT
#include "model/detector/diagnosis/class-reporter.h"
#include "model/detector/features/panel-columns.h"
#include "model/detector/learning/calibrate.h"
#include "model/detector/learning/report-fit.h"
#include "model/detector/learning/window-dataset.h"

#include <chrono>
#include <gtest/gtest.h>
#include <string>

using namespace ns3::neural;

namespace
{

/** @param tenths for each tick, the probability of a partition; the rest is that of health */
void
AppendTicks(PairHistory& history, FailureClass label, const std::string& tenths)
{
    for (const char digit : tenths)
    {
        const float cut = static_cast<float>(digit - '0') / 10;
        history.push_back({{1 - cut, 0, 0, 0, cut, 0}, label});
    }
}

Calibration
RulesBeforeFit()
{
    Calibration calibration;
    calibration.reportRules.fill({1, 3, 0, 2});
    return calibration;
}

/** @return the rules for a network whose healthy stalls and partitions look like this */
Calibration
RulesFittedTo(const std::string& stall, const std::string& partition)
{
    const std::string calm(100, '0');
    PairHistory history;
    AppendTicks(history, FailureClass::HEALTHY, calm + stall + calm);
    AppendTicks(history, FailureClass::PARTITIONED, partition);
    return FitReports(RulesBeforeFit(), {history}, std::chrono::milliseconds(100));
}

bool
EndsInReport(const Calibration& calibration, const std::string& tenths)
{
    PairHistory history;
    AppendTicks(history, FailureClass::HEALTHY, tenths);
    ClassReporter reporter(calibration, ClassReporter::TUNED_FALSE_ALARMS);
    for (const ScoredTick& tick : history)
    {
        reporter.Take({0, tick.probability});
    }
    return reporter.Decide({}).failureClass == FailureClass::PARTITIONED;
}

} // namespace

TEST(ReportFit, FindsPartitionsThatTheClassifierIsUnsureOf)
{
    const std::string unsure(40, '5');
    EXPECT_FALSE(EndsInReport(RulesBeforeFit(), unsure));
    EXPECT_TRUE(EndsInReport(RulesFittedTo("", unsure), unsure));
}

TEST(ReportFit, WaitsOutTheStallsOfAHealthyNetwork)
{
    const std::string sure(40, '9');
    const Calibration fitted = RulesFittedTo("999", sure);
    EXPECT_TRUE(EndsInReport(RulesBeforeFit(), "999"));
    EXPECT_FALSE(EndsInReport(fitted, "999"));
    EXPECT_TRUE(EndsInReport(fitted, sure));
}

TEST(ReportFit, TheHigherThePriceOfWrongReportsTheLongerANewModelWaits)
{
    const std::string calm(100, '0');
    const std::string stall(3, '9');
    const std::string partition(40, '9');
    PairHistory history;
    AppendTicks(history, FailureClass::HEALTHY, calm + stall + calm);
    for (int i = 0; i < 10; ++i)
    {
        AppendTicks(history, FailureClass::PARTITIONED, partition);
        AppendTicks(history, FailureClass::HEALTHY, calm);
    }
    const auto fittedAt = [&history](double price) {
        return FitNewReports({}, {history}, std::chrono::milliseconds(100), price);
    };
    EXPECT_TRUE(EndsInReport(fittedAt(0), "9"));
    EXPECT_FALSE(EndsInReport(fittedAt(0.02), stall));
    EXPECT_TRUE(EndsInReport(fittedAt(0.02), partition));
}

TEST(ReportFit, KnowsWhenAResourceRunsOutAlsoForAModelWithFewerFeatures)
{
    // The scores are the same while the peer is slow and just before its crash. Only its memory
    // tells them apart, and only with that is a warning worth its price.
    CorpusRun run;
    run.profile = Profile::VITALS;
    run.subtypes = {"heap"};
    std::vector<Scores> scores;
    for (const auto& [label, ticks] : {std::pair(FailureClass::HEALTHY, 100),
                                       {FailureClass::SLOW, 200},
                                       {FailureClass::PRE_FAILURE, 50}})
    {
        std::vector<float> features(VITALS_FEATURES);
        features[MEMORY_USED] = features[MEMORY_URGENCY] =
            label == FailureClass::PRE_FAILURE ? 2 : 0;
        for (int tick = 0; tick < ticks; ++tick)
        {
            CorpusRow row;
            row.time = std::chrono::milliseconds(100) * run.rows.size();
            row.label = label;
            row.weight = 1;
            run.rows.push_back(row);
            run.features.insert(run.features.end(), features.begin(), features.end());
            scores.push_back(label == FailureClass::HEALTHY ? Scores{0, {1}}
                                                            : Scores{0, {0, 0.3F, 0, 0, 0, 0.7F}});
        }
    }
    for (const std::size_t count : {VITALS_FEATURES, std::size_t{RECENT_RESTART + 1}})
    {
        DatasetOptions options;
        options.profile = Profile::VITALS;
        options.window = 1;
        options.features = FeatureNames(Profile::VITALS);
        options.features.resize(count);
        WindowDataset dataset(options);
        dataset.AddRun(run);
        const ReportRules rules = CalibrateRules(dataset, scores, {}, 0).reportRules;
        EXPECT_LT(rules[static_cast<std::size_t>(FailureClass::PRE_FAILURE)].begin, 0) << count;
    }
}
