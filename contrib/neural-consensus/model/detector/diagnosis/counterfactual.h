// SPDX-License-Identifier: MIT
#ifndef COUNTERFACTUAL_H
#define COUNTERFACTUAL_H

#include "incident.h"
#include "model/detector/features/measurements.h"

#include <bitset>
#include <functional>
#include <map>

namespace ns3::neural
{

/** By their places in Measurements(). */
using MeasurementSet = std::bitset<MEASUREMENT_COUNT>;

/** The last second as it would have been with some measurements at their usual values. */
struct Counterfactual
{
    /** Changes a row of the pair in which the receiver of the path observes its sender. */
    void Apply(Path path, std::span<float> row) const;

    const std::map<Path, std::vector<float>>& usualRows; //!< of the pairs that it changes
    MeasurementSet putBack;
};

/** @return the log odds that a model gives an incident in each of the counterfactuals */
using Rescore =
    std::function<std::vector<float>(const Incident& incident, std::span<const Counterfactual>)>;

/** What has driven an incident. */
struct Attribution
{
    /** Up to three measurements with their shares of the odds, the largest first. */
    std::vector<std::pair<std::size_t, double>> drivers;
    Incident::Scores scores;
};

/**
 * A measurement's effect is the mean of two: by how much the odds fall if only it is put back, and
 * by how much they rise if all others are. Either alone would miss measurements that can stand in
 * for each other, or that count only together.
 *
 * @param incident whose odds the model gives
 * @param usualRows of the pairs in which its servers take part
 * @param candidates the measurements that the model sees, and that differ from their usual values
 * @param unusual those that are so at the incident's own place; others are named only without any
 * @param rescore the model
 */
Attribution Attribute(const Incident& incident,
                      const std::map<Path, std::vector<float>>& usualRows,
                      MeasurementSet candidates,
                      MeasurementSet unusual,
                      const Rescore& rescore);

} // namespace ns3::neural

#endif /* COUNTERFACTUAL_H */
