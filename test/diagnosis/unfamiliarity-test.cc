// SPDX-License-Identifier: MIT
#include "model/diagnosis/unfamiliarity.h"

#include <gtest/gtest.h>
#include <string>

TEST(Unfamiliarity, AClusterIsUnfamiliarWhereMostPeersAreWeakForLong)
{
    using namespace std::chrono_literals;
    ns3::neural::Unfamiliarity peers(3);
    std::string unfamiliar;
    for (int second = 0; second <= 60; second += 10)
    {
        peers.Take(0, true, second * 1s);
        peers.Take(1, second >= 30, second * 1s);
        unfamiliar += peers.IsUnfamiliar() ? '!' : '.';
    }
    EXPECT_EQ(unfamiliar, ".....!!");
}
