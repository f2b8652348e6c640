#include "model/detector/features/silence-watch.h"
#include "model/detector/learning/split-mix.h"
#include "model/detector/legacy/silence-limit.h"

#include <array>
#include <gtest/gtest.h>

using namespace ns3::neural;
using namespace std::chrono_literals;
using Nanos = std::chrono::nanoseconds;

namespace
{

/** Weights of a network that expects silences to become ten times as rare with each octave. */
SilenceWeights
Steep()
{
    SilenceWeights weights{};
    weights.linear[0] = -3.32F; // per unit of the logarithm of seconds over the longest
    return weights;
}

} // namespace

TEST(SilenceHistogram, KnowsWhichLengthsWereExceededHowOften)
{
    SilenceHistogram silences(20min);
    for (int i = 1; i <= 1000; ++i)
    {
        silences.Add(Nanos(0), i * 1e-3);
    }
    EXPECT_NEAR(silences.ExceededBy(1), 1.0, 0.05);
    EXPECT_NEAR(silences.ExceededBy(100), 0.9, 0.05);
    EXPECT_NEAR(silences.ExceededBy(500), 0.5, 0.03);
    EXPECT_EQ(silences.ExceededBy(2000), 1e-3) << "there were not so many";
}

TEST(SilenceHistogram, ForgetsSlowly)
{
    SilenceHistogram silences(60s);
    silences.Add(1s, 0.5);
    silences.Add(1s, 0.5);
    EXPECT_NEAR(silences.ExceededBy(1), 0.5, 0.03);
    for (Nanos now = 1s; now < 100s; now += 100ms)
    {
        silences.Add(now, 0.1);
    }
    EXPECT_NEAR(silences.ExceededBy(1), 0.1, 0.01) << "0.4 are left of two";
}

TEST(SilenceWatch, ASilenceEndsWithTheNextSignOfLife)
{
    SilenceWatch watch(2, 100ms);
    watch.Start(10s);
    EXPECT_EQ(watch.LastSign(0), 10s);
    EXPECT_NEAR(watch.Hear(0, 10100ms, 10100ms)->seconds, 0.1, 1e-9);
    EXPECT_NEAR(watch.Hear(0, 10150ms, 10300ms)->seconds, 0.2, 1e-9) << "others told it later";
    EXPECT_FALSE(watch.Hear(0, 10120ms, 10400ms)) << "old news";
    EXPECT_EQ(watch.LastSign(0), 10150ms);
    EXPECT_EQ(watch.LastSign(1), 10s);
    watch.Start(20s);
    EXPECT_EQ(watch.LastSign(0), 20s);
}

TEST(SilenceWatch, AnOutageIsNoSilenceOfAHealthyPeer)
{
    SilenceWatch watch(1, 100ms);
    watch.Start(0s);
    Nanos now = 0s;
    for (int i = 0; i < 100; ++i)
    {
        now += 100ms;
        watch.Hear(0, now, now);
    }
    now += 5s;
    watch.Hear(0, now, now);
    now += 1s;
    watch.Hear(0, now, now);
    EXPECT_NEAR(watch.ScalesOf(0)[0], 0.1, 0.01);
}

TEST(SilenceWatch, ALinkThatFailsForMomentsMakesTheObserverPatientOnlyWhenItGoesOn)
{
    SilenceWatch watch(1, 100ms);
    watch.Start(0s);
    Nanos now = 0s;
    const auto flap = [&watch, &now](int times) {
        for (int i = 0; i < times; ++i)
        {
            for (int beat = 0; beat < 10; ++beat)
            {
                now += 100ms;
                watch.Hear(0, now, now);
            }
            now += 1s;
            watch.Hear(0, now, now);
        }
        now += 1s;
        watch.Hear(0, now, now); // takes the record in
        return watch.ScalesOf(0)[0];
    };
    EXPECT_NEAR(flap(5), 0.1, 0.01);
    EXPECT_NEAR(flap(10), 1, 0.05);
}

TEST(SilenceWatch, AnObserverThatWasCutOffItselfDoesNotBecomePatient)
{
    constexpr std::size_t PEERS = 20;
    SilenceWatch watch(PEERS, 100ms);
    watch.Start(0s);
    Nanos now = 0s;
    for (int i = 0; i < 100; ++i)
    {
        now += i == 50 ? 1s : 100ms;
        for (std::size_t peer = 0; peer < PEERS; ++peer)
        {
            watch.Hear(peer, now + Nanos(peer), now + Nanos(peer));
        }
    }
    EXPECT_NEAR(watch.ScalesOf(0)[0], 0.1, 0.01);
}

TEST(ToleratedSilence, IsTheLengthThatIsExceededAtThePromisedRate)
{
    SilenceScales scales;
    scales.fill(0.1);
    const SilenceWeights weights = Steep();
    EXPECT_NEAR(SilencesPerHour(scales, 0.1, weights), 1, 1e-5);
    EXPECT_NEAR(SilencesPerHour(scales, 0.2, weights), 0.1, 1e-3);
    for (const double promised : {0.9, 0.5, 0.2, 0.1})
    {
        const double tolerated = ToleratedSilence(scales, promised, weights);
        EXPECT_NEAR(SilencesPerHour(scales, tolerated, weights) / promised, 1, 0.02) << promised;
    }
    EXPECT_NEAR(ToleratedSilence(scales, 1e-9, weights), 0.3, 1e-6) << "three times the longest";
    EXPECT_NEAR(ToleratedSilence(scales, 1e9, weights), 0.1, 1e-6) << "what eight exceeded";
}

// The weights that the project has learnt, where silences are as long as chance has it.
TEST(ToleratedSilence, KeepsToItsPromiseInANetworkWithRandomLosses)
{
    constexpr double PROMISED = 1;
    SplitMix64 random(1);
    SilenceWatch watch(4, 100ms);
    watch.Start(0s);
    double hours = 0;
    int mistakes = 0;
    std::array<double, 4> tolerated{};
    for (Nanos now = 0s; now < 8h; now += 50ms)
    {
        for (std::size_t peer = 0; peer < 4; ++peer)
        {
            if (now % 10s == 0s)
            {
                tolerated[peer] = ToleratedSilence(watch.ScalesOf(peer), PROMISED);
            }
            if (random.Below(10) == 0)
            {
                continue; // lost
            }
            const auto silence = watch.Hear(peer, now + Nanos(peer), now + Nanos(peer));
            if (silence && now > 15min)
            {
                mistakes += silence->seconds > tolerated[peer] ? 1 : 0;
                hours += silence->seconds / 3600;
            }
        }
    }
    EXPECT_GT(hours, 30);
    EXPECT_LT(mistakes / hours, 3 * PROMISED);
}
