// SPDX-License-Identifier: MIT
#include "delay-level.h"

#include <algorithm>
#include <utility>

namespace ns3::neural
{

void
DelayLevel::Take(Nanos time, Nanos delay)
{
    constexpr double MEMORY_OF_MEAN_S = 1.5;
    constexpr double MEMORY_OF_LOWEST_S = 600;
    constexpr double MOST_WEIGHT = 0.25; // of one sample, also after a silence
    constexpr int FIRST_SAMPLES = 10;
    const auto approach = [](Nanos from, Nanos to, double weight) {
        return from + std::chrono::duration_cast<Nanos>(weight * (to - from));
    };
    const double seconds = InSeconds(time - std::exchange(m_lastTime, time));
    if (m_samples < FIRST_SAMPLES)
    {
        m_mean += (delay - m_mean) / ++m_samples;
        return;
    }
    m_mean = approach(m_mean, delay, std::min(seconds / MEMORY_OF_MEAN_S, MOST_WEIGHT));
    const double weight = std::min(seconds / MEMORY_OF_LOWEST_S, MOST_WEIGHT);
    m_lowest = std::min(m_mean, approach(m_lowest.value_or(m_mean), m_mean, weight));
}

Nanos
DelayLevel::Excess() const
{
    return m_mean - m_lowest.value_or(m_mean);
}

bool
DelayLevel::IsRaised() const
{
    return Excess() > std::max<Nanos>(std::chrono::milliseconds(5), m_lowest.value_or(m_mean) / 4);
}

} // namespace ns3::neural
