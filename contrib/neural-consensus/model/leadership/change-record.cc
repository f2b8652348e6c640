// SPDX-License-Identifier: MIT
#include "change-record.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>

namespace ns3::leadership
{

namespace
{

using namespace std::chrono_literals;

/** What clients lose in this time after a change is put down to the change. */
constexpr Nanos TRIAL = 20s;

/** The wait, by the number of futile changes. The first one may be undone at once. */
constexpr std::array<Nanos, 5> BACK_OFF{0s, 0s, 8s, 32s, 128s};

} // namespace

ChangeRecord::ChangeRecord(Nanos leastInterval)
    : m_leastInterval(leastInterval)
{
}

void
ChangeRecord::OnChange(Nanos now)
{
    if (m_changedAt && now - *m_changedAt >= MEMORY)
    {
        m_futile = 0;
    }
    m_changedAt = now;
    m_isJudged = false;
}

void
ChangeRecord::Review(Nanos now, const TrackRecord& leader)
{
    if (m_isJudged)
    {
        return;
    }
    const auto reports = static_cast<std::size_t>((now - *m_changedAt) / TrackRecord::STEP);
    if (leader.LostInLast(reports) >= InSeconds(FAILOVER))
    {
        m_futile = std::min(m_futile + 1, static_cast<int>(BACK_OFF.size()) - 1);
        m_isJudged = true;
    }
    else if (!IsOnTrial(now))
    {
        m_futile = std::max(m_futile - 1, 0);
        m_isJudged = true;
    }
}

bool
ChangeRecord::IsOnTrial(Nanos now) const
{
    return m_changedAt && now - *m_changedAt < TRIAL;
}

bool
ChangeRecord::MayChange(Nanos now) const
{
    return !m_changedAt || now - *m_changedAt >= std::max(m_leastInterval, BACK_OFF.at(m_futile));
}

} // namespace ns3::leadership
