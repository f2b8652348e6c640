// SPDX-License-Identifier: MIT
#include "own-diagnosis.h"

namespace ns3::leadership
{

namespace
{

/** A server that is slow for longer, without a report of `pre-failure`, is not about to crash. */
constexpr Nanos CRASH_EXPECTED_WITHIN = std::chrono::minutes(1);

} // namespace

Condition
OwnDiagnosis::Review(Nanos now, detection::FailureClass report)
{
    using detection::FailureClass;
    if (report != FailureClass::HEALTHY)
    {
        if (!m_reportedAt || report == FailureClass::PRE_FAILURE)
        {
            m_failingUntil = now + CRASH_EXPECTED_WITHIN;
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
