// SPDX-License-Identifier: MIT
#ifndef QUICK_EXP_H
#define QUICK_EXP_H

#include <algorithm>
#include <bit>
#include <cstdint>

namespace ns3::codec
{

/**
 * e to the power of x, exact to 1e-6 of the result, the same on every machine. Loops over it become
 * vector instructions, unlike those over std::exp().
 */
inline float
QuickExp(float x)
{
    constexpr int32_t LARGEST = 0x42AE0000; // the bits of 87
    constexpr float PER_OCTAVE = 1.44269504F;
    constexpr float ROUNDS =
        12582912; // added to a float, it leaves a whole number in the last bits
    // Held to -87..87 by its bits: a comparison of floats may trap, so it would stay a branch.
    const auto given = std::bit_cast<int32_t>(x);
    x = std::bit_cast<float>((given & INT32_MIN) | std::min(given & INT32_MAX, LARGEST));
    const float octaves = x * PER_OCTAVE;
    const float shifted = octaves + ROUNDS;
    const float rest = (octaves - (shifted - ROUNDS)) * 0.693147181F; // up to half an octave
    // Taylor's series of the rest, and the octaves as the exponent of the float.
    const float power =
        1 +
        rest * (1 + rest * (1.0F / 2 +
                            rest * (1.0F / 6 + rest * (1.0F / 24 + rest * (1.0F / 120 +
                                                                           rest * (1.0F / 720))))));
    const auto whole = std::bit_cast<uint32_t>(shifted);
    return std::bit_cast<float>(std::bit_cast<uint32_t>(power) + (whole << 23U));
}

/** @return 1 / (1 + exp(-x)) */
inline float
QuickSigmoid(float x)
{
    return 1 / (1 + QuickExp(-x));
}

/** @return tanh(x) */
inline float
QuickTanh(float x)
{
    return 2 * QuickSigmoid(2 * x) - 1;
}

} // namespace ns3::codec

#endif /* QUICK_EXP_H */
