// SPDX-License-Identifier: MIT
#ifndef PATH_TREND_H
#define PATH_TREND_H

#include "periods.h"

#include <array>
#include <cstddef>

namespace ns3::forecast
{

/** Where a path is heading: its last delays, and means that forget at several rates. */
class PathTrend
{
  public:
    static constexpr std::size_t INPUTS = 12;

    /** @param period of the heartbeats, above 0 */
    explicit PathTrend(Nanos period);

    /**
     * @param delay of a heartbeat above the usual one, in periods
     * @param silence before it, in periods
     */
    void Add(float delay, float silence);

    /** @return the delay that lasts: the least one of the last four heartbeats */
    float LastingDelay() const;

    /** @return logarithm of the highest delay of these, or of the silences of the last seconds */
    float Unrest() const;

    /**
     * @return logarithms: the delays of the three heartbeats before the last one, and the lasting
     *         one; the typical delay of 1, 10 and 120 s; its mean change from one heartbeat to the
     *         next in 2 and 60 s; how long heartbeats were missed in 3, 30 and 300 s
     */
    std::array<float, INPUTS> Describe() const;

  private:
    float m_period;                     //!< in seconds
    float m_count{0};                   //!< heartbeats
    std::array<float, 4> m_delays{};    //!< the last one first
    std::array<float, 3> m_logDelays{}; //!< means
    std::array<float, 2> m_changes{};   //!< means
    std::array<float, 3> m_missed{};    //!< sums
};

} // namespace ns3::forecast

#endif /* PATH_TREND_H */
