// SPDX-License-Identifier: MIT
#include "ns3/failure-detector.h"

#include <gtest/gtest.h>

namespace ns3::detection
{

TEST(ForecastFactory, JudgesEachPeerOfAnObserverByItsOwnPeriod)
{
    using namespace std::chrono_literals;
    ObserverMemory memory;
    for (const Nanos period : {100ms, 1000ms})
    {
        const auto detector =
            MakeFailureDetector("neural", {{"forecast", "constant"}}, period, &memory);
        detector->Start(0s);
        EXPECT_EQ(detector->Deadline(), 20 * period);
    }
}

} // namespace ns3::detection
