// SPDX-License-Identifier: MIT
#include "model/neural/weak-peers.h"

#include <gtest/gtest.h>
#include <string>
#include <vector>

namespace
{

/**
 * @param reports for each peer, a letter for each 5 s: `w` where it is weak
 * @return for the first peer, `!` where it stands out
 */
std::string
WhenTheFirstStandsOut(const std::vector<std::string>& reports, int periodMs = 100)
{
    ns3::neural::WeakPeers peers(reports.size(), std::chrono::milliseconds(periodMs), {});
    std::string result;
    for (std::size_t step = 0; step < reports.front().size(); ++step)
    {
        for (std::size_t peer = reports.size(); peer-- > 0;)
        {
            const bool isWeak = step < reports[peer].size() && reports[peer][step] == 'w';
            const bool standsOut = peers.Take(peer, isWeak, std::chrono::seconds(5 * step));
            result += peer > 0 ? "" : standsOut ? "!" : ".";
        }
    }
    return result;
}

} // namespace

TEST(WeakPeers, OneThatUsedToBeHealthyStandsOutAtOnce)
{
    EXPECT_EQ(WhenTheFirstStandsOut({"..ww.w", ""}), "..!!.!");
}

TEST(WeakPeers, OneThatIsWeakFromTheStartStandsOutOnceItsReportHasLasted)
{
    EXPECT_EQ(WhenTheFirstStandsOut({".wwwwww", ""}), ".....!!");
    EXPECT_EQ(WhenTheFirstStandsOut({".ww.ww.www", ""}), "..........");
    EXPECT_EQ(WhenTheFirstStandsOut({".w" + std::string(60, '.') + "w", ""}).back(), '!');
}

TEST(WeakPeers, RareHeartbeatsTakeLongerToShowThatOneIsHealthy)
{
    EXPECT_EQ(WhenTheFirstStandsOut({"......w", ""}, 500), ".......");
    EXPECT_EQ(WhenTheFirstStandsOut({".......w", ""}, 500), ".......!");
}

TEST(WeakPeers, NoneStandsOutWhileMostOthersHaveBeenWeakLately)
{
    EXPECT_EQ(WhenTheFirstStandsOut({"..wwwwwwwww", "...w"}), "..!......!!");
    EXPECT_EQ(WhenTheFirstStandsOut({"..wwww", "...www", "....ww", ""}), "..!!..");
}

TEST(WeakPeers, LeadershipMovesEverMoreRarelyWhereEachLeaderIsWeak)
{
    using namespace std::chrono_literals;
    ns3::neural::WeakPeers peers(8, 100ms, {});
    std::size_t leader = 0;
    std::vector<int> moves; // s
    for (int second = 0; second < 1200; ++second)
    {
        const std::size_t leading = leader;
        for (std::size_t peer = 0; peer < 8; ++peer)
        {
            peers.SetLeading(peer, peer == leading, second * 1s);
            if (peers.Take(peer, peer == leading && second >= 100, second * 1s))
            {
                leader = (leader + 1) % 8;
                moves.push_back(second);
            }
        }
    }
    EXPECT_EQ(moves, (std::vector{100, 101, 122, 163, 244, 405, 726}));
}

TEST(WeakPeers, AClusterIsUnfamiliarWhereMostPeersAreWeakForLong)
{
    using namespace std::chrono_literals;
    ns3::neural::WeakPeers peers(3, 100ms, {});
    std::string unfamiliar;
    for (int second = 0; second <= 60; second += 10)
    {
        peers.Take(0, true, second * 1s);
        peers.Take(1, second >= 30, second * 1s);
        unfamiliar += peers.IsUnfamiliar() ? '!' : '.';
    }
    EXPECT_EQ(unfamiliar, ".....!!");
}
