// SPDX-License-Identifier: MIT
#ifndef CONTROL_FORECASTS_H
#define CONTROL_FORECASTS_H

#include "forecaster.h"

#include <memory>
#include <string_view>

namespace ns3::forecast
{

/**
 * Forecasts without a neural network, which show what the network earns.
 *
 * @param name `constant` is the same for all heartbeats, so only the thresholds learn. `histogram`
 *        is the distribution of lateness that the path has had.
 * @return null for other names
 */
std::unique_ptr<Forecaster> MakeControlForecast(std::string_view name);

} // namespace ns3::forecast

#endif /* CONTROL_FORECASTS_H */
