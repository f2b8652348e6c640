// SPDX-License-Identifier: MIT
#include "resolved-detector.h"

#include "model-file.h"
#include "scorer-factory.h"
#include "shipped-file.h"

#include <filesystem>

namespace ns3::neural
{

namespace
{

bool
IsAlertRules(const std::string& name)
{
    return name == "alert-rules";
}

/** @return whether the model has a forecast that the detector of this name uses */
bool
OffersForecast(const std::string& model, const std::string& name)
{
    if (model.empty() || !IsModelFile(model))
    {
        return false;
    }
    const StoredModel stored = ReadModelFile(model);
    return name == LSTM_DETECTOR ? stored.forecastDecides : stored.forecast.has_value();
}

/** @return the forecast of a detector that has to have one: a named one, its model's, or ours */
std::string
AnyForecast(const DetectorChoice& choice, const std::string& model)
{
    if (choice.forecast)
    {
        return *choice.forecast;
    }
    return OffersForecast(model, "neural") ? model : ShippedFile("models/core.ncm");
}

} // namespace

ResolvedDetector
ResolveDetector(const DetectorChoice& choice)
{
    ResolvedDetector detector;
    detector.model = ModelFileOf(choice);
    detector.profile = choice.profile;
    if (choice.suspectBy == Decider::FORECAST)
    {
        detector.decider = Decider::FORECAST;
        detector.forecast = AnyForecast(choice, detector.model);
        detector.origin = OriginOfForecast(detector.forecast);
        return detector;
    }
    if (choice.suspectBy == Decider::CLASSIFIER)
    {
        detector.scorerDecidesAlone = true;
        return detector;
    }
    const bool isLstm = choice.name == LSTM_DETECTOR;
    if (IsAlertRules(choice.name) || (isLstm && !OffersForecast(detector.model, choice.name)))
    {
        detector.decider = isLstm ? Decider::CLASSIFIER : Decider::TIMEOUT;
        detector.scorerDecidesAlone = true;
        return detector;
    }
    if (choice.forecast || OffersForecast(detector.model, choice.name))
    {
        detector.forecast = choice.forecast.value_or(detector.model);
    }
    detector.decider = DeciderFor(detector.forecast, choice.threshold.value_or(0), choice.mistakes);
    if (detector.decider == Decider::FORECAST)
    {
        detector.origin = OriginOfForecast(detector.forecast);
    }
    else
    {
        // Such files have always had this rule beside their classifier.
        detector.needsSlownessAlarm =
            !isLstm && !detector.model.empty() && !IsPython(detector.model);
    }
    return detector;
}

std::string
ModelFileOf(const DetectorChoice& choice)
{
    if (choice.model || IsAlertRules(choice.name))
    {
        return choice.model.value_or("");
    }
    if (choice.name == LSTM_DETECTOR)
    {
        // A threshold alone asks for the LSTM that was trained to decide by itself.
        const bool seesVitals =
            choice.profile == Profile::VITALS && (!choice.threshold || choice.suspectBy);
        return ShippedFile(seesVitals ? "models/lstm-vitals.ncm" : "models/lstm.ncm");
    }
    return ShippedFile("models/" + ProfileNames()[static_cast<std::size_t>(choice.profile)] +
                       ".ncm");
}

bool
NamesDetector(const std::string& text)
{
    const std::string name = text.substr(0, text.find_first_of(":,"));
    std::error_code error;
    return (name == "neural" || name == LSTM_DETECTOR || IsAlertRules(name)) &&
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
        DetectorChoice shipped;
        shipped.name = text;
        return ModelFileOf(shipped);
    }
    const std::string lstmWithModel = "lstm:model=";
    return text.rfind(lstmWithModel, 0) == 0 ? text.substr(lstmWithModel.size()) : text;
}

std::string
NameDecider(const ResolvedDetector& detector)
{
    switch (detector.decider)
    {
    case Decider::FORECAST:
        return NameForecast(detector.forecast);
    case Decider::SILENCES:
        return "a record of silences, and no network";
    case Decider::TIMEOUT:
        return "a timeout, and no network";
    case Decider::CLASSIFIER:
        break;
    }
    return detector.model.empty() ? "the program's own classifier" : NameClassifier(detector.model);
}

} // namespace ns3::neural
