#include "model/codec/draws.h"
#include "model/detector/forecast/false-positive-cost.h"

#include <cmath>
#include <gtest/gtest.h>

namespace ns3::forecast
{

namespace
{

using Distribution = LatenessDistribution<double>;
using namespace std::chrono_literals;

/** All heartbeats are held up, with one median and one width. */
Distribution
HeldUp(double median, double width)
{
    Distribution::Parameters raw{};
    raw.fill(-30);
    raw[0] = 0;
    raw[Distribution::HELD_UP] = std::log(median);
    raw[2 * Distribution::HELD_UP] = std::log(std::expm1(width - 0.05));
    return Distribution(raw);
}

/** @return mistakes an hour in the second of two days, of heartbeats each 100 ms */
double
MistakesMade(double target, const Distribution& forecast, double median, double width)
{
    constexpr int HEARTBEATS = 2 * 864000;
    codec::Draws draws(1);
    FalsePositiveCost cost(target, 100ms);
    Waits waits = Outlook(forecast).Find(cost.For(Outlook(forecast)));
    int mistakes = 0;
    for (int i = 0; i < HEARTBEATS; ++i)
    {
        const double share = draws.Share();
        const double lateness = median * std::pow(share / (1 - share), width);
        mistakes += i >= HEARTBEATS / 2 && lateness > waits.chosen ? 1 : 0;
        cost.Add(i * 100ms, 1, waits, lateness);
        if (i % 100 == 0) // it changes slowly
        {
            waits = Outlook(forecast).Find(cost.For(Outlook(forecast)));
        }
    }
    return mistakes / 24.0;
}

} // namespace

TEST(Outlook, WaitsLongerWhereAMistakeCostsMore)
{
    const Waits waits = Outlook(HeldUp(0.01, 0.5)).Find(LEAST_COST);
    EXPECT_EQ(waits.chosen, waits.lateness.front());
    for (std::size_t i = 1; i < COSTS; ++i)
    {
        EXPECT_GE(waits.lateness[i], waits.lateness[i - 1]);
        EXPECT_LE(waits.chance[i], waits.chance[i - 1]);
    }
    EXPECT_GT(waits.lateness.back(), 10 * waits.lateness.front());
}

TEST(FalsePositiveCost, MeetsTheTargetWhereForecastsAreRight)
{
    for (const double target : {1.0, 10.0, 100.0})
    {
        const double made = MistakesMade(target, HeldUp(0.01, 0.5), 0.01, 0.5);
        EXPECT_GT(made, 0.5 * target);
        EXPECT_LT(made, 1.5 * target);
    }
}

TEST(FalsePositiveCost, MeetsTheTargetWhereForecastsAreWrong)
{
    // Heartbeats are five times as late as the forecast says, or a fifth.
    for (const double factor : {5.0, 0.2})
    {
        const double made = MistakesMade(10, HeldUp(0.1, 0.5), 0.1 * factor, 0.5);
        EXPECT_GT(made, 3) << factor;
        EXPECT_LT(made, 20) << factor;
    }
}

TEST(FalsePositiveCost, StaysBelowTheTargetWhereMoreWouldSaveNoTime)
{
    EXPECT_LT(MistakesMade(10, HeldUp(0.002, 0.3), 0.002, 0.3), 4) << "it waits 3 ms";
}

} // namespace ns3::forecast
