// SPDX-License-Identifier: MIT
#include "class-reporter.h"

#include "model/detector/features/panel-columns.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ns3::neural
{

namespace
{

constexpr std::size_t NO_FAULT = 0; //!< the class `healthy`
constexpr auto WARNING = static_cast<std::size_t>(FailureClass::PRE_FAILURE);
constexpr auto SLOWNESS = static_cast<std::size_t>(FailureClass::SLOW);

/** No tick says more than this: a network that is sure of itself may be wrong all the same. */
constexpr double MOST_OF_A_TICK = 4;

/** Evidence of one class over another that is already reported. */
constexpr double LEAD_TO_REPLACE = 1;

constexpr int RELAPSE_TICKS = 30;
constexpr int LONGEST_CAUSE_LEAD = 5; //!< ticks
constexpr std::chrono::seconds LONG_SUSPICION{1};

/** @return the logarithm of the odds of one class against another, as far as a tick counts */
double
LogOdds(const Probabilities& probability, std::size_t one, std::size_t other)
{
    constexpr float LEAST = 1e-9F;
    const double odds =
        std::log(std::max(probability[one], LEAST)) - std::log(std::max(probability[other], LEAST));
    return std::clamp(odds, -MOST_OF_A_TICK, MOST_OF_A_TICK);
}

bool
IsSilence(std::size_t failureClass)
{
    const auto named = static_cast<FailureClass>(failureClass);
    return named == FailureClass::CRASHED || named == FailureClass::PARTITIONED;
}

} // namespace

ClassReporter::ClassReporter(const Calibration& calibration, double falseAlarms)
    : m_rules(calibration.reportRules),
      m_offsets(calibration.namingOffsets)
{
    for (ReportRule& rule : m_rules)
    {
        // Tails are heavy, so a tenth of the false alarms takes about twice the evidence.
        rule.threshold *= std::exp2(std::log10(TUNED_FALSE_ALARMS / falseAlarms));
    }
}

void
ClassReporter::AddEvidence(std::size_t failureClass, double logOdds)
{
    const ReportRule& rule = m_rules[failureClass];
    double& evidence = m_evidence[failureClass];
    bool& isRaised = m_raised[failureClass];
    const bool isAftermath = failureClass == SLOWNESS && m_wasSilent;
    const bool isRelapse = m_relapseTicks > 0 && failureClass != WARNING && !isAftermath;
    const double threshold = isRelapse ? rule.threshold / 2 : rule.threshold;
    evidence = std::max(evidence + logOdds - (isRaised || isRelapse ? rule.end : rule.begin), 0.0);
    isRaised = evidence > 0 && (isRaised || evidence >= threshold);
    if (isRaised)
    {
        evidence = std::min(evidence, rule.memory);
    }
}

void
ClassReporter::ChooseClass(const Probabilities& probability)
{
    const Probabilities weights = Weigh(probability, m_offsets);
    std::size_t best = NO_FAULT;
    for (std::size_t i = WARNING + 1; i < CLASS_COUNT; ++i)
    {
        // Of a silent peer, `slow` and `healthy` are both unlikely, and their odds mean nothing.
        const bool isHidden = IsSilence(m_reported) && !IsSilence(i);
        const bool isStillSilent = isHidden && probability[m_reported] > probability[NO_FAULT];
        AddEvidence(i, LogOdds(probability, i, isStillSilent ? m_reported : NO_FAULT));
        if (m_raised[i] && (best == NO_FAULT || weights[i] > weights[best]))
        {
            best = i;
        }
    }
    m_lead = best == m_reported ? 0 : m_lead + LogOdds(weights, best, m_reported);
    if (!m_raised[m_reported] || m_lead >= LEAD_TO_REPLACE)
    {
        m_reported = best;
        m_lead = 0;
    }
}

void
ClassReporter::Take(const Scores& scores)
{
    Probabilities probability = scores.probability;
    const float crash = std::exchange(probability[WARNING], 0);
    AddEvidence(WARNING, LogOdds({1 - crash, crash}, WARNING, NO_FAULT));
    probability[SLOWNESS] += crash;
    ChooseClass(probability);
    m_wasSilent = m_reported == NO_FAULT ? m_wasSilent : IsSilence(m_reported);
    m_relapseTicks = m_reported != NO_FAULT ? RELAPSE_TICKS : std::max(m_relapseTicks - 1, 0);
    m_causeLead = std::min(m_causeLead + (scores.cause == m_cause ? 1 : -1), LONGEST_CAUSE_LEAD);
    if (m_causeLead <= 0 || m_reported == NO_FAULT)
    {
        m_cause = scores.cause;
        m_causeLead = 1;
    }
}

ClassReporter::Report
ClassReporter::Decide(const Signs& signs) const
{
    const bool isLongSuspected = signs.suspectedFor >= LONG_SUSPICION;
    if (m_reported != NO_FAULT && !(isLongSuspected && signs.wasLastHeard))
    {
        const bool warns = m_reported == SLOWNESS && m_raised[WARNING] && signs.isRunningOut;
        const auto reported = static_cast<FailureClass>(warns ? WARNING : m_reported);
        return {reported,
                HasCause(reported) ? m_cause : FailureCause::NONE,
                ReportReason::CLASSIFIER};
    }
    if (isLongSuspected)
    {
        return {FailureClass::CRASHED, FailureCause::NONE, ReportReason::SUSPICION};
    }
    if (signs.hasDiskAlarm)
    {
        return {FailureClass::SLOW, FailureCause::DISK, ReportReason::DISK_ALARM};
    }
    return {};
}

bool
IsRunningOut(const std::vector<float>& row)
{
    constexpr float NEARLY_USED_UP = 0.75F;
    constexpr float GONE_IN_8_SECONDS = 1.17F; // as an urgency
    const auto runsOut = [&row](std::size_t used, std::size_t urgency) {
        return row[used] > NEARLY_USED_UP && row[urgency] > GONE_IN_8_SECONDS;
    };
    return runsOut(MEMORY_USED, MEMORY_URGENCY) || runsOut(QUOTA_USED, QUOTA_URGENCY) ||
           runsOut(LINK_USED, LINK_URGENCY) || runsOut(DISK_USED, DISK_URGENCY);
}

} // namespace ns3::neural
