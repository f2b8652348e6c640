// SPDX-License-Identifier: MIT
#ifndef DETECTOR_REQUEST_H
#define DETECTOR_REQUEST_H

#include "resolved-detector.h"

#include "ns3/failure-detector.h"

#include <string>
#include <vector>

/**
 * @file
 * Reads lists of detectors of all kinds, for the option --detector and for
 * NeuralFailureDetectorHelper.
 */
namespace ns3
{

/** What runs a detector that was asked for. */
enum class DetectorKind
{
    CLASSICAL, //!< FailureDetectorBank, on heartbeats
    SWIM,      //!< SwimApplication, on messages of its own
    NEURAL     //!< NeuralFailureDetector, on heartbeats
};

/** A detector that was asked for. */
struct DetectorRequest
{
    std::string text; //!< NAME[:key=value,...]
    detection::DetectorSpec spec;
    DetectorKind kind{DetectorKind::CLASSICAL};
    std::string label; //!< in files: the name, for a further one of the name all of the text
    neural::ResolvedDetector resolved{}; //!< of the kind NEURAL
};

/** @return whether it is a neural detector that says more than whom it suspects */
bool ReportsClasses(const DetectorRequest& detector);

/** @return whether any of them is run by this */
bool WantsDetector(const std::vector<DetectorRequest>& detectors, DetectorKind kind);

/**
 * Takes lists of detectors apart, without a look at what they are.
 * @param texts each NAME[:key=value,...][,NAME...]
 * @return NAME[:key=value,...] each
 * @throws std::invalid_argument where a list begins with a key
 */
std::vector<std::string> SplitDetectors(const std::vector<std::string>& texts);

/** @return the detector that files or options call by this name; null if there is none */
const DetectorRequest* FindDetector(const std::vector<DetectorRequest>& detectors,
                                    const std::string& name);

/**
 * Reads a detector, and adds it behind the others.
 * @param detectors that were read
 * @param text NAME[:key=value,...]
 * @param context of the text
 * @param furtherNames that its source takes too, each after a comma
 * @return the new detector, with good keys and values; a neural one has the key `model`
 * @throws std::invalid_argument with one line that names what is wrong and what was expected
 */
const DetectorRequest& AddDetector(std::vector<DetectorRequest>& detectors,
                                   const std::string& text,
                                   const neural::DetectorContext& context,
                                   const std::string& furtherNames = "");

} // namespace ns3

#endif /* DETECTOR_REQUEST_H */
