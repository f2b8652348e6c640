// SPDX-License-Identifier: MIT
#include "missed-turns-detector.h"

#include <algorithm>

namespace ns3::detection
{

namespace
{

// SlashIndicator.sol: FELONY_THRESHOLD / MISDEMEANOR_THRESHOLD, and the part forgiven each day.
constexpr std::size_t FELONY = 3;
constexpr std::size_t DECREASE_RATE = 4;

} // namespace

MissedTurnsDetector::MissedTurnsDetector(Nanos day, std::size_t limit)
    : m_day(day),
      m_limit(limit)
{
}

void
MissedTurnsDetector::Start(Nanos /* now */)
{
}

void
MissedTurnsDetector::OnArrival(const PeerArrival& /* arrival */)
{
}

void
MissedTurnsDetector::OnEntry(const SignedEntry& entry)
{
    // Who reaches the felony threshold is jailed, and misses no further turns.
    m_count = std::min(CountAt(entry.learnt) + entry.missedTurns, FELONY * m_limit);
    m_learnt = entry.learnt;
}

std::size_t
MissedTurnsDetector::CountAt(Nanos now) const
{
    // All counters fall at the same moment, at the end of a day.
    const auto days = static_cast<std::size_t>(now / m_day - m_learnt / m_day);
    const std::size_t forgiven = std::max<std::size_t>(1, FELONY * m_limit / DECREASE_RATE);
    return m_count - std::min(m_count, days * forgiven);
}

double
MissedTurnsDetector::Level(Nanos now) const
{
    return static_cast<double>(CountAt(now));
}

bool
MissedTurnsDetector::Suspects(Nanos now) const
{
    return CountAt(now) >= m_limit;
}

std::optional<Nanos>
MissedTurnsDetector::Deadline() const
{
    return std::nullopt; // only another entry changes anything to the worse
}

} // namespace ns3::detection
