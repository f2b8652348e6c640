// SPDX-License-Identifier: MIT
#include "detector-choice.h"

#include "decider.h"
#include "forecast-factory.h"
#include "model-file.h"
#include "model/codec/text-values.h"
#include "scorer-factory.h"
#include "shipped-file.h"

#include <filesystem>
#include <stdexcept>
#include <utility>

namespace ns3::neural
{

namespace
{

bool
IsDetectorName(const std::string& name)
{
    return name == "neural" || name == LSTM_DETECTOR || name == "alert-rules";
}

[[noreturn]] void
RefuseKey(const KeySource& source, const std::string& value, const std::string& expected)
{
    throw std::invalid_argument(source.name + ": '" + value + "' is not " + expected);
}

double
ReadKeyNumber(const KeySource& source,
              const std::string& text,
              double least,
              double most,
              const std::string& expected)
{
    const std::optional<double> value = codec::ParseNumber(text);
    if (!value || *value < least || *value > most)
    {
        RefuseKey(source, text, expected);
    }
    return *value;
}

/** @return the model of `neural` or `lstm` without the key `model` */
std::string
DefaultModelOf(const std::string& name, const DefaultModels& defaults)
{
    if (name == LSTM_DETECTOR)
    {
        // A threshold asks for the LSTM that was trained to decide by itself.
        const bool seesVitals = defaults.profile == Profile::VITALS && !defaults.hasThreshold;
        return ShippedFile(seesVitals ? "models/lstm-vitals.ncm" : "models/lstm.ncm");
    }
    const std::string& profile = ProfileNames()[static_cast<std::size_t>(defaults.profile)];
    return defaults.file.empty() ? ShippedFile("models/" + profile + ".ncm") : defaults.file;
}

void
CheckModelName(const DetectorChoice& choice, const KeySource& source)
{
    const std::string& model = choice.model;
    if (model.empty())
    {
        throw std::invalid_argument(
            source.name + ": " + choice.name +
            " has an empty model: expected a file that train-detector wrote");
    }
    if (model != choice.name && NamesDetector(model))
    {
        throw std::invalid_argument("the model of " + choice.name + " is '" + model +
                                    "': expected a file, or the detector " +
                                    model.substr(0, model.find_first_of(":,")) + " in its place");
    }
}

/** @return the value of `suspect-by`; refuses keys that only the other network would use */
std::optional<Decider>
ReadSuspectBy(const detection::DetectorParameters& keys, const KeySource& source)
{
    if (keys.count("suspect-by") == 0)
    {
        return std::nullopt;
    }
    const std::string& value = keys.at("suspect-by");
    if (value != "forecast" && value != "classifier")
    {
        RefuseKey(source, "suspect-by=" + value, "suspect-by=forecast or suspect-by=classifier");
    }
    const bool isForecast = value == "forecast";
    for (const auto& [key, isOfForecast] :
         {std::pair{"forecast", true}, {"mistakes", true}, {"threshold", false}})
    {
        if (keys.count(key) > 0 && isOfForecast != isForecast)
        {
            throw std::invalid_argument(source.name + ": suspect-by=" + value + " takes no key " +
                                        key + ", which belongs to the " +
                                        (isOfForecast ? "forecast" : "classifier"));
        }
    }
    return isForecast ? Decider::FORECAST : Decider::CLASSIFIER;
}

bool
ReadSwitch(const std::string& key, const std::string& value, const KeySource& source)
{
    if (value != "0" && value != "1")
    {
        RefuseKey(source, key + "=" + value, key + "=0 or " + key + "=1");
    }
    return value == "1";
}

/** @return the value of `classifier`; refuses keys that need a classifier if there is none */
bool
ReadHasClassifier(const detection::DetectorParameters& keys, const KeySource& source)
{
    if (keys.count("classifier") == 0 || ReadSwitch("classifier", keys.at("classifier"), source))
    {
        return true;
    }
    if (keys.count("threshold") > 0 || ReadSuspectBy(keys, source) == Decider::CLASSIFIER)
    {
        throw std::invalid_argument(
            source.name + ": classifier=0 takes neither threshold nor suspect-by=classifier");
    }
    return false;
}

void
ReadHold(const std::string& cause,
         const std::string& time,
         const KeySource& source,
         DetectorChoice& choice)
{
    try
    {
        Holds checked{};
        SetHold(checked, cause, time);
    }
    catch (const std::invalid_argument& error)
    {
        throw std::invalid_argument(source.name + ": " + error.what());
    }
    // The hold of one cause overrides that of all.
    choice.holds.emplace(cause.empty() ? choice.holds.begin() : choice.holds.end(), cause, time);
}

/** Reads a key other than `model`, `threshold`, `classifier` and `suspect-by` into the choice. */
void
ReadKey(const std::string& key,
        const std::string& value,
        const KeySource& source,
        DetectorChoice& choice)
{
    if (key == "classes")
    {
        choice.classes = ReadSwitch(key, value, source);
    }
    else if (const std::optional<std::string> cause = CauseOfHoldKey(key))
    {
        ReadHold(*cause, value, source, choice);
    }
    else if (key == "false-alarms")
    {
        choice.falseAlarms = ReadKeyNumber(source,
                                           value,
                                           1e-6,
                                           1e6,
                                           "wrong-reports (or false-alarms) from 1e-6 to 1e6");
    }
    else if (key == "mistakes")
    {
        choice.mistakes =
            ReadKeyNumber(source, value, 0, 1e6, "false-positives (or mistakes) from 0 to 1e6");
    }
    else if (key == "timeout")
    {
        choice.timeout = codec::ParseTime(value);
        if (!choice.timeout || *choice.timeout < std::chrono::microseconds(1))
        {
            RefuseKey(source, "timeout=" + value, "a timeout of 1us or more, such as 150ms");
        }
    }
    else if (key == "forecast")
    {
        if (choice.threshold)
        {
            throw std::invalid_argument(
                source.name + ": " + choice.name +
                " takes either a forecast, or a threshold at which the classifier decides");
        }
        ForecasterOf(value); // refuses a file without one
        choice.forecast = value;
    }
    else
    {
        throw std::invalid_argument(
            source.name + ": " + choice.name + " has no key '" + key +
            "', expected model, suspect-by, forecast, threshold, false-positives (or mistakes), "
            "timeout, classes, classifier, hold, CAUSE-hold, wrong-reports (or false-alarms)" +
            source.furtherKeys + " or an attribute of ns3::NeuralFailureDetector as an option");
    }
}

bool
HasForecast(const std::string& model)
{
    return IsModelFile(model) && ReadModelFile(model).forecast.has_value();
}

/** @return whether it is `lstm` with a model that was trained to decide without a forecast */
bool
IsLstmWithoutForecast(const DetectorChoice& choice)
{
    return choice.name == LSTM_DETECTOR &&
           !(IsModelFile(choice.model) && ReadModelFile(choice.model).forecastDecides);
}

/** Overrides the attributes that would keep the scorer from deciding on suspicions. */
void
LetScorerDecide(DetectorChoice& choice)
{
    choice.forecast = "";
    choice.mistakes = 0;
}

/** Adds what `suspect-by` and the model file imply for the attributes. */
void
ChooseDecider(std::optional<Decider> suspectBy, DetectorChoice& choice)
{
    if (suspectBy == Decider::FORECAST)
    {
        choice.threshold = 0;
        choice.defaultForecast =
            HasForecast(choice.model) ? choice.model : ShippedFile("models/core.ncm");
    }
    else if (suspectBy == Decider::CLASSIFIER || IsLstmWithoutForecast(choice))
    {
        LetScorerDecide(choice);
    }
    else if (choice.name == LSTM_DETECTOR)
    {
        choice.defaultForecast = choice.model;
    }
    else
    {
        choice.defaultForecast = HasForecast(choice.model) ? choice.model : "";
        // Such files have always had this rule beside their classifier.
        choice.needsSlownessAlarm = !IsPython(choice.model);
    }
}

} // namespace

DetectorChoice
ReadDetectorChoice(const detection::DetectorSpec& spec,
                   const DefaultModels& defaults,
                   const KeySource& source)
{
    if (!IsDetectorName(spec.name))
    {
        throw std::invalid_argument(source.name + ": detector '" + spec.name +
                                    "': expected neural, lstm or alert-rules");
    }
    const detection::DetectorParameters& keys = spec.parameters;
    DetectorChoice choice;
    choice.name = spec.name;
    if (spec.name == "alert-rules")
    {
        choice.alertRules = keys;
        choice.tracesAllFeatures = false;
        LetScorerDecide(choice);
        return choice;
    }

    if (keys.count("threshold") > 0)
    {
        choice.threshold =
            ReadKeyNumber(source, keys.at("threshold"), 0, 1, "a threshold from 0 to 1");
    }
    const bool hasClassifier = ReadHasClassifier(keys, source);
    const std::optional<Decider> suspectBy =
        hasClassifier ? ReadSuspectBy(keys, source) : Decider::FORECAST;
    const bool hasThreshold = choice.threshold || defaults.hasThreshold;
    const bool namesModel = keys.count("model") > 0;
    choice.model =
        namesModel ? keys.at("model")
                   : DefaultModelOf(spec.name,
                                    {defaults.file, defaults.profile, hasThreshold && !suspectBy});
    CheckModelName(choice, source);

    for (const auto& [key, value] : keys)
    {
        if (spec.name == LSTM_DETECTOR && (key == "forecast" || key == "mistakes") && !suspectBy &&
            (choice.threshold || IsLstmWithoutForecast(choice)))
        {
            throw std::invalid_argument(source.name +
                                        ": lstm with this model or threshold takes no key " + key +
                                        ", since its classifier decides");
        }
        if (key != "model" && key != "threshold" && key != "classifier" && key != "suspect-by")
        {
            ReadKey(key, value, source, choice);
        }
    }
    ChooseDecider(suspectBy, choice);
    if (!hasClassifier)
    {
        choice.withoutClassifier = IsModelFile(choice.model)
                                       ? ReadModelFile(choice.model).config.profile
                                       : defaults.profile;
    }
    // A text that resets the threshold to 0 counts as naming its model.
    choice.tracesAllFeatures = namesModel || (hasThreshold && choice.threshold == 0);
    return choice;
}

bool
NamesDetector(const std::string& text)
{
    std::error_code error;
    return IsDetectorName(text.substr(0, text.find_first_of(":,"))) &&
           !std::filesystem::is_regular_file(text, error);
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
        return DefaultModelOf(text, {});
    }
    const std::string lstmWithModel = "lstm:model=";
    return text.rfind(lstmWithModel, 0) == 0 ? text.substr(lstmWithModel.size()) : text;
}

} // namespace ns3::neural
