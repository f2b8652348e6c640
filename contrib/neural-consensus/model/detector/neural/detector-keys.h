// SPDX-License-Identifier: MIT
#ifndef DETECTOR_KEYS_H
#define DETECTOR_KEYS_H

#include "resolved-detector.h"

namespace ns3::neural
{

/** The keys in the text of `neural` or `lstm`, as doc/reference/options.md lists them. */
struct DetectorKeys
{
    std::optional<std::string> model;
    std::optional<bool> classes;
    std::optional<bool> classifier;
    std::optional<Decider> suspectBy;
    std::optional<std::string> forecast;
    std::optional<double> falsePositives;
    std::optional<double> threshold;
    std::optional<double> wrongReports;
    std::optional<std::chrono::nanoseconds> timeout;
    std::vector<std::pair<std::string, std::string>> holds; //!< as in ResolvedDetector
};

/**
 * Reads each key by itself, and draws no conclusion.
 * @throws std::invalid_argument in one line, for an unknown key or a bad value
 */
DetectorKeys ReadDetectorKeys(const detection::DetectorSpec& spec, const DetectorContext& context);

} // namespace ns3::neural

#endif /* DETECTOR_KEYS_H */
