#include "model/environment/net/netem-series.h"
#include "topology/topology-file.h"

#include <gtest/gtest.h>
#include <sstream>
#include <string>
#include <vector>

using namespace ns3;

namespace
{

TopologyFile
Parse(const std::string& text)
{
    std::istringstream in(text);
    return ParseTopologyFile(in, "net.csv", 2);
}

TEST(TopologyTrace, MayBeInAnyOrderWithSeveralValuesAtOneTimeAndDates)
{
    const auto file = Parse("time;from;to;rtt;loss\n"
                            "2023-11-14T22:13:21Z;a;b;60 ms;0\n2023-11-14 22:13:20;a;b;20ms;5%\n"
                            "2023-11-14 22:13:20;a;b;40ms;0%\n");
    const auto& samples = file.samples[1];
    ASSERT_EQ(samples.size(), 2U);
    EXPECT_EQ(samples[0].delay, MilliSeconds(20)) << "the last one at that time";
    EXPECT_EQ(samples[0].loss, 0.0);
    EXPECT_EQ(samples[1].at, Seconds(1));
    EXPECT_EQ(samples[1].delay, MilliSeconds(30));
}

TEST(TopologyTrace, HalvesARoundTripUnlessItHasWaitedForTheEndOfAStall)
{
    const struct
    {
        const char* what;
        const char* rows;
        std::vector<int64_t> oneWayMs;
    } cases[] = {
        {"a longer route", "0,a,b,4ms,\n10,a,b,46ms,\n60,a,b,46ms,\n", {2, 23, 23}},
        {"a queue that is full for a while",
         "0,a,b,20ms,\n1,a,b,300ms,\n2,a,b,20ms,\n",
         {10, 150, 10}},
        {"a stall",
         "0,a,b,20ms,\n1,a,b,2520ms,\n2,a,b,1520ms,\n3,a,b,520ms,\n3.5,a,b,20ms,\n",
         {10, 2510, 1510, 510, 10}},
        {"a stall on the longer route", "0,a,b,4ms,\n1,a,b,1100ms,\n2,a,b,100ms,\n", {2, 1050, 50}},
        {"the end of a full queue",
         "0,a,b,1500ms,\n1,a,b,1500ms,\n2,a,b,1500ms,\n3,a,b,20ms,\n",
         {750, 750, 750, 10}},
        {"a stall before a loss", "0,a,b,1520ms,\n1,a,b,,1\n2,a,b,20ms,\n", {1510, 10, 10}},
    };

    for (const auto& each : cases)
    {
        const auto file = Parse(std::string("time,from,to,rtt,loss\n") + each.rows);
        std::vector<int64_t> delays;
        for (const auto& sample : file.samples[1])
        {
            delays.push_back(Time(sample.delay).GetMilliSeconds());
        }
        EXPECT_EQ(delays, each.oneWayMs) << each.what;
    }
}

TEST(TopologyTrace, HasTheLongestRoundTripOfItsFile)
{
    const std::string plateau = "__" + std::string(100, '-') + std::string(300, '_');
    const std::string changing = "_-_--_---__-_--_____-_-__--_-" + std::string(300, '_');
    const std::pair<int64_t, std::string> traces[] = // time between rows in ms, and the high rows
        {{20, plateau},
         {200, plateau},
         {1000, plateau},
         {20, changing},
         {200, changing},
         {1000, changing}};
    for (const int64_t high : {45, 300, 600, 1500})
    {
        for (const auto& [period, rows] : traces)
        {
            std::string text = "time_ms,from,to,rtt_ms\n";
            for (std::size_t row = 0; row < rows.size(); ++row)
            {
                text += std::to_string(row * period) + ",a,b," +
                        std::to_string(rows[row] == '-' ? high : 20) + "\n";
            }
            const TopologyFile file = Parse(text);
            NetemSeries path(file.samples[1], file.period, Time(0), Time(0));
            Time longest;
            for (Time sent; sent < file.period / 2; sent += MilliSeconds(period) / 7)
            {
                const Time there = path.Meet(sent).delay;
                longest = Max(longest, there + path.Meet(sent + there).delay);
            }
            EXPECT_NEAR(longest.GetMilliSeconds(), high, 20) << period << " ms: " << rows;
        }
    }
}

TEST(TopologyTrace, MayHaveTheUnitOfItsTimesInTheHeader)
{
    const std::string files[] = {
        "time,from,to,delay,loss\n1700000000.25,a,b,5ms,\n1700000001.25,a,b,6ms,\n",
        "time (s),from,to,delay_ms,loss\n1700000000.25,a,b,5,\n1700000001.25,a,b,6,\n",
        "time_ms,from,to,delay [us],loss\n1700000000250,a,b,5000,\n1700000001250,a,b,6000,\n",
    };
    for (const std::string& text : files)
    {
        const auto file = Parse(text);
        EXPECT_EQ(file.period, Seconds(2)) << text;
        ASSERT_EQ(file.samples[1].size(), 2U) << text;
        EXPECT_EQ(file.samples[1][1].at, Seconds(1)) << text;
        EXPECT_EQ(file.samples[1][1].delay, MilliSeconds(6)) << text;
    }
}

} // namespace

TEST(TopologyTrace, MayComeFromSeveralHostsAndBeginAnywhere)
{
    // Pings from a and from b, one file behind the other; every second, the last second too.
    const auto file = Parse("time,from,to,rtt,loss\n"
                            "1700000000.5,a,b,40ms,\n1700000001.5,a,b,60ms,0.36\n"
                            "1700000002.5,a,b,,1\n"
                            "time,from,to,rtt,loss\n"
                            "1700000001,b,c,10ms,\n1700000002,a,c,20ms,\n");
    ASSERT_EQ(file.form, TopologyFile::Form::TRACE);
    EXPECT_EQ(file.places, (std::vector<std::string>{"a", "b", "c"}));
    EXPECT_EQ(file.period, Seconds(3));
    EXPECT_EQ(file.gaps, (std::vector<std::string>{"b > a", "c > a", "c > b"}));
    ASSERT_EQ(file.samples.size(), 9U);
    EXPECT_TRUE(file.samples[0].empty());
    for (const std::size_t way : {1, 3})
    {
        const auto& samples = file.samples[way];
        ASSERT_EQ(samples.size(), 3U);
        EXPECT_EQ(samples[1].at, Seconds(1));
        EXPECT_EQ(samples[1].delay, MilliSeconds(30));
        EXPECT_NEAR(samples[1].loss, 0.2, 1e-12) << "so that 0.8 * 0.8 come back";
        EXPECT_EQ(samples[2].delay, MilliSeconds(30)) << "for want of a better one";
        EXPECT_EQ(samples[2].loss, 1.0);
    }
}

TEST(TopologyTrace, OfOneHostLetsWaysBetweenOthersBeAsTheSlowerOneFromThere)
{
    const auto file = Parse("time,from,to,rtt,loss\n"
                            "0,here,near,10ms,\n1,here,near,12ms,\n0,here,far,80ms,0.1\n");
    ASSERT_EQ(file.places, (std::vector<std::string>{"here", "near", "far"}));
    for (const std::size_t way : {1 * 3 + 2, 2 * 3 + 1}) // between near and far
    {
        ASSERT_EQ(file.samples[way].size(), 1U);
        EXPECT_EQ(file.samples[way][0].delay, MilliSeconds(40));
    }
    EXPECT_EQ(file.gaps,
              (std::vector<std::string>{"near > here", "near > far", "far > here", "far > near"}));
}

TEST(TopologyTrace, KeepsTheTimeInWhichAllHostsMeasured)
{
    const auto file = Parse("time,from,to,delay,loss\n"
                            "0,a,b,,1\n1,a,b,1ms,\n2,a,b,2ms,\n3,a,b,3ms,\n"
                            "2.5,b,a,5ms,\n3.5,b,a,6ms,\n4.5,b,a,7ms,\n");
    EXPECT_EQ(file.period, MilliSeconds(1500)) << "from 2.5 to 4 s";
    const auto& there = file.samples[1];
    ASSERT_EQ(there.size(), 2U);
    EXPECT_EQ(there[0].delay, MilliSeconds(2));
    EXPECT_EQ(there[0].at, Time(0));
    EXPECT_EQ(there[1].at, MilliSeconds(500));
    ASSERT_EQ(file.samples[2].size(), 2U);

    const auto lost = Parse("time,from,to,delay,loss\n"
                            "0,a,b,,1\n1,a,b,8ms,\n")
                          .samples[1];
    EXPECT_EQ(lost[0].delay, MilliSeconds(8)) << "no way takes no time";
}
