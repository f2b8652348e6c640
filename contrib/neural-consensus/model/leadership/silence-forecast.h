// SPDX-License-Identifier: MIT
#ifndef SILENCE_FORECAST_H
#define SILENCE_FORECAST_H

#include "model/detector/forecast/forecaster.h"
#include "server-record.h"

namespace ns3::leadership
{

/**
 * The neural network forecasts only the next heartbeat. To look further, this function lets the
 * heartbeats of the HORIZON arrive in time while the heap goes on filling, and asks again.
 *
 * @param forecaster the network
 * @param server with a heartbeat
 * @param period of the heartbeats
 * @param longest time that one silence costs clients
 * @return the loss by the server's next silence, if it leads
 */
double ForecastLoss(forecast::Forecaster& forecaster,
                    const ServerRecord& server,
                    Nanos period,
                    Nanos longest);

} // namespace ns3::leadership

#endif /* SILENCE_FORECAST_H */
