#ifndef ADAPTATION_H
#define ADAPTATION_H

#include "training.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace ns3::neural
{

struct Calibration; // calibration.h

/** What is known of the runs of another deployment that a model is adapted to. */
enum class Known : uint8_t
{
    NOTHING, //!< what is measured: how often each class occurs
    HEALTHY, //!< that nothing went wrong: the weights learn that, and what is anomalous
    LABELS   //!< the class of each peer at each tick: the weights go on learning
};

/** @return the names, in order, as in options */
const std::vector<std::string>& KnownNames();

/** @throws std::invalid_argument naming the text and what there is */
Known ParseKnown(const std::string& name);

/**
 * @param dataset outlives the result
 * @param runs how many of its first runs are those of the deployment
 * @return all their windows that count, on both sides
 * @throws std::invalid_argument where there is none
 */
TrainingData WindowsToAdaptTo(const WindowDataset& dataset, std::size_t runs);

/**
 * Leaves so many episodes of each class to learn from, as if no more had been labelled. Healthy
 * ones last a minute (AssignEpisodes()).
 * @param data whose training windows become fewer
 * @param most episodes of a class, at least 1
 * @param seed of the draw
 */
void KeepEpisodes(TrainingData& data, std::size_t most, uint64_t seed);

/** @return how much of each class there is to learn from */
std::array<double, CLASS_COUNT> CountClasses(const TrainingData& data);

/**
 * @param start what was measured of the model that learns on
 * @param labelled how much of each class it is shown
 * @return weights by which it goes on to expect classes as often as before, so that its offsets
 *         stay right
 */
std::array<float, CLASS_COUNT> WeightsToGoOn(const Calibration& start,
                                             const std::array<double, CLASS_COUNT>& labelled);

} // namespace ns3::neural

#endif /* ADAPTATION_H */
