// SPDX-License-Identifier: MIT
#include "heap-record.h"

#include <algorithm>
#include <cmath>

namespace ns3::forecast
{

namespace
{

constexpr float SLOWEST = 1e-4F; //!< rate, a period
constexpr float LONGEST = 2e4F;  //!< periods that are told apart

/** @return a logarithm that is linear around 0, and has the sign of x */
float
SignedLog(float x)
{
    return std::copysign(Log(1 + std::abs(x)), x);
}

} // namespace

bool
HeapRecord::Add(const std::optional<detection::HeapReading>& reading, float silence, float lateness)
{
    if (!reading || !m_reading)
    {
        m_reading = reading;
        m_level = m_emptied = reading ? reading->young : 0;
        m_since = m_age = 0;
        return false;
    }
    const float passed = std::min(silence, 2.0F); // a host that stands still allocates nothing
    for (float* time : {&m_age, &m_since, &m_oldAge, &m_sinceSwept})
    {
        *time += passed;
    }
    m_level += m_rate * passed;
    const bool isCollected = reading->young < 0.6F * m_reading->young - 0.01F;
    if (isCollected)
    {
        Collect(reading->young, lateness);
    }
    else if (reading->young != m_reading->young)
    {
        Fill(reading->young);
    }
    FollowOld(reading->old);
    m_reading = reading;
    return isCollected;
}

void
HeapRecord::Collect(float young, float lateness)
{
    m_collections += 1;
    const float gain = std::max(0.15F, 1 / m_collections);
    const float full = Estimate()->young;
    m_fullSpread += (std::abs(full - m_full) - m_fullSpread) * std::min(gain, 0.3F);
    m_full += (full - m_full) * gain;
    m_lateness += (Log(0.1F + lateness) - m_lateness) * std::max(0.3F, gain);
    m_highest = std::max(lateness, 0.9F * m_highest + 1e-6F);
    m_earlierRate = std::max(m_rate, (m_reading->young - m_emptied) / std::max(m_since, 1.0F));
    m_rate = m_recentRate = m_earlierRate;
    m_level = m_emptied = young;
    m_since = m_age = 0;
}

void
HeapRecord::Fill(float young)
{
    constexpr float EARLIER = 8; // periods for which the rate before the collection counts
    constexpr float RECENT = 10;
    const float age = std::max(m_age, 0.1F);
    const float gained = young - m_reading->young;
    m_noise += (std::abs(gained - m_rate * age) - m_noise) * 0.05F;
    m_recentRate += (gained / age - m_recentRate) * age / (age + RECENT);
    m_rate = std::max(0.0F, young - m_emptied + EARLIER * m_earlierRate) / (m_since + EARLIER);
    m_level += (young - m_level) * 0.35F;
    m_age = 0;
}

void
HeapRecord::FollowOld(float old)
{
    const float gained = old - m_reading->old;
    if (gained < -0.02F)
    {
        // A sweep may take several readings.
        m_oldFull = m_sinceSwept > 100 ? m_reading->old : std::max(m_oldFull, m_reading->old);
        m_sinceSwept = 0;
    }
    else if (gained > 0)
    {
        m_promoted += (gained - m_promoted) * 0.2F;
    }
    m_oldAge = gained != 0 ? 0 : m_oldAge;
}

std::optional<detection::HeapReading>
HeapRecord::Estimate() const
{
    constexpr float OLDEST = 12; // periods; a reading that stays longer means an idle program
    auto estimate = m_reading;
    if (estimate)
    {
        estimate->young += m_rate * std::min(m_age, OLDEST);
    }
    return estimate;
}

std::array<float, HeapRecord::INPUTS>
HeapRecord::Describe() const
{
    if (!m_reading)
    {
        return {};
    }
    const float young = Estimate()->young;
    const float rate = m_rate + SLOWEST;
    return {1,
            Log(std::max(1.1F - young, 0.03F)),
            SignedLog((m_full - young) / rate),
            SignedLog((m_full - std::min(m_level, young + 0.2F)) / rate),
            SignedLog((m_full - young) / (m_fullSpread + 0.01F)),
            Log(100 * rate),
            Log(std::clamp(m_recentRate / rate, 0.1F, 10.0F)),
            Log(0.1F + 100 * m_noise),
            Log(1 + std::min(m_collections, 100.0F)),
            Log(1 + std::min(m_since, LONGEST)),
            m_lateness,
            Log(0.1F + m_highest),
            Log(1.05F - m_reading->old),
            SignedLog((m_oldFull - m_reading->old) / (m_promoted + 0.002F)),
            Log(1 + std::min(m_oldAge, LONGEST)),
            Log(1 + std::min(m_sinceSwept, LONGEST))};
}

} // namespace ns3::forecast
