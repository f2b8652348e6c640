// SPDX-License-Identifier: MIT
#include "model/codec/draws.h"
#include "model/detector/forecast/control-forecasts.h"
#include "support/forecast-support.h"

#include <cmath>
#include <gtest/gtest.h>

namespace ns3::forecast::test
{

TEST(ControlForecasts, TheHistogramFindsTheQuantilesOfAPathAndTheConstantIgnoresThem)
{
    constexpr double MEAN = 0.05; // periods, of an exponential delay of each second heartbeat
    codec::Draws draws(1);
    PathRecord path(PERIOD);
    for (int i = 1; i <= 12000; ++i)
    {
        const auto delay =
            std::chrono::round<Nanos>((i % 2) * -MEAN * std::log(1 - draws.Share()) * PERIOD);
        path.Add(Heartbeat(i, i * PERIOD + delay, delay), false);
    }
    const Outlook histogram = MakeControlForecast("histogram")->Ask(path.Describe());
    for (const int surprise : {6, 7})
    {
        EXPECT_NEAR(histogram.LatenessAt(surprise), MEAN * (surprise - std::log(2)), 0.6 * MEAN);
    }
    EXPECT_NEAR(MakeControlForecast("constant")->Ask(path.Describe()).LatenessAt(5), 0.02, 0.002);
    EXPECT_FALSE(MakeControlForecast("models/core.ncm"));
}

} // namespace ns3::forecast::test
