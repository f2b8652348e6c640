// SPDX-License-Identifier: MIT
#ifndef DETECTOR_CHOICE_H
#define DETECTOR_CHOICE_H

#include "ns3/failure-detector.h"
#include "ns3/neural-types.h"

#include <chrono>
#include <optional>
#include <string>
#include <utility>
#include <vector>

/**
 * @file
 * Parses the text of a neural detector, such as `neural:mistakes=1,classes=0`, for the option
 * --detector and for NeuralFailureDetectorHelper. doc/design/models.md has the rules.
 */
namespace ns3::neural
{

/** The name of the detector that runs an LSTM autoencoder. */
constexpr const char* LSTM_DETECTOR = "lstm";

/**
 * A parsed text of a neural detector. Each optional value overrides an attribute of
 * NeuralFailureDetector. The default stands for a scorer that a program has made.
 */
struct DetectorChoice
{
    std::string name{"neural"};               //!< or `lstm` or `alert-rules`
    std::string model;                        //!< file of the classifier; empty if it has none
    detection::DetectorParameters alertRules; //!< keys for MakeAlertRules()

    std::optional<bool> classes;                     //!< Classes
    std::optional<double> falseAlarms;               //!< FalseAlarms
    std::optional<std::string> forecast;             //!< Forecast; empty for no forecast
    std::optional<double> mistakes;                  //!< Mistakes
    std::optional<double> threshold;                 //!< SuspicionThreshold
    std::optional<std::chrono::nanoseconds> timeout; //!< HardTimeout

    std::string defaultForecast;    //!< applies if neither key nor attribute names a forecast
    bool needsSlownessAlarm{false}; //!< whether to set SlownessAlarm, unless a forecast decides
    bool tracesAllFeatures{true};   //!< whether observers trace the model's profile, or only CORE

    //! Causes and times for SetHold(), which override those of the model in this order
    std::vector<std::pair<std::string, std::string>> holds{};
    //! With `classifier=0`, the profile of the model, whose classifier is then left out
    std::optional<Profile> withoutClassifier{};
};

/** Chooses the model of a detector whose text names none. */
struct DefaultModels
{
    std::string file;                 //!< for `neural`; empty for a pretrained model
    Profile profile{Profile::VITALS}; //!< chooses among the pretrained models
    bool hasThreshold{false};         //!< whether the attribute SuspicionThreshold is set
};

/** Where keys were given, for messages. */
struct KeySource
{
    std::string name;          //!< begins each message, as "option --detector"
    std::string furtherKeys{}; //!< that this place also takes, each after a comma
};

/**
 * @param spec of `neural`, `lstm` or `alert-rules`
 * @param defaults for a detector without the key `model`
 * @param source for messages
 * @return the values of the keys, and what follows from them and from the model file
 * @throws std::invalid_argument in one line, for an unknown name or key, or a bad value
 * @throws std::runtime_error if the file of the model or of the forecast cannot be read
 */
DetectorChoice ReadDetectorChoice(const detection::DetectorSpec& spec,
                                  const DefaultModels& defaults,
                                  const KeySource& source);

/** @return whether a text begins with `neural`, `lstm` or `alert-rules`, and is no file's name */
bool NamesDetector(const std::string& text);

/** @return the file that `neural`, `lstm` or `lstm:model=FILE` stands for; other texts unchanged */
std::string ModelFileIn(const std::string& text);

} // namespace ns3::neural

#endif /* DETECTOR_CHOICE_H */
