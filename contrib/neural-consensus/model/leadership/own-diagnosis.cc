// SPDX-License-Identifier: MIT
#include "own-diagnosis.h"

namespace ns3::leadership
{

namespace
{

/** A server that is slow for longer, without a report of `pre-failure`, is not about to crash. */
constexpr Nanos CRASH_EXPECTED_WITHIN = std::chrono::minutes(1);

/** Few diagnoses come much earlier before the crash. */
constexpr Nanos LONGEST_WAIT_FOR_REPORTS = std::chrono::seconds(8);

} // namespace

OwnDiagnosis::OwnDiagnosis(Nanos period)
    : m_reports(period, LONGEST_WAIT_FOR_REPORTS)
{
}

Condition
OwnDiagnosis::Review(Nanos now, detection::FailureClass report, bool leads)
{
    using detection::FailureClass;
    const bool isUrgent = report == FailureClass::PRE_FAILURE;
    if (report != FailureClass::HEALTHY && (m_reports.Observe(now) || m_reportedAt || isUrgent))
    {
        const bool wasFailing = m_reportedAt && now < m_failingUntil;
        if (!m_reportedAt || isUrgent)
        {
            m_failingUntil = now + CRASH_EXPECTED_WITHIN;
            if (leads && !wasFailing)
            {
                m_reports.CountMove();
            }
        }
        m_reportedAt = now;
    }
    if (!m_reportedAt || now - *m_reportedAt >= AFTERMATH)
    {
        m_reportedAt.reset();
        return Condition::HEALTHY;
    }
    return now < m_failingUntil ? Condition::FAILING : Condition::IMPAIRED;
}

} // namespace ns3::leadership
