#include "model/detector/forecast/path-record.h"
#include "support/forecast-support.h"

#include <algorithm>
#include <cmath>
#include <gtest/gtest.h>
#include <string>
#include <vector>

namespace ns3::forecast::test
{

using namespace std::chrono_literals;

TEST(PathRecord, AHeartbeatIsDueAPeriodAfterTheLastOneLeft)
{
    PathRecord path(PERIOD);
    EXPECT_FALSE(path.Add(Heartbeat(1, 1000ms), false)) << "nobody waited for it";
    EXPECT_EQ(path.UntilDue(), 100ms);
    EXPECT_NEAR(path.Add(Heartbeat(2, 1130ms, 40ms), false)->lateness, 0.3, 1e-6);
    EXPECT_NEAR(Ratio(path.UntilDue(), 1ms), 70, 1e-3)
        << "it took 30 ms longer than the one before";
    EXPECT_NEAR(path.Add(Heartbeat(3, 1200ms), false)->lateness, 0, 1e-6);
    EXPECT_NEAR(path.Add(Heartbeat(5, 1400ms), false)->lateness, 1, 1e-6) << "one was lost";
}

TEST(PathRecord, ADelayThatLastsMakesNoHeartbeatLate)
{
    PathRecord path(PERIOD);
    std::vector<float> lateness;
    for (int i = 1; i <= 16; ++i)
    {
        const Nanos delay = i <= 10 ? 10ms : 60ms; // another route
        const auto silence = path.Add(Heartbeat(i, i * PERIOD + delay, delay), false);
        lateness.push_back(std::round(silence.value_or(Silence{}).lateness * 100));
    }
    EXPECT_EQ(std::vector(lateness.begin() + 9, lateness.end()),
              (std::vector<float>{0, 50, 50, 50, 50, 0, 0}));
}

TEST(PathRecord, HeartbeatsThatAStallHeldBackAreLateOnce)
{
    PathRecord path(PERIOD);
    path.Add(Heartbeat(1, 110ms), false);
    EXPECT_NEAR(path.Add(Heartbeat(2, 610ms, 410ms), false)->lateness, 4, 1e-6);
    EXPECT_EQ(path.Add(Heartbeat(3, 610ms, 310ms), false)->lateness, 0);
}

TEST(PathRecord, ASilenceFarBeyondAllOnRecordIsAFailure)
{
    struct Step
    {
        int silence; // periods
        bool isFailure;
    };

    PathRecord path(PERIOD);
    int number = 1;
    path.Add(Heartbeat(number, number * PERIOD), false);
    for (const Step step : {Step{10, true}, // none is on record
                            {40, true},     // nor is the last one
                            {8, false},     // too short for a failure
                            {20, false},
                            {50, false},
                            {160, true}})
    {
        number += step.silence;
        const auto silence = path.Add(Heartbeat(number, number * PERIOD), false);
        EXPECT_EQ(silence->isFailure, step.isFailure) << step.silence;
    }
}

TEST(PathRecord, ASilenceThatComesAgainIsNoFailure)
{
    struct Case
    {
        const char* what;
        std::vector<int> silences; // periods, ten minutes apart
        bool losesHeartbeats;
        const char* failures;
    };

    for (const Case& each :
         {Case{"pauses", {15, 15, 15}, false, "x.."},
          {"each of its own kind", {15, 600, 100}, false, "xxx"},
          {"too long to wait for", {400, 400, 400}, false, "xxx"},
          {"a cut path", {15, 15, 15, 15, 15}, true, "xxx.."},
          {"hours apart", {15, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 15}, false, "x............x"}})
    {
        PathRecord path(PERIOD);
        uint64_t number = 0;
        Nanos now{0};
        std::string failures;
        for (const int silence : each.silences)
        {
            for (int i = 0; i < 6000; ++i)
            {
                path.Add(Heartbeat(++number, now += PERIOD), false);
            }
            number += each.losesHeartbeats ? silence : 1;
            failures +=
                path.Add(Heartbeat(number, now += silence * PERIOD), false)->isFailure ? 'x' : '.';
        }
        EXPECT_EQ(failures, each.failures) << each.what;
        EXPECT_NEAR(path.LongestSilence(), failures.back() == '.' ? 15 : 1, 0.1) << each.what;
    }
}

TEST(PathRecord, ARestartTeachesNothing)
{
    PathRecord path(PERIOD);
    path.Add(Heartbeat(7, 1s), false);
    EXPECT_FALSE(path.Add(Heartbeat(1, 20s), true));
    const Inputs known = path.Describe();
    EXPECT_LE(*std::max_element(known.begin(), known.begin() + 56), 0)
        << "no lateness of 190 periods";
}

TEST(PathRecord, APeersClockThatIsSetChangesNoLateness)
{
    for (const Nanos step : {-10s, 10s})
    {
        PathRecord path(PERIOD);
        for (int i = 1; i <= 50; ++i)
        {
            const Nanos delay = 10ms + (i < 25 ? 0s : step);
            const auto silence = path.Add(Heartbeat(i, i * PERIOD, delay), false);
            EXPECT_LT(silence.value_or(Silence{}).lateness, 1e-6) << i << ", " << step.count();
        }
    }
}

TEST(PathRecord, RemembersTheLatestHeartbeatForAnHour)
{
    PathRecord path(PERIOD);
    for (int i = 1; i <= 36000; ++i)
    {
        const Nanos delay = i == 100 ? 370ms : 10ms;
        path.Add(Heartbeat(i, i * PERIOD + delay, delay), false);
    }
    EXPECT_NEAR(std::exp(path.Describe()[17]), 3.6, 1e-3) << "periods";
}

TEST(PathRecord, DescribesWhatWasSeenInPeriods)
{
    // The same path, ten times slower, looks the same where time is not in seconds.
    std::vector<Inputs> known;
    for (const Nanos period : {100ms, 1000ms})
    {
        PathRecord path(period);
        for (int i = 1; i <= 600; ++i)
        {
            const Nanos delay = i % 50 == 0 ? period / 2 : period / 10;
            path.Add(Heartbeat(i, i * period + delay, delay), false);
        }
        known.push_back(path.Describe());
    }
    EXPECT_FLOAT_EQ(known[0][0], known[1][0]) << "delay of the last one";
    for (std::size_t exceeded = 17; exceeded < 21; ++exceeded)
    {
        EXPECT_NEAR(known[0][exceeded], known[1][exceeded], 1e-5) << exceeded;
    }
}

} // namespace ns3::forecast::test
