// SPDX-License-Identifier: MIT
#include "report-fit.h"

#include "evaluation.h"
#include "model/detector/diagnosis/class-reporter.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <set>
#include <utility>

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

// For a new classifier.
constexpr double REPORTS_OF_AN_ACCUSATION = 10;
constexpr double LEAST_GAIN_OF_MANY_RUNS = 0.0002;

FailureClass
Merged(FailureClass failureClass)
{
    return failureClass == FailureClass::PRE_FAILURE ? FailureClass::SLOW : failureClass;
}

/** What a ClassReporter makes of the histories. */
struct ReplayedReports
{
    ConfusionMatrix classes;
    ConfusionMatrix merged; //!< with `pre-failure` as `slow`
    double wrongReports{0}; //!< per pair-hour, that begin about a healthy peer
    double accusations{0};  //!< per pair-hour, of an honest peer
    std::array<double, CLASS_COUNT> wrongByClass{}; //!< `wrongReports`, with warnings as `slow`
};

ReplayedReports
ReplayReports(const Calibration& calibration,
              const std::vector<PairHistory>& histories,
              std::chrono::nanoseconds tick)
{
    ReplayedReports replay;
    for (const PairHistory& history : histories)
    {
        ClassReporter reporter(calibration, ClassReporter::TUNED_FALSE_ALARMS);
        ClassReporter::Signs signs;
        std::chrono::nanoseconds healthyFor{};
        FailureClass last = FailureClass::HEALTHY;
        for (const ScoredTick& now : history)
        {
            reporter.Take({0, now.probability});
            signs.isRunningOut = now.isRunningOut;
            const FailureClass report = reporter.Decide(signs).failureClass;
            healthyFor = now.label == FailureClass::HEALTHY ? healthyFor + tick : 0 * tick;
            if (now.weight > 0)
            {
                replay.classes.Add(now.label, report, now.weight);
                replay.merged.Add(Merged(now.label), Merged(report), now.weight);
            }
            if (report != last && last == FailureClass::HEALTHY && healthyFor > SETTLING)
            {
                replay.wrongReports += now.weight;
                replay.wrongByClass.at(static_cast<std::size_t>(Merged(report))) += now.weight;
            }
            if (report != last && report == FailureClass::BYZANTINE && now.isHonest)
            {
                replay.accusations += now.weight;
            }
            last = report;
        }
    }
    const double hours = replay.merged.Total() * tick / std::chrono::hours(1);
    replay.wrongReports /= hours;
    replay.accusations /= hours;
    std::ranges::for_each(replay.wrongByClass, [hours](double& count) { count /= hours; });
    return replay;
}

double
ScoreOf(const Calibration& calibration,
        const std::vector<PairHistory>& histories,
        std::chrono::nanoseconds tick)
{
    const ReplayedReports replay = ReplayReports(calibration, histories, tick);
    return replay.merged.FiveClassF1() -
           PRICE_OF_DOUBLING * std::log2(FEW_WRONG_REPORTS + replay.wrongReports);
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
    ReportRule& rule = calibration.reportRules[failureClass];
    rule.begin += step;
    rule.end += step;
}

void
ScaleThreshold(Calibration& calibration, std::size_t failureClass, double step)
{
    calibration.reportRules[failureClass].threshold *= std::exp2(step / 2);
}

/** One number of a report rule, with its range in nats. A tick has at most 4. */
struct RuleNumber
{
    double ReportRule::* member;
    double least;
    double most;

    /** Shifts a level, and scales an amount of evidence. */
    void operator()(Calibration& calibration, std::size_t failureClass, double step) const
    {
        double& value = calibration.reportRules[failureClass].*member;
        value = std::clamp(least > 0 ? value * std::exp2(step) : value + step, least, most);
    }
};

void
ShiftOffset(Calibration& calibration, std::size_t failureClass, double step)
{
    calibration.namingOffsets[failureClass] += static_cast<float>(step);
}

} // namespace

Calibration
FitNewReports(Calibration calibration,
              const std::vector<PairHistory>& histories,
              std::chrono::nanoseconds tick,
              double price)
{
    const auto scoreOf = [&](const Calibration& trial) {
        const ReplayedReports replay = ReplayReports(trial, histories, tick);
        const double errors = replay.wrongReports + REPORTS_OF_AN_ACCUSATION * replay.accusations;
        return replay.classes.MacroF1() - price * std::log2(FEW_WRONG_REPORTS + errors);
    };
    double best = scoreOf(calibration);
    const auto climb = [&](const auto& change, double step) {
        for (std::size_t failureClass = 1; failureClass < CLASS_COUNT; ++failureClass)
        {
            for (Calibration trial = calibration;; calibration = trial)
            {
                change(trial, failureClass, step);
                const double score = scoreOf(trial);
                if (score <= best + LEAST_GAIN_OF_MANY_RUNS)
                {
                    break;
                }
                best = score;
            }
        }
    };
    for (const double step : {1.0, -1.0, 0.5, -0.5, 0.5, -0.5})
    {
        climb(RuleNumber{&ReportRule::begin, -3, 3}, step);
        climb(RuleNumber{&ReportRule::end, -3, 3}, step);
        climb(RuleNumber{&ReportRule::threshold, 1, 16}, step);
        climb(RuleNumber{&ReportRule::memory, 1, 4}, step); // so that a report ends with its fault
        climb(ShiftOffset, step);
    }
    return calibration;
}

Calibration
QuietenReports(Calibration calibration,
               const std::vector<PairHistory>& histories,
               std::chrono::nanoseconds tick)
{
    for (bool isRaised = true; std::exchange(isRaised, false);)
    {
        const auto wrong = ReplayReports(calibration, histories, tick).wrongByClass;
        for (std::size_t i = 1; i < CLASS_COUNT; ++i)
        {
            double& threshold = calibration.reportRules[i].threshold;
            if (wrong[i] > ClassReporter::TUNED_FALSE_ALARMS &&
                threshold < HIGHEST_REPORT_THRESHOLD)
            {
                threshold = std::min(threshold + 1, HIGHEST_REPORT_THRESHOLD);
                isRaised = true;
            }
        }
    }
    return calibration;
}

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
