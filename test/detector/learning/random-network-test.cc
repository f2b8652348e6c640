#include "model/detector/learning/forecast-trainer.h"
#include "model/detector/learning/random-network.h"
#include "support/forecast-support.h"

#include <gtest/gtest.h>
#include <map>
#include <set>

namespace ns3::forecast::test
{

TEST(RandomNetwork, IsTheSameForTheSameSeed)
{
    const Observed network = MakeRandomNetwork(5, 0.1);
    const Observed again = MakeRandomNetwork(5, 0.1);
    ASSERT_EQ(network.heartbeats.size(), again.heartbeats.size());
    for (std::size_t i = 0; i < network.heartbeats.size(); ++i)
    {
        ASSERT_EQ(network.heartbeats[i].arrived, again.heartbeats[i].arrived);
    }
    EXPECT_NE(network.heartbeats.size(), MakeRandomNetwork(6, 0.1).heartbeats.size());
}

TEST(RandomNetwork, HeartbeatsArriveAfterTheyAreSentAndInOrder)
{
    std::set<std::size_t> sizes;
    for (uint64_t seed = 1; seed <= 50; ++seed)
    {
        std::map<uint32_t, uint64_t> last;
        Nanos before{};
        for (const Heard& heartbeat : MakeRandomNetwork(seed, 0.2).heartbeats)
        {
            ASSERT_GE(heartbeat.arrived, heartbeat.sent);
            ASSERT_GE(heartbeat.arrived, before);
            ASSERT_GT(heartbeat.sequence, last[heartbeat.peer]);
            before = heartbeat.arrived;
            last[heartbeat.peer] = heartbeat.sequence;
        }
        sizes.insert(last.size());
    }
    EXPECT_EQ(sizes, (std::set<std::size_t>{1, 2, 4, 6})) << "peers";
}

TEST(ForecastSamples, StandForTheLatestHeartbeatsHoweverManyAreAskedFor)
{
    constexpr int ALL = 100000;
    ForecastSamples samples(100, 1);
    for (int i = 0; i < ALL; ++i)
    {
        samples.Add(static_cast<float>(i * 7 % ALL), [] { return Inputs{}; });
    }
    samples.Finish();
    EXPECT_EQ(samples.Count(), 100000U);
    const auto rankOfLast = [&](double count) {
        const ForecastSamples::Later later = samples.Latest(count);
        return ALL - later.samples[later.count - 1].lateness;
    };
    EXPECT_EQ(rankOfLast(1), 1);
    EXPECT_EQ(rankOfLast(100), 100);
    for (const double count : {500, 5000, 50000})
    {
        EXPECT_NEAR(rankOfLast(count), count, 0.3 * count);
    }
    EXPECT_EQ(samples.Some().size(), 300U);
}

TEST(LearnForecast, GivesTheSameWeightsForTheSameSeed)
{
    std::vector<ForecastCourse> courses(1);
    courses[0].networks.push_back(SamplesOf(MakeRandomNetwork(1, 0.1), 500, 1));
    ForecastTraining training;
    training.steps = 10;
    const auto learn = [&] {
        return LatenessNetwork::Flat(LearnForecast(StartForecast(courses, 1), courses, training));
    };
    EXPECT_EQ(learn(), learn());
}

} // namespace ns3::forecast::test
