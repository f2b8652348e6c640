// SPDX-License-Identifier: MIT
#include "decider.h"

#include "forecast-factory.h"
#include "model-file.h"
#include "model/detector/forecast/control-forecasts.h"
#include "scorer-factory.h"
#include "shipped-file.h"

#include <algorithm>
#include <filesystem>

namespace ns3::neural
{

namespace
{

// The biases of the outputs identify a forecast: any training changes them, and no change of the
// format has.

bool
IsShipped(const forecast::LatenessNetwork::Weights& weights)
{
    const std::string file = ShippedFile(PRETRAINED_FORECAST);
    std::error_code error;
    if (!std::filesystem::is_regular_file(file, error)) // a user's model runs without it
    {
        return false;
    }
    const StoredModel shipped = ReadModelFile(file);
    return shipped.forecast && shipped.forecast->lastBias == weights.lastBias;
}

} // namespace

ForecastOrigin
OriginOfForecast(const std::string& path)
{
    if (forecast::MakeControlForecast(path))
    {
        return ForecastOrigin::CONTROL;
    }
    const auto weights = IsModelFile(path) ? ReadModelFile(path).forecast : std::nullopt;
    return weights && IsShipped(*weights) ? ForecastOrigin::SHIPPED : ForecastOrigin::OWN;
}

std::string
NameForecast(const std::string& path)
{
    switch (OriginOfForecast(path))
    {
    case ForecastOrigin::SHIPPED:
        return "the pretrained forecast";
    case ForecastOrigin::CONTROL:
        return "a " + path + " in place of the forecast";
    case ForecastOrigin::OWN:
        break;
    }
    return "the forecast of " + NameOfShippedFile(path);
}

std::string
NameClassifier(const std::string& path)
{
    const std::string type =
        IsPython(path) ? "Python"
        : IsScript(path)
            ? "TorchScript"
            : ModelTypeNames().at(static_cast<std::size_t>(ReadModelFile(path).config.type));
    return "the classifier of " + NameOfShippedFile(path) + " (" + type + ")";
}

bool
BorrowsForecast(const std::string& path)
{
    const auto isModel = [name = NameOfShippedFile(path)](const std::string& profile) {
        return name == "models/" + profile + ".ncm";
    };
    return std::ranges::none_of(ProfileNames(), isModel) && !isModel("lstm-vitals") &&
           OriginOfForecast(path) == ForecastOrigin::SHIPPED;
}

std::string
NameDecider(const ResolvedDetector& detector)
{
    switch (detector.decider)
    {
    case Decider::FORECAST:
        return NameForecast(detector.settings.forecast);
    case Decider::TIMEOUT:
        return "a timeout alone";
    case Decider::CLASSIFIER:
        break;
    }
    return detector.model.empty() ? "the program's own classifier" : NameClassifier(detector.model);
}

} // namespace ns3::neural
