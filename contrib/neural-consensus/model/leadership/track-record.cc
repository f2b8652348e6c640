// SPDX-License-Identifier: MIT
#include "track-record.h"

#include <algorithm>
#include <numeric>
#include <utility>

namespace ns3::leadership
{

namespace
{

constexpr std::size_t SECONDS_KEPT = 120;

// Chance explains so many lost seconds. It also explains a difference between the shares of two
// servers, which grows with the lower share up to a limit.
constexpr double LOST_BY_CHANCE = 0.3;
constexpr double SHARE_BY_CHANCE = 0.004;
constexpr double FACTOR_BY_CHANCE = 2;
constexpr double MOST_BY_CHANCE = 0.4;

/** A further chance costs clients a few seconds, so it comes only this long after the last. */
constexpr Nanos BAD_RECORD_LASTS = std::chrono::minutes(15);

} // namespace

void
TrackRecord::TakeReports(Nanos now, uint64_t requests, uint64_t late)
{
    constexpr double MOST_COUNTS = 3; // of one request that is very late (ServerProbes)
    if (requests < m_requests || late < m_late)
    {
        m_requests = m_late = 0; // the observer has restarted
    }
    const bool isDue = m_lateShares.empty() || now - m_ledAt >= STEP;
    if (isDue && (requests > m_requests || late > m_late))
    {
        const auto newRequests =
            static_cast<double>(requests - std::exchange(m_requests, requests));
        const auto newLate = static_cast<double>(late - std::exchange(m_late, late));
        Add(now, std::min(newLate / std::max(newRequests, 1.0), MOST_COUNTS));
    }
}

void
TrackRecord::Add(Nanos now, double lateShare)
{
    const auto worst = [this] { return *std::ranges::max_element(m_lateShares); };
    if (IsBad() && !IsKnown(now))
    {
        m_lateShares = {worst()}; // so the next bad second is not excused
    }
    m_ledAt = now;
    m_lateShares.push_back(lateShare);
    if (m_lateShares.size() > SECONDS_KEPT)
    {
        m_lateShares.pop_front();
    }
    m_lost = std::accumulate(m_lateShares.begin(), m_lateShares.end(), 0.0) - worst();
}

double
TrackRecord::ExcessOver(const TrackRecord& other, Nanos now) const
{
    if (!IsKnown(now))
    {
        return 0;
    }
    const auto secondsOf = [](const TrackRecord& record) {
        return std::max(1.0, static_cast<double>(record.m_lateShares.size()) - 1);
    };
    const double own = (m_lost - LOST_BY_CHANCE) / secondsOf(*this);
    const double others = other.IsKnown(now) ? other.m_lost / secondsOf(other) : 0;
    const double byChance = std::min(SHARE_BY_CHANCE + FACTOR_BY_CHANCE * others, MOST_BY_CHANCE);
    return std::max(0.0, own - others - byChance);
}

double
TrackRecord::LostInLast(std::size_t seconds) const
{
    const auto count = static_cast<std::ptrdiff_t>(std::min(seconds, m_lateShares.size()));
    return std::accumulate(m_lateShares.end() - count,
                           m_lateShares.end(),
                           0.0,
                           [](double sum, double share) { return sum + std::min(share, 1.0); });
}

bool
TrackRecord::IsShort() const
{
    return m_lateShares.size() < SECONDS_KEPT / 10;
}

bool
TrackRecord::IsBad() const
{
    return m_lost > LOST_BY_CHANCE;
}

bool
TrackRecord::IsKnown(Nanos now) const
{
    return !m_lateShares.empty() && (!IsBad() || now - m_ledAt < BAD_RECORD_LASTS);
}

} // namespace ns3::leadership
