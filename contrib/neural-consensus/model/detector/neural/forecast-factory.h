// SPDX-License-Identifier: MIT
#ifndef FORECAST_FACTORY_H
#define FORECAST_FACTORY_H

#include "model/detector/classical/detector-parameter-reader.h"
#include "model/detector/forecast/forecaster.h"

#include <memory>
#include <string>
#include <string_view>

/**
 * @file
 * The detector `neural` for MakeFailureDetector(), so that it runs wherever classical ones do. Its
 * keys: `model`, a model file; `forecast`, a model file or a module of TorchScript whose forecast
 * takes the place of the model's; `false-positives`, the target for each peer in an hour;
 * `timeout`, the longest silence that is ever tolerated; `cost` of a false positive in periods, in
 * place of a target.
 */
namespace ns3::neural
{

/**
 * Promised suspicions of a healthy peer an hour, where nobody says otherwise. Rarer ones leave too
 * little evidence in the hours that an observer remembers, so it keeps smaller promises less well.
 */
constexpr double USUAL_MISTAKES = 3;

/** The shipped file that has the pretrained forecast. */
constexpr const char* PRETRAINED_FORECAST = "models/core.ncm";

/**
 * @param bytes of a model file, for programs without one: takes the place of models/core.ncm. They
 *        stay where they are.
 */
void SetBuiltInModel(std::string_view bytes);

/** @return the file whose forecast decides for the detector with these keys */
std::string ForecastFileIn(detection::DetectorParameterReader& keys);

/** Loads the forecast of a file that is no model file; returns null for other files. */
using ForeignForecasts = std::unique_ptr<forecast::Forecaster> (*)(const std::string& path);

/** @param load is asked first. Programs without the plugin for LibTorch have none. */
void SetForeignForecasts(ForeignForecasts load);

/**
 * @param path of a model file, or of a forecast in TorchScript
 * @return its forecast, which all share that use it at the time
 * @throws std::exception as ReadModelFile(), and where it has none
 */
std::shared_ptr<forecast::Forecaster> ForecasterOf(const std::string& path);

} // namespace ns3::neural

#endif /* FORECAST_FACTORY_H */
