// SPDX-License-Identifier: MIT
#include "careful-start.h"

#include <algorithm>
#include <chrono>

namespace ns3::forecast
{

namespace
{

/** A path is young until the target allows half a mistake, but for LONGEST_YOUTH at most. */
constexpr double MISTAKES_IN_YOUTH = 0.5;

/** The next silence may be this much longer than the longest one so far. */
constexpr float SILENCE_MARGIN = 1.5F;

/**
 * Paths with queues and radios have outages that are far longer than their delays vary: on
 * Starlink, 3 ms of jitter go with outages of 300 ms. The guess ends at a few periods.
 */
constexpr float OUTAGE_OVER_JITTER = 100;
constexpr float LONGEST_GUESSED_OUTAGE = 5;

/** A lateness of another path may be a fault there, so it counts only for a minute. */
constexpr Nanos BORROWED_FOR = std::chrono::minutes(1);

/** On a calm path, delays vary less than this, and no heartbeat has been this late. */
constexpr float CALM_JITTER = 0.01F;
constexpr float CALM_LATENESS = 0.25F;

/** The longest wait lets one heartbeat get lost on a calm path, and eight on any other. */
constexpr float CALM_WAIT = 2.2F;
constexpr float UNKNOWN_WAIT = 9;

/** A network that has held packets for some periods, as radios of cars do, also stalls for long. */
constexpr float STALL_OVER_DELAY = 10;
constexpr float LONGEST_GUESSED_STALL = 50;

} // namespace

CarefulStart::CarefulStart(double mistakes, Nanos period, std::optional<Nanos> knownLateness)
    : m_youth(std::chrono::round<Nanos>(std::min<std::chrono::duration<double>>(
          LONGEST_YOUTH,
          std::chrono::hours(1) * (MISTAKES_IN_YOUTH / mistakes))))
{
    if (knownLateness)
    {
        m_known = Ratio(*knownLateness, period);
    }
}

CarefulStart
CarefulStart::None()
{
    return {};
}

void
CarefulStart::Add(Nanos now, const Silence& silence)
{
    const float lateness = std::min(silence.lateness, LONGEST_GUESSED_OUTAGE);
    if (lateness > Borrowed(now))
    {
        m_borrowed = lateness;
        m_borrowedAt = now;
    }
}

float
CarefulStart::Borrowed(Nanos now) const
{
    return m_borrowed * std::clamp(1 - Ratio(now - m_borrowedAt, BORROWED_FOR), 0.0F, 1.0F);
}

float
CarefulStart::ShortestWait(Nanos now, const PathRecord& path) const
{
    if (path.Age() >= m_youth)
    {
        return 0;
    }
    const float guessed = m_known.value_or(
        std::min(OUTAGE_OVER_JITTER * path.HighestDelay(), LONGEST_GUESSED_OUTAGE));
    const float seen = SILENCE_MARGIN * std::max(Borrowed(now), path.LongestSilence() - 1);
    return 1 + (1 - Ratio(path.Age(), m_youth)) * std::max(guessed, seen);
}

std::optional<float>
CarefulStart::LongestWait(const PathRecord& path) const
{
    if (path.Age() >= m_youth)
    {
        return std::nullopt;
    }
    if (m_known)
    {
        return SILENCE_MARGIN * (1 + *m_known);
    }
    const float delay = path.HighestDelay();
    if (delay < CALM_JITTER && path.LongestSilence() < 1 + CALM_LATENESS)
    {
        return CALM_WAIT;
    }
    return std::clamp(STALL_OVER_DELAY * (delay - 1), UNKNOWN_WAIT, LONGEST_GUESSED_STALL);
}

} // namespace ns3::forecast
