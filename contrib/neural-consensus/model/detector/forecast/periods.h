// SPDX-License-Identifier: MIT
#ifndef PERIODS_H
#define PERIODS_H

#include "model/codec/quick-log.h"

#include "ns3/peer-arrival.h"

#include <algorithm>

/**
 * @file
 * The unit of a forecast is the period of the heartbeats, so that nothing is tied to one network.
 */
namespace ns3::forecast
{

/** Lateness and delay below so many periods are all the same. */
constexpr float LEAST_LATENESS = 1e-3F;

/** @return a span in multiples of another one */
inline float
Ratio(Nanos span, Nanos unit)
{
    return static_cast<float>(span.count()) / static_cast<float>(unit.count());
}

/** @return the logarithm of a number of periods, which may be 0 */
inline float
Log(float periods)
{
    return codec::QuickLog(std::max(periods, LEAST_LATENESS));
}

} // namespace ns3::forecast

#endif /* PERIODS_H */
