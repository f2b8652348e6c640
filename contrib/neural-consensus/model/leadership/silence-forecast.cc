// SPDX-License-Identifier: MIT
#include "silence-forecast.h"

#include <algorithm>
#include <cmath>

namespace ns3::leadership
{

namespace
{

/** The network is asked so often in the HORIZON. Each answer stands for the periods after it. */
constexpr int QUESTIONS = 5;

/** The chance of a lateness is the share of so short a time that is spent waiting, in periods. */
constexpr double MOMENT = 0.01;

} // namespace

double
ForecastLoss(forecast::Forecaster& forecaster,
             const ServerRecord& server,
             Nanos period,
             Nanos longest)
{
    const int64_t stride = std::max<int64_t>(HORIZON / QUESTIONS / period, 1);
    forecast::PathRecord path = server.Path();
    detection::PeerArrival heartbeat = *server.LastHeartbeat();
    const double noticed = forecast::Ratio(NOTICED, period);
    double waited = 0; // periods
    double calmSoFar = 1;
    int64_t periods = 0;
    for (; periods * period < HORIZON; periods += stride)
    {
        const forecast::Outlook& outlook = forecaster.Ask(path.Describe());
        const double chance =
            std::min(outlook.ExpectedWait(noticed, noticed + MOMENT) / MOMENT, 1.0);
        const double wait = outlook.ExpectedWait(noticed, forecast::Ratio(longest, period));
        for (int64_t i = 0; i < stride; ++i)
        {
            waited += calmSoFar * wait;
            calmSoFar *= 1 - chance;
            ++heartbeat.sequence;
            heartbeat.arrived += period;
            heartbeat.peerClock += period;
            if (heartbeat.heap)
            {
                heartbeat.heap->young = std::min(heartbeat.heap->young + server.HeapGrowth(), 1.0F);
            }
            path.Add(heartbeat, false);
        }
    }
    return waited / static_cast<double>(periods);
}

} // namespace ns3::leadership
