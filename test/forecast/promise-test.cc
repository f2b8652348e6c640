#include "model/codec/draws.h"
#include "model/forecast/promise.h"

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
MistakesMade(double promised, const Distribution& forecast, double median, double width)
{
    constexpr int HEARTBEATS = 2 * 864000;
    codec::Draws draws(1);
    Promise promise(promised, 100ms);
    Waits waits = Outlook(forecast).Find(promise.Cost(Outlook(forecast)));
    int mistakes = 0;
    for (int i = 0; i < HEARTBEATS; ++i)
    {
        const double share = draws.Share();
        const double lateness = median * std::pow(share / (1 - share), width);
        mistakes += i >= HEARTBEATS / 2 && lateness > waits.chosen ? 1 : 0;
        promise.Add(i * 100ms, 1, waits, lateness);
        if (i % 100 == 0) // it changes slowly
        {
            waits = Outlook(forecast).Find(promise.Cost(Outlook(forecast)));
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

TEST(Promise, IsKeptWhereForecastsAreRight)
{
    for (const double promised : {1.0, 10.0, 100.0})
    {
        const double made = MistakesMade(promised, HeldUp(0.01, 0.5), 0.01, 0.5);
        EXPECT_GT(made, 0.5 * promised);
        EXPECT_LT(made, 1.5 * promised);
    }
}

TEST(Promise, IsKeptWhereForecastsAreWrong)
{
    // Heartbeats are five times as late as the forecast says, or a fifth.
    for (const double factor : {5.0, 0.2})
    {
        const double made = MistakesMade(10, HeldUp(0.1, 0.5), 0.1 * factor, 0.5);
        EXPECT_GT(made, 3) << factor;
        EXPECT_LT(made, 20) << factor;
    }
}

TEST(Promise, IsNotUsedUpWhereThatSavesNoTime)
{
    EXPECT_LT(MistakesMade(10, HeldUp(0.002, 0.3), 0.002, 0.3), 4) << "it waits 3 ms";
}

TEST(Promise, AllowsMoreMistakesWhereOthersDoNotAgree)
{
    const auto costAfter = [](int refuted, int agreed) {
        Promise promise(1, 100ms, true);
        const Waits waits = Outlook(HeldUp(0.1, 0.7)).Find(LEAST_COST);
        for (int i = 0; i < 36000; ++i)
        {
            promise.Add(i * 100ms, 1, waits, i % 500 == 0 ? 400 : 0.01);
        }
        for (int i = 0; i < refuted; ++i)
        {
            promise.OnRefuted(i < agreed);
        }
        return promise.Cost(Outlook(HeldUp(0.1, 0.7)));
    };
    const double lonely = costAfter(40, 0);
    EXPECT_GT(costAfter(0, 0), lonely);
    EXPECT_GT(costAfter(40, 40), 2 * lonely);
}

} // namespace ns3::forecast
