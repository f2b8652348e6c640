// SPDX-License-Identifier: MIT
#include "model/detector/features/ranking.h"

#include <gtest/gtest.h>

using namespace ns3::neural;

TEST(Ranking, BelievesTheBestOfTwoAndTheSecondOfMore)
{
    LowRanking ranking;
    EXPECT_EQ(ranking.Credible(), 0);
    ranking.Offer(7);
    EXPECT_EQ(ranking.Second(), 0);
    ranking.Offer(5);
    EXPECT_EQ(ranking.Credible(), 5);
    ranking.Offer(-100);
    ranking.Offer(9);
    EXPECT_EQ(ranking.Best(), -100);
    EXPECT_EQ(ranking.Credible(), 5);
    EXPECT_EQ(ranking.Count(), 4U);
}

TEST(Ranking, KnowsTheTwoBestWithoutAnyOnePeer)
{
    Ranking<int> ranking;
    for (const int peer : {2, 4, 1, 3})
    {
        ranking.Offer(10 * peer, peer);
    }
    EXPECT_EQ(ranking.Without(4).Best(), 30);
    EXPECT_EQ(ranking.Without(4).Second(), 20);
    EXPECT_EQ(ranking.Without(3).Second(), 20);
    EXPECT_EQ(ranking.Without(1).Second(), 30);
}
