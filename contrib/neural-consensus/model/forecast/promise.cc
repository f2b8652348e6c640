// SPDX-License-Identifier: MIT
#include "promise.h"

#include <algorithm>
#include <chrono>
#include <cmath>

namespace ns3::forecast
{

namespace
{

using detection::Nanos;

constexpr Nanos COUNTS_MEMORY = std::chrono::hours(6);
constexpr Nanos COUNTS_STEP = std::chrono::minutes(1);

/** On a young path, a mistake costs more in proportion where the wait is longer than this. */
constexpr std::chrono::duration<double> LONG_WAIT = std::chrono::milliseconds(600);

/** Where others have to agree, so many do not for one that does, until it is known better. */
constexpr double USUAL_DISSENT = 10;

/** Forecasts are taken to be as right as for the next smaller cost, which has seen more mistakes,
 *  until so many speak against it. */
constexpr double TRUST = 2;

/** All promised mistakes are not worth making for less than this share of a period in each wait. */
constexpr double LEAST_GAIN = 0.03;

/** Share of the promise that is planned for. Silences that look like failures take the rest. */
constexpr double PLANNED = 0.85;

} // namespace

Promise::Promise(double mistakes, Nanos period, bool together)
    : m_together(together),
      m_period(period),
      m_allowed(PLANNED * mistakes * std::chrono::duration<double>(period).count() / 3600)
{
}

void
Promise::Add(Nanos now, double silence, const Waits& waits, double lateness)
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

/** @return mistakes a period, for each cost of a mistake */
std::array<double, COSTS>
Promise::Rates(const Waits& next) const
{
    std::array<double, COSTS> rates{};
    double correction = 1; // mistakes that are made, over those that are forecast
    for (std::size_t i = 0; i < COSTS; ++i)
    {
        correction = (TRUST * correction + m_made[i]) / (TRUST + m_expected[i]);
        rates[i] = correction * (m_expected[i] + next.chance[i]) / (m_periods + 1);
    }
    return rates;
}

void
Promise::OnRefuted(bool agreed)
{
    m_refuted += 1;
    m_agreed += agreed ? 1 : 0;
}

void
Promise::Fix(double cost)
{
    m_fixed = cost;
}

bool
Promise::IsFixed() const
{
    return m_fixed.has_value();
}

double
Promise::Youth() const
{
    return std::max(0.0, 1 - std::chrono::duration<double>(m_now) / YOUTH);
}

double
Promise::Cost(const Outlook& next) const
{
    if (m_fixed)
    {
        return *m_fixed;
    }
    const double dissent = m_together ? (USUAL_DISSENT + m_refuted) / (1 + m_agreed) : 1;
    const double allowed = m_allowed * dissent;
    const Waits waits = next.Find(1 / allowed);
    const double learned = LearnedCost(allowed, waits);
    const double young = std::max(1.0, (1 + waits.chosen) * m_period / LONG_WAIT) / allowed;
    return learned * std::pow(young / learned, Youth());
}

double
Promise::LearnedCost(double allowed, const Waits& next) const
{
    const std::array<double, COSTS> rates = Rates(next);
    const double least = LEAST_GAIN / allowed;
    double cost = LEAST_COST;
    for (std::size_t i = 1; i < COSTS && rates[i - 1] > allowed; ++i, cost *= COST_STEP)
    {
        if (rates[i] <= allowed)
        {
            // Between the two the logarithms follow a straight line.
            const double way = std::log(rates[i - 1] / allowed) / std::log(rates[i - 1] / rates[i]);
            return std::max(least, cost * std::pow(COST_STEP, way));
        }
    }
    return std::max(least, cost);
}

} // namespace ns3::forecast
