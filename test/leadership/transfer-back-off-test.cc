// SPDX-License-Identifier: MIT
#include "model/leadership/transfer-back-off.h"
#include "three-servers.h"

#include <gtest/gtest.h>
#include <vector>

namespace ns3::leadership::test
{

namespace
{

/** Lets server 1 lead after so many transfers of its peers, in terms of 10 s. @return the time */
Nanos
LeadAfter(int transfers, ThreeServers& cluster, TransferBackOff& backOff)
{
    Nanos now{};
    for (int term = 0; term <= transfers; ++term)
    {
        cluster.leader = term == transfers ? 1 : 2 + term % 2;
        while ((now = cluster.Step()) < (term + 1) * 10s)
        {
            backOff.WatchLeaders(cluster.estimate, now);
        }
    }
    return now;
}

} // namespace

TEST(TransferBackOff, AMotiveHasToLastLongerAfterEachTransferThatPeersHaveMadeForIt)
{
    const struct
    {
        const char* name;
        Motive ofPeers;
        int transfers;
        Motive own;
        Nanos wait;
    } cases[] = {
        {"the first transfer", Motive::LATENCY, 0, Motive::LATENCY, 0s},
        {"the second for latency", Motive::LATENCY, 1, Motive::LATENCY, 2s},
        {"the fourth for latency", Motive::LATENCY, 3, Motive::LATENCY, 32s},
        {"the fourth for lost clients", Motive::LOST_CLIENTS, 3, Motive::LOST_CLIENTS, 4s},
        {"after transfers before pauses", Motive::DOWNTIME, 3, Motive::LATENCY, 0s},
        {"before a pause", Motive::LATENCY, 3, Motive::DOWNTIME, 0s},
    };

    for (const auto& each : cases)
    {
        ThreeServers cluster(Uneven(1, 0s), Peer(Uneven(2, 0s)), Peer(Uneven(3, 0s)));
        cluster.peers[0].fitness.motive = cluster.peers[1].fitness.motive = each.ofPeers;
        TransferBackOff backOff(PERIOD);
        Nanos now = LeadAfter(each.transfers, cluster, backOff);
        const Nanos since = now;
        while (backOff.Restrain({{2}, "", each.own}, cluster.estimate, now).successors.empty())
        {
            now = cluster.Step();
        }
        EXPECT_NEAR(InSeconds(now - since), InSeconds(each.wait), 0.2) << each.name;
    }
}

TEST(TransferBackOff, LatencyMovesLeadershipToAPeerThatPausesOnlyOnce)
{
    const struct
    {
        const char* name;
        int transfers;
        Motive motive;
        Nanos ownPause;
        std::vector<uint32_t> successors;
    } cases[] = {
        {"the first transfer", 0, Motive::LATENCY, 0s, {2, 3}},
        {"the second transfer", 1, Motive::LATENCY, 0s, {3}},
        {"the leader pauses, too", 1, Motive::LATENCY, 400ms, {2, 3}},
        {"clients are cut off", 1, Motive::LOST_CLIENTS, 0s, {2, 3}},
    };

    for (const auto& each : cases)
    {
        const auto gap = [] { return 40; };
        ThreeServers cluster(Host(1, each.ownPause, gap),
                             Peer(Host(2, 400ms, gap)),
                             Peer(Uneven(3, 0s)));
        cluster.peers[0].fitness.motive = cluster.peers[1].fitness.motive = each.motive;
        TransferBackOff backOff(PERIOD);
        Advice advice;
        for (Nanos now = LeadAfter(each.transfers, cluster, backOff); now < 1min;
             now = cluster.Step())
        {
            advice = backOff.Restrain({{2, 3}, "", each.motive}, cluster.estimate, now);
        }
        EXPECT_EQ(advice.successors, each.successors) << each.name;
    }
}

TEST(TransferBackOff, HeartbeatsTellTheMotiveOnlyJustAfterTheTransfer)
{
    TransferBackOff backOff(PERIOD);
    backOff.OnTransfer(Motive::LATENCY, 10s);
    const auto toldAt = [&backOff](Nanos now) {
        Fitness fitness;
        fitness.motive = backOff.RecentMotive(now);
        std::string bytes;
        fitness.Write(bytes);
        return Fitness::Read(bytes).value_or(Fitness{}).motive;
    };
    EXPECT_EQ(toldAt(11s), Motive::LATENCY);
    EXPECT_EQ(toldAt(20s), Motive::DOWNTIME);
}

} // namespace ns3::leadership::test
