#ifndef DETECTOR_OPTIONS_H
#define DETECTOR_OPTIONS_H

#include "model/detector/neural/detector-choice.h"

#include "ns3/failure-detector.h"

#include <string>
#include <vector>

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
    neural::DetectorChoice choice{}; //!< the parsed text of a neural detector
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

/**
 * Reads all that was given for --detector.
 * @param texts each NAME[:key=value,...][,NAME...]
 * @param models for neural detectors that name none
 * @return the detectors, known and with good keys and values; neural ones have the key `model`
 * @throws std::invalid_argument with one line that names what is wrong and what was expected
 */
std::vector<DetectorRequest> ReadDetectors(const std::vector<std::string>& texts,
                                           const neural::DefaultModels& models);

/** An option that takes detectors, for messages. */
struct DetectorOption
{
    std::string name{"detector"};
    std::string others{}; //!< what else it takes, each after a comma
};

/**
 * Reads a detector that an option asks for besides those of --detector.
 * @param detectors that were read; a new one is added behind them
 * @param text NAME[:key=value,...], or what files call one of them
 * @param models as for ReadDetectors()
 * @param option that asks for it
 * @return the detector among all
 * @throws std::invalid_argument as ReadDetectors()
 */
const DetectorRequest& FindOrAddDetector(std::vector<DetectorRequest>& detectors,
                                         const std::string& text,
                                         const neural::DefaultModels& models,
                                         const DetectorOption& option);

} // namespace ns3

#endif /* DETECTOR_OPTIONS_H */
