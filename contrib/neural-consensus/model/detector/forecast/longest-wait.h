// SPDX-License-Identifier: MIT
#ifndef LONGEST_WAIT_H
#define LONGEST_WAIT_H

#include "path-record.h"

#include <cstdint>
#include <optional>

namespace ns3::forecast
{

/**
 * The cap on the deadlines of one peer: a multiple of its longest silence, but at least some
 * periods.
 *
 * A young path gets more, since its network may have outages that it has not shown yet. This does
 * not hold if the longest silence was a pause of the peer. Pauses that grow, as those of a leak do,
 * make the forecast expect far longer ones just when a crash is likely.
 */
class LongestWait
{
  public:
    /** @param period of the heartbeats, above 0 */
    explicit LongestWait(Nanos period);

    /**
     * @param heartbeat newer than all before
     * @param silence that the heartbeat ends, as PathRecord::Add() has judged it
     */
    void Add(const detection::PeerArrival& heartbeat, const std::optional<Silence>& silence);

    /**
     * @param path from the peer
     * @param youth of the path, from 1 down to 0
     * @return the cap, in periods since the last heartbeat
     */
    double Periods(const PathRecord& path, double youth) const;

  private:
    Nanos m_period;
    uint64_t m_sequence{0};   //!< of the last heartbeat
    Nanos m_sent{};           //!< the peer's clock in the last heartbeat
    float m_longestPause{0};  //!< highest lateness from before a heartbeat was sent, in periods
    float m_longestOutage{0}; //!< highest lateness from losses and delays, in periods
};

} // namespace ns3::forecast

#endif /* LONGEST_WAIT_H */
