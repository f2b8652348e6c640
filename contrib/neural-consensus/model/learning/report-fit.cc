// SPDX-License-Identifier: MIT
#include "report-fit.h"

#include "evaluation.h"
#include "model/diagnosis/class-reporter.h"

#include <cmath>
#include <cstddef>
#include <set>

namespace ns3::neural
{

namespace
{

constexpr int ROUNDS = 2;
constexpr double LEAST_GAIN = 0.001;        //!< of F1; a smaller one is taken for chance
constexpr double PRICE_OF_DOUBLING = 0.012; //!< F1 that twice as many wrong reports have to buy
constexpr double FEW_WRONG_REPORTS = 2.5;   //!< per pair-hour; fewer hardly lower the penalty
constexpr double FAVOUR_OF_RARE = 0.75; //!< at 1, all classes would be equally likely beforehand
constexpr std::chrono::seconds SETTLING{5}; //!< after a fault, in which no report is wrong

FailureClass
Merged(FailureClass failureClass)
{
    return failureClass == FailureClass::PRE_FAILURE ? FailureClass::SLOW : failureClass;
}

double
ScoreOf(const Calibration& calibration,
        const std::vector<PairHistory>& histories,
        std::chrono::nanoseconds tick)
{
    ConfusionMatrix confusion;
    double wrongReports = 0;
    for (const PairHistory& history : histories)
    {
        ClassReporter reporter(calibration, ClassReporter::TUNED_FALSE_ALARMS);
        std::chrono::nanoseconds healthyFor{};
        bool wasReported = false;
        for (const ScoredTick& now : history)
        {
            reporter.Take({0, now.probability});
            const FailureClass report = Merged(reporter.Decide({}).failureClass);
            const bool isReported = report != FailureClass::HEALTHY;
            healthyFor = now.label == FailureClass::HEALTHY ? healthyFor + tick : 0 * tick;
            if (now.weight > 0)
            {
                confusion.Add(Merged(now.label), report, now.weight);
            }
            if (isReported && !wasReported && healthyFor > SETTLING)
            {
                wrongReports += now.weight;
            }
            wasReported = isReported;
        }
    }
    const double hours = confusion.Total() * tick / std::chrono::hours(1);
    return confusion.FiveClassF1() -
           PRICE_OF_DOUBLING * std::log2(FEW_WRONG_REPORTS + wrongReports / hours);
}

std::set<std::size_t>
FaultClassesIn(const std::vector<PairHistory>& histories)
{
    std::set<std::size_t> classes;
    for (const PairHistory& history : histories)
    {
        for (const ScoredTick& now : history)
        {
            if (now.weight > 0 && now.label != FailureClass::HEALTHY)
            {
                classes.insert(static_cast<std::size_t>(Merged(now.label)));
            }
        }
    }
    return classes;
}

void
ShiftLevels(Calibration& calibration, std::size_t failureClass, double step)
{
    ReportRule& rule = calibration.reportRules.value()[failureClass];
    rule.begin += step;
    rule.end += step;
}

void
ScaleThreshold(Calibration& calibration, std::size_t failureClass, double step)
{
    calibration.reportRules.value()[failureClass].threshold *= std::exp2(step / 2);
}

} // namespace

Calibration
FitReports(Calibration calibration,
           const std::vector<PairHistory>& histories,
           std::chrono::nanoseconds tick)
{
    for (std::size_t i = 1; i < CLASS_COUNT; ++i)
    {
        const ClassShares& shares = calibration.classShares;
        const double rarity = shares[static_cast<std::size_t>(FailureClass::SLOW)] / shares[i];
        if (std::isnormal(rarity))
        {
            calibration.namingOffsets[i] = static_cast<float>(FAVOUR_OF_RARE * std::log(rarity));
        }
    }
    double best = ScoreOf(calibration, histories, tick);
    const auto search = [&](auto change, std::size_t failureClass) {
        const Calibration start = calibration;
        for (const double step : {-0.5, 0.5, -1.5, 1.5, -3.0, 3.0})
        {
            Calibration trial = start;
            change(trial, failureClass, step);
            if (const double score = ScoreOf(trial, histories, tick); score > best + LEAST_GAIN)
            {
                best = score;
                calibration = trial;
            }
        }
    };
    const std::set<std::size_t> classes = FaultClassesIn(histories);
    for (int round = 0; round < ROUNDS; ++round)
    {
        for (const auto change : {ShiftLevels, ScaleThreshold})
        {
            for (const std::size_t failureClass : classes)
            {
                search(change, failureClass);
            }
        }
    }
    return calibration;
}

} // namespace ns3::neural
