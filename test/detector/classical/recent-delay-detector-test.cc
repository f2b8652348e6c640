#include "model/detector/classical/recent-delay-detector.h"
#include "support/detection-test-support.h"

#include <algorithm>
#include <gtest/gtest.h>
#include <stdexcept>

namespace ns3::detection
{

namespace
{

PeerArrival
Slow(uint64_t sequence, double sentMs, double delayMs)
{
    PeerArrival heartbeat;
    heartbeat.sequence = sequence;
    heartbeat.peerClock = Ms(sentMs);
    heartbeat.arrived = Ms(sentMs + delayMs);
    return heartbeat;
}

} // namespace

TEST(RecentDelayDetector, ToleratesMoreForFiveSecondsAfterASlowHeartbeat)
{
    RecentDelayDetector detector({});
    double longest = 0;
    for (int i = 1; i <= 120; ++i)
    {
        const double sent = 100.0 * i;
        detector.OnArrival(Slow(i, sent, i == 50 ? 80 : 10));
        const double tolerated =
            static_cast<double>((*detector.Deadline()).count()) / 1e6 - sent - (i == 50 ? 80 : 10);
        longest = std::max(longest, tolerated);
        EXPECT_NEAR(tolerated, i >= 50 && i < 100 ? 570 : 500, i < 100 || i > 106 ? 1e-6 : 71) << i;
    }
    EXPECT_NEAR(longest, 570, 1e-6);
}

TEST(RecentDelayDetector, RefusesSettingsThatMakeNoSense)
{
    EXPECT_THROW(RecentDelayDetector({Ms(0), Ms(5000)}), std::invalid_argument);
    EXPECT_THROW(RecentDelayDetector({Ms(500), Ms(0)}), std::invalid_argument);
}

} // namespace ns3::detection
