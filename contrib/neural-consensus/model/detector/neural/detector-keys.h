// SPDX-License-Identifier: MIT
#ifndef DETECTOR_KEYS_H
#define DETECTOR_KEYS_H

#include "resolved-detector.h"

#include "ns3/failure-detector.h"

#include <string>

/**
 * @file
 * The keys of `neural` and `lstm`, as in `neural:mistakes=1,classes=0`. The option --detector and
 * NeuralFailureDetectorHelper::Install() both read them here.
 */
namespace ns3::neural
{

/** Where keys were given, for messages. */
struct KeySource
{
    std::string name;          //!< begins each message, as "option --detector"
    std::string furtherKeys{}; //!< that this place also takes, each after a comma
};

/**
 * @param spec of `neural` or `lstm`
 * @param choice what applies to a detector without keys
 * @param source for messages
 * @return the choice with the detector's name, and with its keys `model`, `threshold` and
 *         `suspect-by`
 * @throws std::invalid_argument in one line, for an unknown key or a bad value
 * @throws std::runtime_error if a file that the keys depend on cannot be read
 */
DetectorChoice ReadDetectorKeys(const detection::DetectorSpec& spec,
                                DetectorChoice choice,
                                const KeySource& source);

} // namespace ns3::neural

#endif /* DETECTOR_KEYS_H */
