// SPDX-License-Identifier: MIT
#ifndef RESOLVED_DETECTOR_H
#define RESOLVED_DETECTOR_H

#include "decider.h"
#include "holds.h"

#include "ns3/neural-types.h"

#include <optional>
#include <string>

/**
 * @file
 * Describes an installed neural detector for the summary of a run.
 */
namespace ns3::neural
{

/** The model and the decider that a detector has, after all keys and attributes. */
struct ResolvedDetector
{
    std::string model;                    //!< empty for alert rules and the program's own scorer
    Profile profile{Profile::VITALS};     //!< of the observers
    Decider decider{Decider::CLASSIFIER}; //!< of suspicions
    std::string forecast;                 //!< file or control, even if a threshold overrules it
    std::optional<ForecastOrigin> origin; //!< of the forecast, if it decides
    bool hasClassifier{true};             //!< false with the key `classifier=0`
    Holds holds{};
};

/** @return the decider in words, such as "the shipped forecast" */
std::string NameDecider(const ResolvedDetector& detector);

} // namespace ns3::neural

#endif /* RESOLVED_DETECTOR_H */
