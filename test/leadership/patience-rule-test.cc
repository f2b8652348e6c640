// SPDX-License-Identifier: MIT
#include "model/leadership/patience-rule.h"
#include "three-servers.h"

#include <gtest/gtest.h>

namespace ns3::leadership::test
{

namespace
{

/** A follower of server 2, whose clients are told of a new leader unless they retry. */
struct Follower
{
    explicit Follower(Nanos distance, Nanos clientRetry = 0s)
        : roundTrip(distance),
          estimate(WithRetry(clientRetry), neural::ForecasterOf("models/core.ncm"))
    {
    }

    static Settings WithRetry(Nanos clientRetry)
    {
        Settings settings;
        settings.clientRetry = clientRetry;
        return settings;
    }

    Patience Hear(PeerArrival heartbeat)
    {
        heartbeat.status.coordinator = true;
        rule.OnMessage(heartbeat);
        heartbeat.kind = PeerArrival::Kind::REPLY;
        heartbeat.roundTrip = roundTrip;
        return rule.OnMessage(heartbeat);
    }

    /** @return the wait until the leader is overdue, after 10 minutes and with a full heap */
    Nanos WaitBeforeAPause(Host leader)
    {
        for (int i = 1;; ++i)
        {
            const PeerArrival heartbeat = leader.Next();
            const Patience patience = Hear(heartbeat);
            if (i >= 6000 && heartbeat.heap->young >= 0.99F)
            {
                return patience.overdueAt.value_or(heartbeat.arrived + 1h) - heartbeat.arrived;
            }
        }
    }

    Nanos roundTrip;
    ClusterEstimate estimate;
    PatienceRule rule{estimate};
};

} // namespace

TEST(PatienceRule, GivesUpOnALeaderOnceAnElectionCostsLessThanItsPause)
{
    EXPECT_LT(Follower(1ms).WaitBeforeAPause(Uneven(2, 1s)), 200ms);
    EXPECT_LT(Follower(1ms).WaitBeforeAPause(Uneven(2, 500ms)), 200ms);
    EXPECT_GT(Follower(400ms).WaitBeforeAPause(Uneven(2, 1s)), 1100ms)
        << "an election takes longer";
    EXPECT_GT(Follower(1ms, 1s).WaitBeforeAPause(Uneven(2, 500ms)), 600ms)
        << "clients would not move";
}

TEST(PatienceRule, ToleratesASuspicionOnlyWhereHostsHavePaused)
{
    const auto toleratedAfter = [](Nanos pause, bool leavesLate) {
        Follower follower(1ms, 1s);
        Host leader = Uneven(2, pause);
        Patience patience;
        PeerArrival heartbeat;
        for (int i = 1; i < 600; ++i)
        {
            heartbeat = leader.Next();
            heartbeat.peerClock = leavesLate ? heartbeat.peerClock : i * PERIOD;
            patience = follower.Hear(heartbeat);
        }
        return patience.toleratedUntil.value_or(heartbeat.arrived) - heartbeat.arrived;
    };
    EXPECT_EQ(toleratedAfter(0s, true), 0s);
    EXPECT_EQ(toleratedAfter(100ms, false), 0s) << "the network has held heartbeats up";
    EXPECT_GT(toleratedAfter(100ms, true), 400ms);
    EXPECT_LT(toleratedAfter(5s, true), 1100ms) << "never for longer than an election costs";
}

TEST(PatienceRule, AClockThatIsSetBackMakesNoLeaderOverdue)
{
    Follower follower(1ms);
    Host leader = Uneven(2, 1s);
    for (int i = 1; i < 3010; ++i)
    {
        PeerArrival heartbeat = leader.Next();
        heartbeat.peerClock -= i >= 3000 ? 10s : 0s;
        const Patience patience = follower.Hear(heartbeat);
        if (i >= 3000)
        {
            EXPECT_GE(patience.overdueAt.value(), heartbeat.arrived + PERIOD) << i;
        }
    }
}

} // namespace ns3::leadership::test
