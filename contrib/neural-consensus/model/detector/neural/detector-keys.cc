// SPDX-License-Identifier: MIT
#include "detector-keys.h"

#include "holds.h"
#include "model/codec/text-values.h"

#include <stdexcept>

namespace ns3::neural
{

namespace
{

[[noreturn]] void
RefuseKey(const std::string& value, const std::string& expected)
{
    throw std::invalid_argument("'" + value + "' is not " + expected);
}

double
ReadKeyNumber(const std::string& text, double least, double most, const std::string& expected)
{
    const std::optional<double> value = codec::ParseNumber(text);
    if (!value || *value < least || *value > most)
    {
        RefuseKey(text, expected);
    }
    return *value;
}

/** @return whether a key with two possible values has the second one */
bool
ReadEither(const std::string& key, const std::string& value, const char* first, const char* second)
{
    if (value != first && value != second)
    {
        RefuseKey(key + "=" + value, key + "=" + first + " or " + key + "=" + second);
    }
    return value == second;
}

/** @return whether the key is known */
bool
ReadKey(const std::string& key, const std::string& value, DetectorKeys& keys)
{
    if (key == "model")
    {
        keys.model = value;
    }
    else if (key == "classes" || key == "classifier")
    {
        (key == "classes" ? keys.classes : keys.classifier) = ReadEither(key, value, "0", "1");
    }
    else if (key == "suspect-by")
    {
        keys.suspectBy = ReadEither(key, value, "forecast", "classifier") ? Decider::CLASSIFIER
                                                                          : Decider::FORECAST;
    }
    else if (key == "forecast")
    {
        keys.forecast = value;
    }
    else if (key == "false-positives")
    {
        keys.falsePositives =
            ReadKeyNumber(value, 0, 1e6, "false-positives (or mistakes) from 0 to 1e6");
    }
    else if (key == "threshold")
    {
        keys.threshold = ReadKeyNumber(value, 0, 1, "a threshold from 0 to 1");
    }
    else if (key == "wrong-reports")
    {
        keys.wrongReports =
            ReadKeyNumber(value, 1e-6, 1e6, "wrong-reports (or false-alarms) from 1e-6 to 1e6");
    }
    else if (key == "timeout")
    {
        keys.timeout = codec::ParseTime(value);
        if (!keys.timeout || *keys.timeout < std::chrono::microseconds(1))
        {
            RefuseKey("timeout=" + value, "a timeout of 1us or more, such as 150ms");
        }
    }
    else if (const std::optional<std::string> cause = CauseOfHoldKey(key))
    {
        Holds checked{};
        SetHold(checked, *cause, value);
        // The hold of one cause overrides that of all.
        keys.holds.emplace(cause->empty() ? keys.holds.begin() : keys.holds.end(), *cause, value);
    }
    else
    {
        return false;
    }
    return true;
}

} // namespace

DetectorKeys
ReadDetectorKeys(const detection::DetectorSpec& spec, const DetectorContext& context)
{
    DetectorKeys keys;
    try
    {
        for (const auto& [key, value] : spec.parameters)
        {
            if (!ReadKey(key, value, keys))
            {
                throw std::invalid_argument(
                    spec.name + " has no key '" + key +
                    "', expected model, suspect-by, forecast, threshold, false-positives (or "
                    "mistakes), timeout, classes, classifier, hold, CAUSE-hold, wrong-reports (or "
                    "false-alarms)" +
                    context.furtherKeys +
                    " or an attribute of ns3::NeuralFailureDetector as an option");
            }
        }
    }
    catch (const std::invalid_argument& error)
    {
        throw std::invalid_argument(context.source + ": " + error.what());
    }
    return keys;
}

} // namespace ns3::neural
