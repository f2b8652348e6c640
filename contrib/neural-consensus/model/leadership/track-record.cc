// SPDX-License-Identifier: MIT
#include "track-record.h"

#include <algorithm>
#include <cmath>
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

/** The first back-off lasts so many times the lost time, so further chances cost clients little. */
constexpr double BACK_OFF_FACTOR = 1000;
constexpr double LONGEST_FIRST_BACK_OFF_SECONDS = 900;
constexpr int MOST_BACK_OFF_DOUBLINGS = 6;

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
TrackRecord::SkipReports(uint64_t requests, uint64_t late)
{
    m_requests = requests;
    m_late = late;
}

void
TrackRecord::Add(Nanos now, double lateShare)
{
    const auto worst = [this] { return *std::ranges::max_element(m_lateShares); };
    if (IsBad() && !IsKnown(now))
    {
        m_badChances = std::min(m_badChances + 1, MOST_BACK_OFF_DOUBLINGS);
        m_lateShares = {worst()}; // so the next bad second is not excused
    }
    m_ledAt = now;
    m_lateShares.push_back(lateShare);
    if (m_lateShares.size() > SECONDS_KEPT)
    {
        m_lateShares.pop_front();
        m_badChances = IsBad() ? m_badChances : 0;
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

void
TrackRecord::AddSlowness(uint64_t term, neural::FailureCause cause, double loss)
{
    for (const auto each : {cause, neural::FailureCause::NONE})
    {
        Terms& terms = m_slowTerms[each];
        terms.count += std::exchange(terms.last, term) != term ? 1 : 0;
    }
    m_worstSlowness = std::max(m_worstSlowness, loss);
}

void
TrackRecord::ForgetSlowness()
{
    m_slowTerms.clear();
    ForgetWorstSlowness();
}

void
TrackRecord::ForgetWorstSlowness()
{
    m_worstSlowness = 0;
}

int
TrackRecord::SlowTerms(neural::FailureCause cause) const
{
    const auto terms = m_slowTerms.find(cause);
    return terms == m_slowTerms.end() ? 0 : terms->second.count;
}

double
TrackRecord::WorstSlowness() const
{
    return m_worstSlowness;
}

bool
TrackRecord::IsBad() const
{
    return m_lost > LOST_BY_CHANCE;
}

bool
TrackRecord::IsKnown(Nanos now) const
{
    const double first = std::min(BACK_OFF_FACTOR * m_lost, LONGEST_FIRST_BACK_OFF_SECONDS);
    return !m_lateShares.empty() &&
           (!IsBad() || InSeconds(now - m_ledAt) < std::ldexp(first, m_badChances));
}

} // namespace ns3::leadership
