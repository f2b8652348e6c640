// SPDX-License-Identifier: MIT
#include "path-trend.h"

#include <algorithm>
#include <chrono>
#include <cmath>

namespace ns3::forecast
{

PathTrend::PathTrend(Nanos period)
    : m_period(Ratio(period, std::chrono::seconds(1)))
{
}

void
PathTrend::Add(float delay, float silence)
{
    constexpr std::array<float, 3> DELAY_SECONDS{1, 10, 120};
    constexpr std::array<float, 2> CHANGE_SECONDS{2, 60};
    constexpr std::array<float, 3> MISSED_SECONDS{3, 30, 300};
    constexpr float MISSED = 1.5F;     // periods of silence, from which on it counts
    constexpr float FORGOTTEN = 1e-9F; // before floats become so small that they are slow
    m_count += 1;
    const auto follow = [this](float& mean, float value, float seconds) {
        mean += (value - mean) * std::max(1 / m_count, m_period / (m_period + seconds));
    };
    const float change = std::max(std::abs(delay - m_delays[0]), FORGOTTEN);
    const float log = Log(delay);
    const float passed = std::max(silence, 1.0F) * m_period;
    for (std::size_t i = 0; i < m_logDelays.size(); ++i)
    {
        follow(m_logDelays[i], log, DELAY_SECONDS[i]);
    }
    for (std::size_t i = 0; i < m_changes.size(); ++i)
    {
        follow(m_changes[i], change, CHANGE_SECONDS[i]);
    }
    for (std::size_t i = 0; i < m_missed.size(); ++i)
    {
        m_missed[i] =
            m_missed[i] / (1 + passed / MISSED_SECONDS[i]) + std::max(silence - MISSED, FORGOTTEN);
    }
    m_delays = {delay, m_delays[0], m_delays[1], m_delays[2]};
}

float
PathTrend::LastingDelay() const
{
    return *std::ranges::min_element(m_delays);
}

float
PathTrend::Unrest() const
{
    return Log(std::max(*std::ranges::max_element(m_delays), m_missed[0]));
}

std::array<float, PathTrend::INPUTS>
PathTrend::Describe() const
{
    return {Log(m_delays[1]),
            Log(m_delays[2]),
            Log(m_delays[3]),
            Log(LastingDelay()),
            m_logDelays[0],
            m_logDelays[1],
            m_logDelays[2],
            Log(m_changes[0]),
            Log(m_changes[1]),
            Log(m_missed[0]),
            Log(m_missed[1]),
            Log(m_missed[2])};
}

} // namespace ns3::forecast
