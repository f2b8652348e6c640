// SPDX-License-Identifier: MIT
#ifndef FORECAST_FACTORY_H
#define FORECAST_FACTORY_H

#include "model/forecast/forecaster.h"

#include <memory>
#include <string>
#include <string_view>

/**
 * @file
 * The detector `neural` for MakeFailureDetector(), so that it runs wherever classical ones do. Its
 * keys: `model`, a model file; `mistakes`, promised an hour for each peer; `timeout`, the longest
 * silence that is ever tolerated; `cost` (earlier `worth`) of a mistake in periods, in place of a
 * promise.
 */
namespace ns3::neural
{

/**
 * Promised suspicions of a healthy peer an hour, where nobody says otherwise. Rarer ones leave too
 * little evidence in the hours that an observer remembers, so it keeps smaller promises less well.
 */
constexpr double USUAL_MISTAKES = 3;

/**
 * @param bytes of a model file, for programs without one: takes the place of models/core.ncm. They
 *        stay where they are.
 */
void SetBuiltInModel(std::string_view bytes);

/**
 * @param path of a model file
 * @return whether it holds a forecast, by which the detector `neural` decides
 * @throws std::runtime_error as ReadModelFile()
 */
bool HasForecast(const std::string& path);

/**
 * @param path of a model file
 * @return its forecast, which all share that use it at the time
 * @throws std::exception as ReadModelFile(), and where it has none
 */
std::shared_ptr<forecast::Forecaster> ForecasterOf(const std::string& path);

} // namespace ns3::neural

#endif /* FORECAST_FACTORY_H */
