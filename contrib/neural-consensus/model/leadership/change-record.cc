// SPDX-License-Identifier: MIT
#include "change-record.h"

#include <algorithm>
#include <array>
#include <chrono>

namespace ns3::leadership
{

namespace
{

using namespace std::chrono_literals;

/** What clients get in this time after a change is put down to the change. */
constexpr Nanos TRIAL = 20s;

/**
 * The wait, by the number of futile changes. The first one may be undone at once. Only slowness
 * reaches the longest wait, since clients that lose requests need another try sooner.
 */
constexpr std::array<Nanos, 6> WAITS{0s, 0s, 8s, 32s, 128s, 512s};

} // namespace

ChangeRecord::ChangeRecord(Nanos leastInterval)
    : m_leastInterval(leastInterval),
      m_losses{.mostFutile = WAITS.size() - 2},
      m_slowness{.mostFutile = WAITS.size() - 1}
{
}

void
ChangeRecord::OnChange(Nanos now)
{
    for (BackOff* backOff : {&m_losses, &m_slowness})
    {
        if (m_changedAt && now - *m_changedAt >= backOff->Wait() + MEMORY)
        {
            backOff->futile = 0;
        }
        backOff->isJudged = false;
    }
    m_changedAt = now;
    m_wasSlow = (m_slowAt && now - *m_slowAt < HORIZON) || m_slowness.futile > 0;
}

void
ChangeRecord::Review(Nanos now, const TrackRecord& leader, bool isSlow)
{
    m_slowAt = isSlow ? now : m_slowAt;
    if (m_losses.isJudged && m_slowness.isJudged)
    {
        return;
    }
    const auto reports = static_cast<std::size_t>((now - *m_changedAt) / TrackRecord::STEP);
    m_losses.Judge(leader.LostInLast(reports) >= InSeconds(FAILOVER), !IsOnTrial(now));
    const bool hasSettled = now - *m_changedAt >= HORIZON; // a new leader inherits a backlog
    m_slowness.Judge(m_wasSlow && isSlow && hasSettled && IsOnTrial(now), !IsOnTrial(now));
}

bool
ChangeRecord::IsOnTrial(Nanos now) const
{
    return m_changedAt && now - *m_changedAt < TRIAL;
}

bool
ChangeRecord::MayChange(Nanos now, Urgency urgency) const
{
    const Nanos wait =
        std::max({m_leastInterval,
                  urgency <= Urgency::DOWNTIME ? m_losses.Wait() : 0ns,
                  urgency == Urgency::SLOWNESS ? std::max(m_slowness.Wait(), HORIZON) : 0ns});
    return !m_changedAt || now - *m_changedAt >= wait;
}

void
ChangeRecord::BackOff::Judge(bool isFutile, bool isTrialOver)
{
    if (isJudged)
    {
        return;
    }
    isJudged = isFutile || isTrialOver;
    if (isFutile)
    {
        futile = std::min(futile + 1, mostFutile);
    }
    else if (isTrialOver && futile > 0)
    {
        --futile;
    }
}

Nanos
ChangeRecord::BackOff::Wait() const
{
    return WAITS.at(futile);
}

} // namespace ns3::leadership
