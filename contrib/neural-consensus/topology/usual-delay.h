// SPDX-License-Identifier: MIT
#ifndef USUAL_DELAY_H
#define USUAL_DELAY_H

#include "ns3/nstime.h"

#include <functional>

namespace ns3
{

/**
 * The one-way delay of a path while it does not stall. A radio in a car holds a few packets in a
 * hundred for many seconds, so its 99th percentile says nothing about when a crash can be noticed.
 *
 * @param exceededBy gives the delay that a share of the packets exceeds
 * @return the 99th percentile. If that is a stall, the 90th, and if that is one too, the median.
 */
inline Time
UsualDelay(const std::function<Time(double share)>& exceededBy)
{
    Time median = exceededBy(0.5);
    const Time stall = median + Min(4 * median + MilliSeconds(100), MilliSeconds(500));
    for (const double share : {0.01, 0.1})
    {
        if (Time delay = exceededBy(share); delay < stall)
        {
            return delay;
        }
    }
    return median;
}

} // namespace ns3

#endif /* USUAL_DELAY_H */
