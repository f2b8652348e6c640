// SPDX-License-Identifier: MIT
#ifndef EQUAL_RATES_H
#define EQUAL_RATES_H

#include "model/detector/classical/qos-statistics.h"

#include "ns3/failure-detector.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

/**
 * @file
 * Compares detectors where they are wrong equally often. Each has one key that trades speed for
 * wrong suspicions, its *knob*. Settings are tried in a few replays, each closer to the rates than
 * the one before; no figure is interpolated.
 */
namespace ns3
{

/** A setting of a detector, and how it did over all pairs. */
struct TriedSetting
{
    detection::DetectorSpec spec;
    detection::QosStatistics qos;
};

/** The quickest setting of a detector that is wrong at most so often. */
struct AtRate
{
    double rate{0};                   //!< wrong suspicions an hour of a pair
    detection::DetectorSpec detector; //!< without its knob
    std::optional<TriedSetting> best; //!< nothing where every setting is wrong more often
};

/** Replays settings side by side, and returns how each did, in their order. */
using TrySettings = std::function<std::vector<detection::QosStatistics>(
    const std::vector<detection::DetectorSpec>& settings)>;

/**
 * @param detectors with one value a key. One that has a value for its knob, or no known knob, is
 *        tried as it is, and competes with those that differ in the knob alone, or have its name.
 * @param rates of wrong suspicions, an hour of a pair
 * @param period the shortest of the heartbeats
 * @param replay the recording
 * @return by rate, and then by detector
 */
std::vector<AtRate> CompareAtEqualRates(const std::vector<detection::DetectorSpec>& detectors,
                                        const std::vector<double>& rates,
                                        Nanos period,
                                        const TrySettings& replay);

} // namespace ns3

#endif /* EQUAL_RATES_H */
