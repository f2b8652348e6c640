// SPDX-License-Identifier: MIT
#include "false-positive-cost.h"

#include <algorithm>
#include <chrono>
#include <cmath>

namespace ns3::forecast
{

namespace
{

constexpr Nanos COUNTS_MEMORY = std::chrono::hours(6);
constexpr Nanos COUNTS_STEP = std::chrono::minutes(1);

/** On a young path, the cost grows in proportion to waits that are longer than this. */
constexpr std::chrono::duration<double> LONG_WAIT = std::chrono::milliseconds(600);

/** Weight of the prior, in false positives, that the forecast errs as at the next lower cost. */
constexpr double PRIOR_WEIGHT = 2;

/** Using up the target has to save at least so many periods in each wait. */
constexpr double LEAST_GAIN = 0.03;

/** Share of the target that is planned for. Silences that look like failures take the rest. */
constexpr double PLANNED = 0.85;

} // namespace

FalsePositiveCost::FalsePositiveCost(double target, Nanos period)
    : m_period(period),
      m_allowed(PLANNED * target * InSeconds(period) / 3600)
{
}

void
FalsePositiveCost::Add(Nanos now, double silence, const Waits& waits, double lateness)
{
    if (now >= m_faded + COUNTS_STEP)
    {
        const double kept = std::exp(-std::chrono::duration<double>(now - m_faded) /
                                     std::chrono::duration<double>(COUNTS_MEMORY));
        m_periods *= kept;
        for (std::size_t i = 0; i < COSTS; ++i)
        {
            m_expected[i] *= kept;
            m_made[i] *= kept;
        }
        m_faded = now;
    }
    m_now = now;
    m_periods += silence;
    for (std::size_t i = 0; i < COSTS; ++i)
    {
        m_expected[i] += waits.chance[i];
        m_made[i] += lateness > waits.lateness[i] ? 1 : 0;
    }
}

/** @return false positives a period, for each cost */
std::array<double, COSTS>
FalsePositiveCost::Rates(const Waits& next) const
{
    std::array<double, COSTS> rates{};
    double correction = 1; // false positives that were made, over those that were forecast
    for (std::size_t i = 0; i < COSTS; ++i)
    {
        correction = (PRIOR_WEIGHT * correction + m_made[i]) / (PRIOR_WEIGHT + m_expected[i]);
        rates[i] = correction * (m_expected[i] + next.chance[i]) / (m_periods + 1);
    }
    return rates;
}

double
FalsePositiveCost::Youth() const
{
    return std::max(0.0, 1 - std::chrono::duration<double>(m_now) / YOUTH);
}

double
FalsePositiveCost::For(const Outlook& next) const
{
    const Waits waits = next.Find(1 / m_allowed);
    const double learned = Learned(waits);
    const double young = std::max(1.0, (1 + waits.chosen) * m_period / LONG_WAIT) / m_allowed;
    return learned * std::pow(young / learned, Youth());
}

double
FalsePositiveCost::Learned(const Waits& next) const
{
    const std::array<double, COSTS> rates = Rates(next);
    const double least = LEAST_GAIN / m_allowed;
    double cost = LEAST_COST;
    for (std::size_t i = 1; i < COSTS && rates[i - 1] > m_allowed; ++i, cost *= COST_STEP)
    {
        if (rates[i] <= m_allowed)
        {
            // Between the two the logarithms follow a straight line.
            const double way =
                std::log(rates[i - 1] / m_allowed) / std::log(rates[i - 1] / rates[i]);
            return std::max(least, cost * std::pow(COST_STEP, way));
        }
    }
    return std::max(least, cost);
}

} // namespace ns3::forecast
