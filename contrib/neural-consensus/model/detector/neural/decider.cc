// SPDX-License-Identifier: MIT
#include "decider.h"

#include "model-file.h"
#include "model/detector/forecast/control-forecasts.h"
#include "scorer-factory.h"
#include "shipped-file.h"

#include <algorithm>
#include <array>
#include <boost/crc.hpp>
#include <filesystem>

namespace ns3::neural
{

namespace
{

// The biases of the outputs identify a forecast: any training changes them, and no change of the
// format has.

bool
IsShippedNow(const forecast::LatenessNetwork::Weights& weights)
{
    const std::string file = ShippedFile("models/core.ncm");
    std::error_code error;
    if (!std::filesystem::is_regular_file(file, error)) // a user's model runs without it
    {
        return false;
    }
    const StoredModel shipped = ReadModelFile(file);
    return shipped.forecast && shipped.forecast->lastBias == weights.lastBias;
}

bool
WasShippedEarlier(const forecast::LatenessNetwork::Weights& weights)
{
    // When models/core.ncm gets another forecast, add the checksum of the one that it replaces.
    constexpr std::array<uint32_t, 4> CHECKSUMS{0x2ca6f613, 0xceef5d53, 0x1ee00ae9, 0xbdabec20};
    boost::crc_32_type crc;
    crc.process_bytes(weights.lastBias.data(), sizeof(weights.lastBias));
    return std::count(CHECKSUMS.begin(), CHECKSUMS.end(), crc.checksum()) > 0;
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
    if (weights && IsShippedNow(*weights))
    {
        return ForecastOrigin::SHIPPED;
    }
    return weights && WasShippedEarlier(*weights) ? ForecastOrigin::EARLIER : ForecastOrigin::OWN;
}

std::string
NameForecast(const std::string& path)
{
    switch (OriginOfForecast(path))
    {
    case ForecastOrigin::SHIPPED:
        return "the shipped forecast";
    case ForecastOrigin::EARLIER:
        return "an earlier shipped forecast";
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
    const ForecastOrigin origin = OriginOfForecast(path);
    return std::none_of(ProfileNames().begin(), ProfileNames().end(), isModel) &&
           !isModel("lstm-vitals") &&
           (origin == ForecastOrigin::SHIPPED || origin == ForecastOrigin::EARLIER);
}

} // namespace ns3::neural
