// SPDX-License-Identifier: MIT
#include "stall-record.h"

#include <algorithm>
#include <chrono>
#include <cmath>

namespace ns3::forecast
{

namespace
{

constexpr float OLDER = 0.88F; //!< weight of a stall over that of the next one

/** @return x from 0 up; without a comparison, so that loops become vector instructions */
float
Ramp(float x)
{
    return (x + std::abs(x)) / 2;
}

/** @return x within 0 and 1 */
float
Clamp(float x)
{
    return 1 - Ramp(1 - Ramp(x));
}

/** @return the sum of terms, in an order that vector instructions can keep */
template <std::size_t COUNT>
float
SumOf(std::array<float, COUNT> terms)
{
    for (std::size_t half = COUNT / 2; half > 0; half /= 2)
    {
        for (std::size_t i = 0; i < half; ++i)
        {
            terms[i] += terms[i + half];
        }
    }
    return terms[0];
}

/** @return the weight of the values below `present`, with a soft edge up to `margin` above it */
template <std::size_t COUNT>
float
ShareBelow(const std::array<float, COUNT>& values,
           const std::array<float, COUNT>& weights,
           float present,
           float margin)
{
    std::array<float, COUNT> terms;
    for (std::size_t i = 0; i < COUNT; ++i)
    {
        terms[i] = weights[i] * Clamp(1 + (present - values[i]) / margin);
    }
    return SumOf(terms);
}

} // namespace

StallRecord::StallRecord(Nanos period)
    : m_period(period)
{
    m_stalls.reserve(KEPT + 1);
}

void
StallRecord::Add(const Stall& stall, float least)
{
    const auto isLater = [&stall](const Stall& other) { return other.due > stall.due; };
    m_stalls.insert(std::ranges::partition_point(m_stalls, isLater), stall);
    const auto isShort = [least](const Stall& each) { return each.lateness < least; };
    std::erase_if(m_stalls, isShort);
    m_stalls.resize(std::min(m_stalls.size(), KEPT));
    Summarise();
}

void
StallRecord::OnCollection(Nanos now)
{
    constexpr Nanos OLDEST_READING = std::chrono::milliseconds(1200);
    if (!m_stalls.empty() &&
        Ratio(now - OLDEST_READING - m_stalls[0].due, m_period) < m_stalls[0].lateness + 1)
    {
        m_stalls[0].isCollection = true;
        Summarise();
    }
}

void
StallRecord::Summarise()
{
    m_weights = {};
    m_intervalWeights = {};
    m_lateness = 0;
    m_collections = 0;
    float all = 0;
    float changes = 1; // one change by a factor of e, which further ones outweigh
    float pairs = 1;
    float weight = 1;
    for (std::size_t i = 0; i < m_stalls.size(); ++i, weight *= OLDER)
    {
        const Stall& stall = m_stalls[i];
        all += weight;
        m_weights[i] = weight;
        m_young[i] = stall.heap ? stall.heap->young : 0;
        m_old[i] = stall.heap ? stall.heap->old : 0;
        m_lateness += weight * Log(stall.lateness);
        m_collections += stall.isCollection ? weight : 0;
        if (i + 1 < m_stalls.size())
        {
            m_intervals[i] = std::max(1.0F, Ratio(stall.due - m_stalls[i + 1].due, m_period));
            m_intervalWeights[i] = weight;
        }
        if (i > 0 && i + 1 < m_stalls.size())
        {
            changes += 4 * weight * std::abs(Log(m_intervals[i] / m_intervals[i - 1]));
            pairs += 4 * weight;
        }
    }
    all = std::max(all, 1.0F);
    std::ranges::for_each(m_weights, [all](float& each) { each /= all; });
    m_lateness /= all;
    m_collections /= all;
    m_variation = changes / pairs;
}

/**
 * @return stalls in a thousand periods: the density of the intervals near `since` (a triangular
 *         kernel), over the weight of the intervals that lasted about as long or longer
 */
float
StallRecord::Hazard(float since, float width) const
{
    std::array<float, KEPT> near;
    std::array<float, KEPT> lasted;
    for (std::size_t i = 0; i < KEPT; ++i)
    {
        const float beyond = (m_intervals[i] - since) / width;
        near[i] = m_intervalWeights[i] * Ramp(1 - std::abs(beyond));
        lasted[i] = m_intervalWeights[i] * Clamp(1 + beyond);
    }
    return 1000 * SumOf(near) / width / (SumOf(lasted) + 0.5F);
}

std::array<float, StallRecord::INPUTS>
StallRecord::Describe(Nanos due, const std::optional<detection::HeapReading>& heap) const
{
    constexpr float RARE = 0.03F; // hazards and shares below it are all the same
    if (m_stalls.empty())
    {
        return {0, -2, -2, 10, 0, 0, Log(RARE), Log(RARE), Log(RARE), 0, 0, 0};
    }
    const float since = Ratio(due - m_stalls[0].due, m_period);
    const float overInterval = m_stalls.size() > 1 ? since / m_intervals[0] : 1;
    return {Log(1 + static_cast<float>(m_stalls.size())),
            m_lateness,
            Log(m_stalls[0].lateness),
            Log(std::min(1 + since, 22000.0F)),
            Log(std::clamp(overInterval, RARE, 1 / RARE)),
            Log(m_variation),
            Log(RARE + Hazard(since, 3 + 0.003F * since)),
            Log(RARE + Hazard(since, 3 + 0.08F * since)),
            Log(RARE + Hazard(since, 3 + 0.5F * since)),
            heap ? Log(RARE + ShareBelow(m_young, m_weights, heap->young, 0.15F)) : 0,
            heap ? Log(RARE + ShareBelow(m_old, m_weights, heap->old, 0.03F)) : 0,
            heap ? Log(1 + RARE - m_collections) : 0};
}

} // namespace ns3::forecast
