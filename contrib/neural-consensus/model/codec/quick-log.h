// SPDX-License-Identifier: MIT
#ifndef QUICK_LOG_H
#define QUICK_LOG_H

#include <algorithm>
#include <bit>
#include <cmath>
#include <cstdint>

namespace ns3::codec
{

/**
 * The natural logarithm of a number above 0, exact to 1e-6 and the same on every machine. Loops
 * over it become vector instructions, unlike those over std::log().
 */
inline float
QuickLog(float x)
{
    constexpr int32_t ROOT_OF_HALF = 0x3F3504F3; // its bits
    constexpr int32_t OCTAVE = 1 << 23;
    const auto bits = std::bit_cast<int32_t>(x);
    // Whole octaves are in the exponent of the float, and the rest is within half an octave of 1.
    const int32_t octaves = (bits - ROOT_OF_HALF) >> 23;
    const auto rest = std::bit_cast<float>(bits - octaves * OCTAVE);
    const float z = (rest - 1) / (rest + 1);
    const float square = z * z;
    return static_cast<float>(octaves) * 0.693147181F +
           2 * z * (1 + square * (1.0F / 3 + square * (1.0F / 5 + square * (1.0F / 7))));
}

/** asinh(x), as exact and as quick as QuickLog(). Beyond 1e18 it no longer grows. */
inline float
QuickAsinh(float x)
{
    const float size = std::min(std::abs(x), 1e18F);
    return std::copysign(QuickLog(size + std::sqrt(size * size + 1)), x);
}

} // namespace ns3::codec

#endif /* QUICK_LOG_H */
