// SPDX-License-Identifier: MIT
#include "resolved-detector.h"

#include "detector-keys.h"
#include "forecast-factory.h"
#include "model-file.h"
#include "scorer-factory.h"
#include "shipped-file.h"

#include <filesystem>
#include <iostream>
#include <stdexcept>

namespace ns3::neural
{

namespace
{

constexpr Profile USUAL_PROFILE = Profile::VITALS;
constexpr double USUAL_THRESHOLD = 0.5;
constexpr std::chrono::seconds LONGEST_WAIT_OF_CLASSIFIER{2};

/** @return whether a text begins with the name of a neural detector, and is no file's name */
bool
NamesDetector(const std::string& text)
{
    std::error_code error;
    return IsNeuralDetector(text.substr(0, text.find_first_of(":,"))) &&
           !std::filesystem::is_regular_file(text, error);
}

/** @return the attributes, as far as no key overrides them */
DetectorSettings
SettingsOf(const DetectorKeys& keys, const DetectorSettings& attributes)
{
    const bool namesForecast = keys.suspectBy == Decider::FORECAST || keys.classifier == false;
    const bool namesClassifier = keys.suspectBy == Decider::CLASSIFIER;
    return {keys.classes.value_or(attributes.classes),
            keys.wrongReports.value_or(attributes.wrongReports),
            keys.forecast.value_or(namesClassifier ? "" : attributes.forecast),
            keys.falsePositives.value_or(attributes.falsePositives),
            keys.threshold.value_or(namesForecast ? 0 : attributes.threshold),
            keys.timeout.value_or(attributes.timeout)};
}

std::string
ChooseModel(const std::string& name,
            const DetectorKeys& keys,
            const DetectorSettings& settings,
            const DetectorContext& context)
{
    const Profile profile = context.profile.value_or(USUAL_PROFILE);
    if (!keys.model && name == LSTM_DETECTOR)
    {
        // A threshold asks for the LSTM that was trained to decide by itself.
        const bool hasThreshold = (keys.threshold || settings.threshold > 0) && !keys.suspectBy;
        const bool seesVitals = profile == Profile::VITALS && !hasThreshold;
        return ShippedFile(seesVitals ? "models/lstm-vitals.ncm" : "models/lstm.ncm");
    }
    if (!keys.model && context.model.empty())
    {
        return ShippedFile("models/" + ProfileNames()[static_cast<std::size_t>(profile)] + ".ncm");
    }
    std::string model = keys.model.value_or(context.model);
    if (model.empty())
    {
        throw std::invalid_argument(
            context.source + ": " + name +
            " has an empty model: expected a file that train-detector wrote");
    }
    if (model != name && NamesDetector(model))
    {
        throw std::invalid_argument("the model of " + name + " is '" + model +
                                    "': expected a file, or the detector " +
                                    model.substr(0, model.find_first_of(":,")) + " in its place");
    }
    return model;
}

/** @return the setting that asks for the forecast's suspicions, in words; empty if none does */
std::string
WhatAsksForForecast(const DetectorKeys& keys, const DetectorSettings& settings)
{
    if (settings.falsePositives > 0)
    {
        return keys.falsePositives ? "false-positives" : "the attribute Mistakes";
    }
    return keys.suspectBy == Decider::FORECAST ? "suspect-by=forecast"
           : keys.classifier == false          ? "classifier=0"
           : keys.forecast                     ? "the key forecast"
                                               : "";
}

/** @return the setting that asks for the classifier's suspicions, likewise */
std::string
WhatAsksForClassifier(const DetectorKeys& keys, const DetectorSettings& settings)
{
    if (settings.threshold > 0)
    {
        return keys.threshold ? "threshold" : "the attribute SuspicionThreshold";
    }
    return keys.suspectBy == Decider::CLASSIFIER ? "suspect-by=classifier" : "";
}

/** @param file the detector's model, if it is a model file */
Decider
ChooseDecider(const std::string& name,
              const DetectorKeys& keys,
              const DetectorSettings& settings,
              const std::optional<StoredModel>& file,
              const DetectorContext& context)
{
    const std::string forForecast = WhatAsksForForecast(keys, settings);
    const std::string forClassifier = WhatAsksForClassifier(keys, settings);
    if (!forForecast.empty() && !forClassifier.empty())
    {
        const std::string contradiction =
            context.source + ": " + forForecast + " lets the forecast of " + name +
            " raise suspicions, and " + forClassifier + " its classifier: ";
        if (!context.isStored)
        {
            throw std::invalid_argument(contradiction + "expected only one of them");
        }
        std::cerr << contradiction << "this stored run gets the forecast" << std::endl;
    }
    if (!forForecast.empty() || !forClassifier.empty())
    {
        return forForecast.empty() ? Decider::CLASSIFIER : Decider::FORECAST;
    }
    // An LSTM is trained to decide by itself, unless its file says otherwise.
    const bool hasForecast = name == LSTM_DETECTOR
                                 ? file && file->forecastDecides
                                 : !settings.forecast.empty() || (file && file->forecast);
    return hasForecast ? Decider::FORECAST : Decider::CLASSIFIER;
}

/** Gives the decider its defaults, and clears the settings of the other one. */
void
CompleteSettings(ResolvedDetector& detector, bool modelHasForecast)
{
    DetectorSettings& settings = detector.settings;
    if (detector.decider != Decider::FORECAST)
    {
        settings.forecast = "";
        settings.falsePositives = 0;
        settings.threshold = settings.threshold > 0 ? settings.threshold : USUAL_THRESHOLD;
        detector.longestWait = LONGEST_WAIT_OF_CLASSIFIER;
        return;
    }
    if (settings.forecast.empty())
    {
        settings.forecast = modelHasForecast ? detector.model : ShippedFile(PRETRAINED_FORECAST);
    }
    else
    {
        ForecasterOf(settings.forecast); // refuses a file without one
    }
    settings.falsePositives =
        settings.falsePositives > 0 ? settings.falsePositives : USUAL_MISTAKES;
    settings.threshold = 0;
}

} // namespace

ResolvedDetector
ResolveDetector(const detection::DetectorSpec& spec, const DetectorContext& context)
{
    ResolvedDetector detector;
    detector.name = spec.name;
    detector.namedProfile = context.profile;
    if (spec.name == ALERT_RULES)
    {
        if (context.profile.value_or(Profile::VITALS) != Profile::VITALS)
        {
            throw std::invalid_argument(
                context.source + ": alert-rules needs host metrics: expected --profile=vitals");
        }
        detector.classifier = Classifier::RULES;
        detector.alertRules = spec.parameters;
        detector.decider = Decider::TIMEOUT;
        detector.settings = context.attributes;
        detector.profile = Profile::VITALS;
        CompleteSettings(detector, false);
        return detector;
    }

    const DetectorKeys keys = ReadDetectorKeys(spec, context);
    detector.holds = keys.holds;
    detector.settings = SettingsOf(keys, context.attributes);
    std::optional<StoredModel> file;
    if (context.hasOwnScorer)
    {
        detector.classifier = Classifier::OF_PROGRAM;
    }
    else
    {
        detector.classifier = keys.classifier == false ? Classifier::NONE : Classifier::MODEL;
        detector.model = ChooseModel(spec.name, keys, detector.settings, context);
        file = IsModelFile(detector.model) ? std::optional(ReadModelFile(detector.model))
                                           : std::nullopt;
    }
    detector.decider = ChooseDecider(spec.name, keys, detector.settings, file, context);
    CompleteSettings(detector, file && file->forecast);
    detector.profile = file ? file->config.profile
                       : detector.classifier == Classifier::NONE
                           ? context.profile.value_or(USUAL_PROFILE)
                           : Profile::CORE;
    return detector;
}

bool
IsNeuralDetector(const std::string& name)
{
    return name == "neural" || name == LSTM_DETECTOR || name == ALERT_RULES;
}

std::string
ModelFileIn(const std::string& text)
{
    if (!NamesDetector(text))
    {
        return text;
    }
    if (text == "neural" || text == LSTM_DETECTOR)
    {
        return ChooseModel(text, {}, {}, {});
    }
    const std::string lstmWithModel = "lstm:model=";
    return text.starts_with(lstmWithModel) ? text.substr(lstmWithModel.size()) : text;
}

} // namespace ns3::neural
