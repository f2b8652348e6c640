#ifndef SILENCE_LIMIT_H
#define SILENCE_LIMIT_H

#include "model/detector/features/silence-history.h"

#include <array>
#include <cstddef>

/**
 * @file
 * How long a silence is put up with: by a small network that has learnt from healthy peers in many
 * networks how much longer than those of the record the next silence may be.
 */
namespace ns3::neural
{

/** The network: tanh units and a linear part, whose sum is the logarithm of a rate. */
struct SilenceWeights
{
    static constexpr std::size_t INPUTS = std::tuple_size_v<SilenceScales>;
    static constexpr std::size_t UNITS = 16;

    std::array<std::array<float, INPUTS>, UNITS> hidden; //!< of each unit
    std::array<float, UNITS> hiddenBias;
    std::array<float, UNITS> output;
    std::array<float, INPUTS> linear;
    float bias;
};

/** @return the weights that the project has learnt, for models of version 4 and earlier */
const SilenceWeights& LearntSilenceWeights();

/**
 * @param scales of the silence
 * @param seconds how long it may last
 * @param weights of the network
 * @return how often in an hour a healthy peer is silent for longer
 */
double SilencesPerHour(const SilenceScales& scales,
                       double seconds,
                       const SilenceWeights& weights = LearntSilenceWeights());

/**
 * @param scales of the silence
 * @param perHour above 0
 * @param weights of the network
 * @return the silence in s that a healthy peer exceeds no more often than that; at most three times
 *         the longest of the record
 */
double ToleratedSilence(const SilenceScales& scales,
                        double perHour,
                        const SilenceWeights& weights = LearntSilenceWeights());

} // namespace ns3::neural

#endif /* SILENCE_LIMIT_H */
