// SPDX-License-Identifier: MIT
#include "model/detector/diagnosis/unfamiliarity.h"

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

TEST(Unfamiliarity, ReportsWithBreaksCountIfTheyStandMostOfTheTime)
{
    const auto isUnfamiliarWith = [](int weakSecondsOfTen) {
        ns3::neural::Unfamiliarity peers(2);
        for (int second = 0; second <= 100; ++second)
        {
            for (const std::size_t peer : {0, 1})
            {
                peers.Take(peer, second % 10 < weakSecondsOfTen, std::chrono::seconds(second));
            }
        }
        return peers.IsUnfamiliar();
    };
    EXPECT_TRUE(isUnfamiliarWith(8));
    EXPECT_FALSE(isUnfamiliarWith(4));
}
