// SPDX-License-Identifier: MIT
#ifndef RECENT_PERCENTILE_H
#define RECENT_PERCENTILE_H

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>

namespace ns3::neural
{

/** The 95th percentile of a feature in the last 30 s, from two samples a second. */
class RecentPercentile
{
  public:
    void Add(std::chrono::nanoseconds now, float value)
    {
        if (m_count > 0 && now - m_sampled < SAMPLE_EVERY)
        {
            return;
        }
        m_sampled = now;
        m_samples[m_count++ % SAMPLES] = value;
        std::array<float, SAMPLES> sorted = m_samples;
        const auto count = static_cast<std::ptrdiff_t>(std::min(m_count, SAMPLES));
        const auto place = sorted.begin() + count * 95 / 100;
        std::nth_element(sorted.begin(), place, sorted.begin() + count);
        m_percentile = *place;
    }

    /** @return 0 before the first value */
    float Get() const
    {
        return m_percentile;
    }

  private:
    static constexpr std::size_t SAMPLES = 60;
    static constexpr std::chrono::milliseconds SAMPLE_EVERY{490}; //!< five ticks, if clocks drift

    std::array<float, SAMPLES> m_samples{}; //!< ring, by count modulo size
    std::size_t m_count{0};
    std::chrono::nanoseconds m_sampled{};
    float m_percentile{0};
};

} // namespace ns3::neural

#endif /* RECENT_PERCENTILE_H */
