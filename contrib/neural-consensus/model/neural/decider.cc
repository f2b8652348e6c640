// SPDX-License-Identifier: MIT
#include "decider.h"

#include "forecast-factory.h"
#include "model-file.h"
#include "model/forecast/control-forecasts.h"
#include "scorer-factory.h"
#include "shipped-file.h"

#include <algorithm>

namespace ns3::neural
{

namespace
{

Shipped
WhenForecastShipped(const std::string& path)
{
    const bool isFile = !forecast::MakeControlForecast(path) && IsModelFile(path);
    const auto forecast = isFile ? ReadModelFile(path).forecast : std::nullopt;
    return forecast ? WhenShipped(*forecast) : Shipped::NEVER;
}

} // namespace

std::string
NameForecast(const std::string& path)
{
    if (forecast::MakeControlForecast(path))
    {
        return "a " + path + " in place of the forecast";
    }
    const Shipped shipped = WhenForecastShipped(path);
    return shipped == Shipped::NOW       ? "the shipped forecast"
           : shipped == Shipped::EARLIER ? "an earlier shipped forecast"
                                         : "the forecast of " + NameOfShippedFile(path);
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
    return std::none_of(ProfileNames().begin(), ProfileNames().end(), isModel) &&
           !isModel("lstm-vitals") && WhenForecastShipped(path) != Shipped::NEVER;
}

} // namespace ns3::neural
