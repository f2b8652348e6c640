// SPDX-License-Identifier: MIT
#include "model/codec/draws.h"
#include "model/detector/forecast/rhythm.h"

#include <gtest/gtest.h>

namespace ns3::forecast
{

using namespace std::chrono_literals;

TEST(Rhythm, ExpectsASilenceWhenItsCycleComesRound)
{
    for (const Nanos cycle : {4000ms, 15000ms, 41300ms})
    {
        Rhythm rhythm;
        for (int i = 1; i <= 40; ++i)
        {
            if (i % 4 != 0) // some pass unnoticed, the last one too
            {
                rhythm.Add(i * cycle);
            }
        }
        const Nanos next = (cycle < 30s ? 41 : 40) * cycle;
        EXPECT_GT(rhythm.Describe(next)[0], 1.5) << cycle.count();
        EXPECT_LE(rhythm.Describe(next - 700ms)[0], 0) << cycle.count();
    }
}

TEST(Rhythm, FindsNoneInSilencesThatComeAtRandom)
{
    Rhythm rhythm;
    codec::Draws draws(1);
    Nanos now{};
    for (int i = 0; i < 2000; ++i)
    {
        now += std::chrono::round<Nanos>(draws.Exponential(5) * 1s);
        rhythm.Add(now);
    }
    for (Nanos ahead = 0s; ahead < 10s; ahead += 100ms)
    {
        EXPECT_NEAR(rhythm.Describe(now + ahead)[1], 0, 0.3) << ahead.count();
    }
}

TEST(Rhythm, TakesPathsThatFallSilentTogetherForOneEvent)
{
    Rhythm one;
    Rhythm four;
    for (int i = 1; i <= 10; ++i)
    {
        one.Add(i * 15s);
        for (const Nanos later : {0ms, 20ms, 50ms, 90ms})
        {
            four.Add(i * 15s + later);
        }
    }
    EXPECT_EQ(four.Describe(165s), one.Describe(165s));
}

} // namespace ns3::forecast
