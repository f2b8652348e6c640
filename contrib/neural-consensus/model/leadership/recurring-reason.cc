// SPDX-License-Identifier: MIT
#include "recurring-reason.h"

#include <algorithm>

namespace ns3::leadership
{

namespace
{

/** An episode has to last for 0, 1, 4, 16 ... times the HORIZON. */
constexpr int WAIT_FACTOR = 4;

} // namespace

RecurringReason::RecurringReason(Nanos period, Nanos longestWait)
    : m_longestGap(std::max(HORIZON, 2 * period)),
      m_longestWait(longestWait)
{
}

bool
RecurringReason::Observe(Nanos now)
{
    const Nanos gap = m_observedAt ? now - *m_observedAt : Nanos::max();
    if (gap > m_longestGap)
    {
        const Nanos longer = std::min(std::max(WAIT_FACTOR * m_wait, HORIZON), m_longestWait);
        m_wait = gap >= MEMORY ? Nanos(0) : m_hasMoved ? longer : m_wait;
        m_hasMoved = false;
        m_since = now;
    }
    m_observedAt = now;
    return now - m_since >= m_wait;
}

void
RecurringReason::CountMove()
{
    m_hasMoved = true;
}

bool
RecurringReason::HasMovedBefore() const
{
    return m_wait > Nanos(0);
}

} // namespace ns3::leadership
