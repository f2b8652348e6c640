// SPDX-License-Identifier: MIT
#ifndef NEURAL_SILENCE_H
#define NEURAL_SILENCE_H

#include <array>

/**
 * @file
 * What the trace source Silence of a NeuralObserver reports.
 */
namespace ns3::neural
{

/**
 * Lengths that a silence of a peer is compared with, in s: exceeded by 1, 2, 4, 8, 16, 32 and 128
 * silences of any peer in the last twenty minutes and by 1 and 4 in the last one, by 1, 4, 16 and
 * 64 of this peer and by 1 and 4 in the last minute, and the heartbeat period.
 */
using SilenceScales = std::array<double, 16>;

/** A silence that has ended, and what it was to be compared with when it began. */
struct Silence
{
    double seconds{0};
    SilenceScales scales{};
};

} // namespace ns3::neural

#endif /* NEURAL_SILENCE_H */
