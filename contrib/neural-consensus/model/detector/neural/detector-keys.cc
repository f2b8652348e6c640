// SPDX-License-Identifier: MIT
#include "detector-keys.h"

#include "forecast-factory.h"
#include "model/codec/text-values.h"

#include <stdexcept>
#include <utility>

namespace ns3::neural
{

namespace
{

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

void
CheckModelKey(const DetectorChoice& choice, const KeySource& source)
{
    const std::string model = ModelFileOf(choice);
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
Decider
ReadSuspectBy(const detection::DetectorParameters& keys, const KeySource& source)
{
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

/** Checks a key other than `model`, `threshold` and `suspect-by`. */
void
CheckKeyValue(const std::string& detector,
              const std::string& key,
              const std::string& value,
              const KeySource& source)
{
    if (key == "classes")
    {
        if (value != "0" && value != "1")
        {
            RefuseKey(source, "classes=" + value, "classes=0 or classes=1");
        }
    }
    else if (key == "false-alarms")
    {
        ReadKeyNumber(source, value, 1e-6, 1e6, "false-alarms from 1e-6 to 1e6");
    }
    else if (key == "mistakes")
    {
        ReadKeyNumber(source, value, 0, 1e6, "mistakes from 0 to 1e6");
    }
    else if (key == "timeout")
    {
        const auto timeout = codec::ParseTime(value);
        if (!timeout || *timeout < std::chrono::microseconds(1))
        {
            RefuseKey(source, "timeout=" + value, "a timeout of 1us or more, such as 150ms");
        }
    }
    else if (key == "forecast")
    {
        ForecasterOf(value); // refuses a file without one
    }
    else
    {
        throw std::invalid_argument(
            source.name + ": " + detector + " has no key '" + key +
            "', expected model, suspect-by, forecast, threshold, mistakes, timeout, classes, "
            "false-alarms" +
            source.furtherKeys + " or an attribute of ns3::NeuralFailureDetector as an option");
    }
}

} // namespace

DetectorChoice
ReadDetectorKeys(const detection::DetectorSpec& spec,
                 DetectorChoice choice,
                 const KeySource& source)
{
    const detection::DetectorParameters& keys = spec.parameters;
    const bool hasThreshold = keys.count("threshold") > 0;
    choice.name = spec.name;
    if (keys.count("model") > 0)
    {
        choice.model = keys.at("model");
    }
    if (hasThreshold)
    {
        choice.threshold =
            ReadKeyNumber(source, keys.at("threshold"), 0, 1, "a threshold from 0 to 1");
    }
    if (keys.count("suspect-by") > 0)
    {
        choice.suspectBy = ReadSuspectBy(keys, source);
    }
    CheckModelKey(choice, source);
    for (const auto& [key, value] : keys)
    {
        if (spec.name == LSTM_DETECTOR && (key == "forecast" || key == "mistakes") &&
            (hasThreshold || ResolveDetector(choice).scorerDecidesAlone))
        {
            throw std::invalid_argument(source.name +
                                        ": lstm with this model or threshold takes no key " + key +
                                        ", since its classifier decides");
        }
        if (key == "forecast" && hasThreshold)
        {
            throw std::invalid_argument(
                source.name + ": " + spec.name +
                " takes either a forecast, or a threshold at which the classifier decides");
        }
        if (key != "model" && key != "threshold" && key != "suspect-by")
        {
            CheckKeyValue(spec.name, key, value, source);
        }
    }
    return choice;
}

} // namespace ns3::neural
