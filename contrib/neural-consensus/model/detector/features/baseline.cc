// SPDX-License-Identifier: MIT
#include "baseline.h"

#include <algorithm>
#include <cmath>

namespace ns3::neural
{

void
Baseline::Take(float value, float seconds, bool standsOut)
{
    constexpr float FAR_DEVIATIONS = 3;
    constexpr float CHANGE_SECONDS = 60;
    const bool isFar = std::abs(ExcessOf(value)) > FAR_DEVIATIONS * Deviation();
    m_far = std::clamp(m_far + (isFar ? seconds : -seconds), 0.0F, CHANGE_SECONDS);
    if (isFar)
    {
        const float vote = standsOut ? seconds : -seconds;
        m_standing = std::min(m_standing + vote, CHANGE_SECONDS);
    }
    if (m_far == 0)
    {
        m_standing = 0;
        m_isHeld = false;
    }
    else if (m_far == CHANGE_SECONDS && m_standing > 0)
    {
        m_isHeld = true;
    }
    else if (m_far == CHANGE_SECONDS)
    {
        *this = Baseline(m_resolution);
    }
    if (!m_isHeld)
    {
        Learn(value, seconds);
    }
}

void
Baseline::Learn(float value, float seconds)
{
    constexpr float MEMORY_SECONDS = 120;
    constexpr float YOUNG_SECONDS = 4; // until then, the deviation is too unsure to tell outliers
    constexpr float MOST_DEVIATIONS = 2;
    if (m_age == 0)
    {
        m_level = value;
    }
    m_age = std::min(m_age + seconds, std::max(MEMORY_SECONDS, seconds));
    const float most = m_age < YOUNG_SECONDS ? INFINITY : MOST_DEVIATIONS * Deviation();
    const float excess = std::clamp(value - m_level, -most, most);
    m_level += excess * seconds / m_age;
    m_deviation += (std::abs(excess) - m_deviation) * seconds / m_age;
}

} // namespace ns3::neural
