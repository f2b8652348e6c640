// SPDX-License-Identifier: MIT
#include "class-reporter.h"

#include <algorithm>

namespace ns3::neural
{

namespace
{

constexpr std::size_t NO_FAULT = 0; //!< the class `healthy`

/** Evidence beyond the threshold is forgotten, so that a class is given up within a few ticks. */
constexpr double EVIDENCE_MARGIN = 4;

/** Evidence of one class over another that is already reported: odds of 50 to 1. */
constexpr double LEAD_TO_REPLACE = 4;

constexpr int LONGEST_CAUSE_LEAD = 5; //!< ticks
constexpr std::chrono::seconds LONG_SUSPICION{1};

} // namespace

ClassReporter::ClassReporter(const Calibration& calibration, double falseAlarms)
    : m_offsets(calibration.namingOffsets)
{
    for (std::size_t i = 0; i < CLASS_COUNT; ++i)
    {
        m_thresholds[i] = calibration.alarmRates[i].ThresholdFor(falseAlarms / (CLASS_COUNT - 1));
    }
}

void
ClassReporter::Take(const Scores& scores)
{
    m_evidence.Add(scores.probability);
    const Probabilities weights = Weigh(scores.probability, m_offsets);
    std::size_t best = NO_FAULT;
    for (std::size_t i = NO_FAULT + 1; i < CLASS_COUNT; ++i)
    {
        const double evidence = m_evidence.Of(i);
        m_raised[i] = evidence > 0 && (m_raised[i] || evidence >= m_thresholds[i]);
        m_evidence.Limit(i, m_thresholds[i] + EVIDENCE_MARGIN);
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
    if (m_reported != NO_FAULT)
    {
        const auto reported = static_cast<FailureClass>(m_reported);
        return {reported,
                HasCause(reported) ? m_cause : FailureCause::NONE,
                ReportReason::CLASSIFIER};
    }
    if (signs.suspectedFor >= LONG_SUSPICION)
    {
        return {FailureClass::CRASHED, FailureCause::NONE, ReportReason::SUSPICION};
    }
    if (signs.hasDelayAlarm)
    {
        return {FailureClass::SLOW, FailureCause::NONE, ReportReason::DELAY_ALARM};
    }
    return {};
}

} // namespace ns3::neural
