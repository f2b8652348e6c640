#ifndef DELAY_CUSUM_H
#define DELAY_CUSUM_H

#include <algorithm>
#include <cmath>

namespace ns3::neural
{

/**
 * Whether something has begun to take longer, by how far each time exceeds the mean, in standard
 * deviations. Mean and deviation are those of the last five minutes at ten times a second; a time
 * far out moves them by no more than five deviations would.
 */
class DelayCusum
{
  public:
    /** @param seconds that it took this time */
    void Add(double seconds)
    {
        if (m_count == 0)
        {
            m_mean = seconds;
            m_variance = std::max(0.01 * seconds * seconds, LEAST_VARIANCE);
        }
        const double deviation = std::sqrt(m_variance);
        const double above = seconds - m_mean;
        const double deviations = above / deviation;
        m_excess = std::clamp(KEPT * m_excess + deviations - USUAL, 0.0, MOST_EXCESS);
        m_sum = std::clamp(m_sum + std::min(deviations, MOST_OF_ONE) - DRIFT, 0.0, MOST_SUM);

        m_count = std::min(m_count + 1, MEMORY);
        const double share = 1 / (m_count + 1);
        const double counted = std::clamp(above, -FAR * deviation, FAR * deviation);
        m_mean += share * counted;
        m_variance =
            std::max((1 - share) * (m_variance + share * counted * counted), LEAST_VARIANCE);
    }

    /**
     * A single time that is far out says it all here.
     * @return log2(1 + x) for x deviations above the usual, summed up; each time counts 0.7 times
     *         as much as the next
     */
    float Octaves() const
    {
        return static_cast<float>(std::log2(1 + m_excess));
    }

    /**
     * It takes several times here: a sequential test (CUSUM, Page 1954) in which one counts for
     * four deviations at most, and a drift comes off each time, so that usual times add up to
     * nothing.
     * @return its sum, 0 to 30, so that the end of a cause shows within seconds
     */
    double Sum() const
    {
        return m_sum;
    }

  private:
    static constexpr double MEMORY = 3000; //!< times
    static constexpr double FAR = 5;       //!< deviations
    static constexpr double KEPT = 0.7;
    static constexpr double USUAL = 2;
    static constexpr double MOST_EXCESS = 1e6;
    static constexpr double DRIFT = 1;
    static constexpr double MOST_OF_ONE = 4;
    static constexpr double MOST_SUM = 30;
    static constexpr double LEAST_VARIANCE = 1e-14; //!< of 0.1 us

    double m_count{0};
    double m_mean{0};
    double m_variance{0};
    double m_excess{0};
    double m_sum{0};
};

} // namespace ns3::neural

#endif /* DELAY_CUSUM_H */
