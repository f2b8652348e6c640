// SPDX-License-Identifier: MIT
#ifndef FALSE_POSITIVE_COST_H
#define FALSE_POSITIVE_COST_H

#include "waits.h"

#include "ns3/peer-arrival.h"

#include <array>
#include <chrono>
#include <cstddef>

namespace ns3::forecast
{

/**
 * Learns the cost of a false positive (see waits.h) at which one path meets the false-positive
 * target. A young path has too few false positives to learn from. It starts with the mean time
 * between two that the target allows, and this cost fades into the learned one.
 */
class FalsePositiveCost
{
  public:
    /** Age from which a path is no longer young. */
    static constexpr std::chrono::minutes YOUTH{10};

    /**
     * @param target false positives an hour, above 0
     * @param period of the heartbeats
     */
    FalsePositiveCost(double target, Nanos period);

    /** @return from 1 for a new path down to 0 at the age of YOUTH */
    double Youth() const;

    /** @return the cost for the next heartbeat, in periods */
    double For(const Outlook& next) const;

    /**
     * A heartbeat arrived.
     * @param now age of the path
     * @param silence before the heartbeat, in periods
     * @param waits that were forecast for it
     * @param lateness in periods
     */
    void Add(Nanos now, double silence, const Waits& waits, double lateness);

  private:
    std::array<double, COSTS> Rates(const Waits& next) const;
    double Learned(const Waits& next) const;

    Nanos m_period;                         //!< of the heartbeats
    double m_allowed;                       //!< false positives a period
    Nanos m_now{};                          //!< of the last heartbeat
    Nanos m_faded{};                        //!< when the counts were last lowered
    double m_periods{0};                    //!< exposure
    std::array<double, COSTS> m_expected{}; //!< false positives that the forecasts predicted
    std::array<double, COSTS> m_made{};     //!< false positives that each cost would have made
};

} // namespace ns3::forecast

#endif /* FALSE_POSITIVE_COST_H */
