// SPDX-License-Identifier: MIT
#ifndef CLOCK_DRIFT_H
#define CLOCK_DRIFT_H

#include "nanoseconds.h"

#include <chrono>
#include <vector>

namespace ns3::codec
{

/** How much a receiver's clock gains on the sender's. */
struct ClockDrift
{
    double rate{0};
    std::chrono::nanoseconds origin{}; //!< by the sender's clock, when it has gained nothing

    std::chrono::nanoseconds At(std::chrono::nanoseconds sent) const;
};

/**
 * The lower convex hull of a path's delays over time. Queues only add to a delay, so the slope of
 * this floor shows the drift of the clocks (Moon, Skelly and Towsley 1999).
 */
class DelayFloor
{
  public:
    /** Takes the heartbeats that arrived, in the order of their sending. */
    void Add(Nanos sent, Nanos delay);

    /** @return the least delay without a drift; the floor must have a heartbeat */
    Nanos Least(const ClockDrift& drift) const;

    /**
     * A drift lets one direction rise as fast as the other one falls, which no network does.
     * @return the drifts of this path and of the way back; none, unless they add up to 1 ms
     */
    std::pair<ClockDrift, ClockDrift> DriftsWith(const DelayFloor& back) const;

  private:
    struct Point
    {
        Nanos sent;
        Nanos delay;
    };

    static double SlopeBetween(const Point& first, const Point& second);
    double SlopeInTheMiddle() const;

    std::vector<Point> m_hull;
};

} // namespace ns3::codec

#endif /* CLOCK_DRIFT_H */
