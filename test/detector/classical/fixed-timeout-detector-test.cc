#include "model/detector/classical/fixed-timeout-detector.h"
#include "support/detection-test-support.h"

#include <gtest/gtest.h>
#include <stdexcept>

namespace ns3::detection
{

TEST(FixedTimeoutDetector, MeasuresSilenceInTimeouts)
{
    FixedTimeoutDetector detector(Ms(500));
    detector.OnArrival(Heartbeat(1, Ms(1000)));
    EXPECT_DOUBLE_EQ(detector.Level(Ms(1000)), 0);
    EXPECT_DOUBLE_EQ(detector.Level(Ms(1250)), 0.5);
    EXPECT_DOUBLE_EQ(detector.Level(Ms(2500)), 3);
}

TEST(FixedTimeoutDetector, WithoutAStartTrustsAPeerItNeverHeardOf)
{
    FixedTimeoutDetector detector(Ms(500));
    EXPECT_FALSE(detector.Suspects(Ms(1e6)));
    EXPECT_EQ(detector.Level(Ms(1e6)), 0);
    EXPECT_FALSE(detector.Deadline().has_value());
}

TEST(FixedTimeoutDetector, CountsFromTheStartUntilTheFirstHeartbeat)
{
    FixedTimeoutDetector detector(Ms(500));
    detector.Start(Ms(100));
    EXPECT_EQ(detector.Deadline(), Ms(600));
    detector.OnArrival(Heartbeat(1, Ms(700)));
    EXPECT_EQ(detector.Deadline(), Ms(1200));
}

TEST(FixedTimeoutDetector, ListensToAPeerThatCountsFromOneAgain)
{
    FixedTimeoutDetector detector(Ms(500));
    detector.OnArrival(Heartbeat(900, Ms(1000)));
    detector.OnArrival(Heartbeat(1, Ms(4000)));
    EXPECT_EQ(detector.Deadline(), Ms(4500));
    detector.OnArrival(Heartbeat(2, Ms(4100)));
    EXPECT_EQ(detector.Deadline(), Ms(4600));
}

TEST(FixedTimeoutDetector, ListensToAPeerThatRestartsWithAnEarlierClock)
{
    FixedTimeoutDetector detector(Ms(500));
    for (uint64_t i = 1; i <= 900; ++i)
    {
        PeerArrival ahead = Heartbeat(i, Ms(100) * i);
        ahead.peerClock += std::chrono::hours(1);
        detector.OnArrival(ahead);
    }
    // Its clock is right again after the restart, at 95 s.
    detector.OnArrival(Heartbeat(1, Ms(95000)));
    EXPECT_EQ(detector.Deadline(), Ms(95500));
    detector.OnArrival(Heartbeat(2, Ms(95100)));
    EXPECT_EQ(detector.Deadline(), Ms(95600));
}

TEST(FixedTimeoutDetector, IgnoresAPeerThatOnlyRepeatsOldHeartbeats)
{
    FixedTimeoutDetector detector(Ms(500));
    for (uint64_t i = 1; i <= 900; ++i)
    {
        detector.OnArrival(Heartbeat(i, Ms(100) * i));
    }
    for (uint64_t i = 0; i < 3000; ++i)
    {
        PeerArrival repeated = Heartbeat(870 + i % 30, Ms(100) * (870 + i % 30));
        repeated.arrived = Ms(90100) + Ms(100) * i;
        detector.OnArrival(repeated);
    }
    EXPECT_EQ(detector.Deadline(), Ms(90500));
}

TEST(FixedTimeoutDetector, ListensToAPeerWhoseClockIsSetBack)
{
    FixedTimeoutDetector detector(Ms(500));
    detector.OnArrival(Heartbeat(10, Ms(10000)));
    PeerArrival back = Heartbeat(11, Ms(10100));
    back.peerClock = Ms(-5000);
    detector.OnArrival(back);
    EXPECT_EQ(detector.Deadline(), Ms(10600));
}

TEST(FixedTimeoutDetector, RefusesATimeoutThatIsNotAboveZero)
{
    EXPECT_THROW(FixedTimeoutDetector(Ms(0)), std::invalid_argument);
    EXPECT_THROW(FixedTimeoutDetector(Ms(-1)), std::invalid_argument);
}

} // namespace ns3::detection
