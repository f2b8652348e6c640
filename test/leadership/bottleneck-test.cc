// SPDX-License-Identifier: MIT
// Server 1 leads. Server 2 is beside it, and a queue forms on the path to server 3 and the clients.
#include "model/leadership/transfer-rule.h"
#include "three-servers.h"

#include <gtest/gtest.h>

namespace ns3::leadership::test
{

namespace
{

/**
 * @param toSecond the round trip to server 2 once the queue has formed
 * @param newsTakes until server 2 tells of its own slow clients; they stay quick if it is a minute
 * @return the seconds from the queue's start until the leader should leave, if it should
 */
std::optional<double>
LeavesAfter(Nanos toSecond, Nanos newsTakes)
{
    ThreeServers cluster(Uneven(1, 0s), Peer(Uneven(2, 0s)), Peer(Uneven(3, 0s)));
    auto& [second, third] = cluster.peers;
    cluster.clients = second.fitness.clients = third.fitness.clients = 1ms;
    Nanos start{};
    while (start < 30s)
    {
        start = cluster.Step();
    }
    third.roundTrip = third.fitness.commit = 300ms;
    second.roundTrip = toSecond;
    for (Nanos now = start; now < start + 20s; now = cluster.Step())
    {
        cluster.clients = now - start >= 1s ? 300ms : 1ms;
        second.fitness.clients = now - start >= newsTakes ? 300ms : 1ms;
        if (!AdviseTransfer(cluster.estimate, now).successors.empty())
        {
            return InSeconds(now - start);
        }
    }
    return std::nullopt;
}

} // namespace

TEST(Bottleneck, MovesNoLeaderForNewsThatIsOnlyLate)
{
    EXPECT_EQ(LeavesAfter(1ms, 3s), std::nullopt);
}

TEST(Bottleneck, MovesTheLeaderToAPeerThatEscapesIt)
{
    EXPECT_NEAR(LeavesAfter(1ms, 60s).value_or(0), 5, 0.5);
}

TEST(Bottleneck, DoesNotHoldBackALeaderWhosePathsAreAllSlow)
{
    EXPECT_LT(LeavesAfter(300ms, 60s).value_or(60), 1.5);
}

} // namespace ns3::leadership::test
