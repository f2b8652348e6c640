// SPDX-License-Identifier: MIT
#ifndef RESOLVED_DETECTOR_H
#define RESOLVED_DETECTOR_H

#include "ns3/failure-detector.h"
#include "ns3/neural-types.h"

#include <chrono>
#include <optional>
#include <string>
#include <utility>
#include <vector>

/**
 * @file
 * Turns the text of a neural detector, such as `neural:false-positives=1,classes=0`, into what the
 * detector is. ResolveDetector() has all defaults and all rules for that; doc/design/models.md
 * explains them.
 */
namespace ns3::neural
{

/** The name of the detector that runs an LSTM autoencoder. */
constexpr const char* LSTM_DETECTOR = "lstm";

/** The name of the baseline that has an operator's alert rules in place of a model. */
constexpr const char* ALERT_RULES = "alert-rules";

/** What raises the suspicions of a neural detector. */
enum class Decider
{
    FORECAST,
    CLASSIFIER,
    TIMEOUT, //!< of the alert rules
};

/** What classifies for a neural detector. */
enum class Classifier
{
    MODEL,      //!< that of a model file, a Python file or a TorchScript module
    OF_PROGRAM, //!< a PeerScorer that the user's program has made
    RULES,      //!< the alert rules
    NONE,       //!< with the key `classifier=0`: the forecast and fixed rules give the classes
};

/** The settings that are both keys and attributes of NeuralFailureDetector. */
struct DetectorSettings
{
    bool classes{true};                 //!< `classes`, Classes
    double wrongReports{1};             //!< `wrong-reports`, FalseAlarms
    std::string forecast;               //!< `forecast`, Forecast; empty for none
    double falsePositives{0};           //!< `false-positives`, Mistakes; 0 for none
    double threshold{0};                //!< `threshold`, SuspicionThreshold; 0 for none
    std::chrono::nanoseconds timeout{}; //!< `timeout`, HardTimeout; 0 for none
};

/** What the user has said of a neural detector beside its text. */
struct DetectorContext
{
    std::string source;               //!< of the text; begins each message
    std::string furtherKeys{};        //!< that this source takes too, each after a comma
    DetectorSettings attributes{};    //!< which keys override
    std::string model{};              //!< of `neural` without that key; empty for a pretrained one
    std::optional<Profile> profile{}; //!< that the user has named
    bool hasOwnScorer{false};         //!< whether the program brings the classifier
    bool isStored{false};             //!< whether an INI file or a summary is the only source
};

/** What a neural detector is. */
struct ResolvedDetector
{
    std::string name; //!< `neural`, `lstm` or `alert-rules`

    Classifier classifier{Classifier::MODEL};
    std::string model;                        //!< file; empty for OF_PROGRAM and RULES
    detection::DetectorParameters alertRules; //!< keys for MakeAlertRules()
    //! Causes and times for SetHold(), which override those of the model in this order
    std::vector<std::pair<std::string, std::string>> holds;

    Decider decider{Decider::FORECAST};
    //! Has `forecast` and `falsePositives` if the forecast decides, and otherwise `threshold`
    DetectorSettings settings;
    //! Silence after which a classifier's detector without a timeout suspects a peer
    std::chrono::nanoseconds longestWait{};

    //! What its observer has to see. A classifier that is code names its features only once it is
    //! loaded, and then raises this profile to theirs.
    Profile profile{Profile::CORE};
    //! What its observer sees by the user's word, which no classifier may exceed
    std::optional<Profile> namedProfile;
};

/**
 * @param spec of `neural`, `lstm` or `alert-rules`
 * @param context what applies where the text is silent
 * @throws std::invalid_argument in one line, for an unknown key, a bad value or a contradiction
 * @throws std::runtime_error if the file of the model or of the forecast cannot be read
 */
ResolvedDetector ResolveDetector(const detection::DetectorSpec& spec,
                                 const DetectorContext& context);

/** @return whether it is `neural`, `lstm` or `alert-rules` */
bool IsNeuralDetector(const std::string& name);

/** @return the file that `neural`, `lstm` or `lstm:model=FILE` stands for; other texts unchanged */
std::string ModelFileIn(const std::string& text);

} // namespace ns3::neural

#endif /* RESOLVED_DETECTOR_H */
