// SPDX-License-Identifier: MIT
#ifndef RESOLVED_DETECTOR_H
#define RESOLVED_DETECTOR_H

#include "decider.h"

#include "ns3/neural-types.h"

#include <optional>
#include <string>

/**
 * @file
 * Turns what a user says about a neural detector into its model and its decider. Options, the
 * helper and the summary of a run all ask here. doc/training.md has the
 * results.
 */
namespace ns3::neural
{

/** The name of the detector that runs an LSTM autoencoder. */
constexpr const char* LSTM_DETECTOR = "lstm";

/** What a user has said about a neural detector, by keys or by attributes. */
struct DetectorChoice
{
    std::string name{"neural"};          //!< or `lstm` or `alert-rules`
    std::optional<std::string> model;    //!< unset: a shipped file; empty: the program's own scorer
    Profile profile{Profile::VITALS};    //!< of the observers, which chooses the shipped file
    std::optional<std::string> forecast; //!< unset: that of the model; empty: none
    std::optional<double> threshold;     //!< SuspicionThreshold, if the user has given it
    double mistakes{0};                  //!< Mistakes
    std::optional<Decider> suspectBy{};  //!< FORECAST or CLASSIFIER, which overrules the above
};

/** What a DetectorChoice comes to. */
struct ResolvedDetector
{
    std::string model;                    //!< empty for alert rules and the program's own scorer
    Profile profile{Profile::VITALS};     //!< of the observers
    Decider decider{Decider::CLASSIFIER}; //!< of suspicions
    std::string forecast;                 //!< file or control, even if a threshold overrules it
    std::optional<ForecastOrigin> origin; //!< of the forecast, if it decides
    bool scorerDecidesAlone{false};       //!< whether Forecast and Mistakes are ignored
    bool needsSlownessAlarm{false};       //!< whether the helper sets SlownessAlarm
};

/** @throws std::runtime_error as ReadModelFile() */
ResolvedDetector ResolveDetector(const DetectorChoice& choice);

/** @return ResolvedDetector::model, without reading the file */
std::string ModelFileOf(const DetectorChoice& choice);

/** @return whether a text begins with `neural`, `lstm` or `alert-rules`, and is no file's name */
bool NamesDetector(const std::string& text);

/** @return the file that `neural`, `lstm` or `lstm:model=FILE` stands for; other texts unchanged */
std::string ModelFileIn(const std::string& text);

/** @return the decider in words, such as "the shipped forecast" */
std::string NameDecider(const ResolvedDetector& detector);

} // namespace ns3::neural

#endif /* RESOLVED_DETECTOR_H */
