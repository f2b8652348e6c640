#include "model/detector/forecast/forecast-detector.h"
#include "model/detector/learning/forecast-trainer.h"
#include "model/detector/learning/random-network.h"
#include "support/forecast-support.h"

#include <gtest/gtest.h>
#include <memory>

namespace ns3::forecast::test
{

using namespace std::chrono_literals;

namespace
{

/** Learns from a few networks: quick, and good enough to tell a calm path from a wild one. */
const LatenessNetwork::Weights&
Learned()
{
    static const LatenessNetwork::Weights weights = [] {
        std::vector<ForecastCourse> courses(1);
        for (uint64_t seed = 1; seed <= 12; ++seed)
        {
            courses[0].networks.push_back(SamplesOf(MakeRandomNetwork(seed, 0.4), 200, 1));
        }
        ForecastTraining training;
        training.steps = 300;
        training.networks = 8;
        training.samples = 8;
        return LearnForecast(StartForecast(courses, 1), courses, training);
    }();
    return weights;
}

std::unique_ptr<ForecastDetector>
MakeDetector(const LatenessNetwork::Weights& weights,
             std::optional<Nanos> timeout = std::nullopt,
             double falsePositives = 1)
{
    SuspicionCore::Config config;
    config.period = PERIOD;
    config.falsePositives = falsePositives;
    config.timeout = timeout;
    return std::make_unique<ForecastDetector>(
        std::make_shared<SuspicionCore>(config, std::make_shared<Forecaster>(weights)));
}

/** @return the silence that it tolerates after heartbeats that took `delay`, every tenth `late` */
Nanos
ToleratedAfter(ForecastDetector& detector, Nanos delay, Nanos late)
{
    constexpr int HEARTBEATS = 6101; // the path is no longer young
    for (int i = 1; i <= HEARTBEATS; ++i)
    {
        const Nanos own = i % 10 == 0 ? late : delay;
        detector.OnArrival(Heartbeat(i, i * PERIOD + own, own));
    }
    return *detector.Deadline() - (HEARTBEATS * PERIOD + delay);
}

} // namespace

TEST(ForecastDetector, SuspectsAtItsDeadlineAndTrustsAtTheNextHeartbeat)
{
    const auto detector = MakeDetector(Learned());
    EXPECT_FALSE(detector->Suspects(1h)) << "observation has not begun";
    detector->Start(0ms);
    EXPECT_FALSE(detector->Suspects(1999ms));
    EXPECT_TRUE(detector->Suspects(2s)) << "a peer that was never heard";
    detector->OnArrival(Heartbeat(1, 2100ms));
    const Nanos deadline = *detector->Deadline();
    EXPECT_GT(deadline, 2200ms);
    EXPECT_FALSE(detector->Suspects(deadline - 1ns));
    EXPECT_TRUE(detector->Suspects(deadline));
    EXPECT_DOUBLE_EQ(detector->Level(deadline), 1);
    detector->OnArrival(Heartbeat(2, deadline + 1s));
    EXPECT_FALSE(detector->Suspects(deadline + 1s));
}

TEST(ForecastDetector, IsPatientWithAPathOnWhichHeartbeatsAreLate)
{
    const Nanos calm = ToleratedAfter(*MakeDetector(Learned()), 10ms, 11ms);
    const Nanos wild = ToleratedAfter(*MakeDetector(Learned()), 10ms, 400ms);
    EXPECT_GT(wild, 3 * calm / 2);
}

TEST(ForecastDetector, IsAsQuickAfterAFailureAsBefore)
{
    const auto detector = MakeDetector(Learned());
    const Nanos before = ToleratedAfter(*detector, 10ms, 11ms);
    // The peer is cut off, and its process goes on.
    constexpr int CUT = 60 * 60 * 10;
    for (int i = CUT; i < CUT + 20; ++i)
    {
        detector->OnArrival(Heartbeat(i, i * PERIOD + 10ms));
    }
    const Nanos after = *detector->Deadline() - ((CUT + 19) * PERIOD + 10ms);
    EXPECT_LT(after, 3 * before / 2);
}

TEST(ForecastDetector, NeverWaitsMuchLongerThanTheLongestSilence)
{
    LatenessNetwork::Weights fearful{};
    fearful.scale.fill(1);
    fearful.lastBias.fill(4); // expects heartbeats to be some 50 periods late
    const auto tolerated = [&](Nanos late) {
        ForecastDetector detector = *MakeDetector(fearful, std::nullopt, 1e-9);
        constexpr int LAST = 6100; // the path is no longer young
        for (int i = 1; i <= LAST; ++i)
        {
            detector.OnArrival(Heartbeat(i, i * PERIOD + (i > LAST - 50 ? late : 0ms)));
        }
        return std::chrono::duration<double>(*detector.Deadline() - LAST * PERIOD - late).count();
    };
    EXPECT_NEAR(tolerated(0ms), 0.9, 0.01) << "nine periods at least";
    EXPECT_NEAR(tolerated(700ms), 1.2, 0.05) << "one and a half times the longest silence";
}

TEST(ForecastDetector, KeepsToTheLongestSilenceThatItIsGiven)
{
    const auto detector = MakeDetector(Learned(), 120ms);
    EXPECT_EQ(ToleratedAfter(*detector, 10ms, 400ms), 120ms);
}

} // namespace ns3::forecast::test
