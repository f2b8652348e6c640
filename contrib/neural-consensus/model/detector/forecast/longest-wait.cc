// SPDX-License-Identifier: MIT
#include "longest-wait.h"

#include <algorithm>

namespace ns3::forecast
{

namespace
{

constexpr float LONGEST_WAIT_FACTOR = 1.5F; //!< times the longest silence
constexpr float LONGEST_WAIT_PERIODS = 9;
constexpr float LONGEST_WAIT_PERIODS_OF_NEW_PATH = 45;

/** A heartbeat that is sent fewer periods late shows only a late timer. */
constexpr float LEAST_PAUSE = 0.3F;

} // namespace

LongestWait::LongestWait(Nanos period)
    : m_period(period)
{
}

void
LongestWait::Add(const detection::PeerArrival& heartbeat, const std::optional<Silence>& silence)
{
    if (silence && !silence->isFailure)
    {
        // A peer that pauses skips no numbers, so its clock runs ahead of them.
        const float sentLate = Ratio(heartbeat.peerClock - m_sent, m_period) -
                               static_cast<float>(heartbeat.sequence - m_sequence);
        const float pause = std::clamp(sentLate, 0.0F, silence->lateness);
        m_longestPause = std::max(m_longestPause, pause);
        m_longestOutage = std::max(m_longestOutage, silence->lateness - pause);
    }
    m_sequence = heartbeat.sequence;
    m_sent = heartbeat.peerClock;
}

double
LongestWait::Periods(const PathRecord& path, double youth) const
{
    const bool pauses = m_longestPause > std::max(LEAST_PAUSE, m_longestOutage);
    const double youthPeriods =
        pauses ? 0 : youth * (LONGEST_WAIT_PERIODS_OF_NEW_PATH - LONGEST_WAIT_PERIODS);
    return std::max<double>(LONGEST_WAIT_PERIODS + youthPeriods,
                            LONGEST_WAIT_FACTOR * path.LongestSilence());
}

} // namespace ns3::forecast
