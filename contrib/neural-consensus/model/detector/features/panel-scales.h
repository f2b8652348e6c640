// SPDX-License-Identifier: MIT
#ifndef PANEL_SCALES_H
#define PANEL_SCALES_H

#include "running-statistics.h"

#include <algorithm>
#include <chrono>
#include <cmath>

namespace ns3::neural
{

constexpr double MILLISECOND = 1e-3;
constexpr double SMALLEST_SECONDS = 1e-4; //!< below, a ratio of times says nothing
constexpr int FRESH_PERIODS = 10;         //!< what a peer tells counts so long
constexpr int HEARD_PERIODS = 3;          //!< who heard a peer within them hears it
constexpr float CLEARLY_APART = 0.2F;     //!< of two claims: more than four entries, or a term
constexpr uint32_t LOSS_WINDOW = 32; //!< heartbeats of which those are counted that are missing

/** @return seconds, rounded as in the data that models were trained on */
inline double
SecondsIn(std::chrono::nanoseconds span)
{
    return static_cast<double>(span.count()) * 1e-9;
}

inline std::chrono::nanoseconds
SpanOf(double seconds)
{
    return std::chrono::nanoseconds(std::llround(seconds * 1e9));
}

/** @return log2(1 + span / period), 0..10 */
inline float
InPeriods(std::chrono::nanoseconds span, std::chrono::nanoseconds period)
{
    const double periods = SecondsIn(std::max(span, span.zero())) / SecondsIn(period);
    return std::min(10.0F, static_cast<float>(std::log2(1 + periods)));
}

/** @return log2 of a ratio, -8..8 */
inline float
InOctaves(double ratio)
{
    return std::clamp(static_cast<float>(std::log2(ratio)), -8.0F, 8.0F);
}

/** @return how many octaves a time is above what is usual */
inline float
AboveUsual(float seconds, const RunningMedian& usual)
{
    return InOctaves((seconds + SMALLEST_SECONDS) / (usual.Get() + SMALLEST_SECONDS));
}

/** @return a count from 0 up on a scale from 0 to 1 */
inline float
Saturate(float x, float scale)
{
    return x / (x + scale);
}

} // namespace ns3::neural

#endif /* PANEL_SCALES_H */
