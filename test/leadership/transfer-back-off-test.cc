// SPDX-License-Identifier: MIT
#include "model/leadership/transfer-back-off.h"
#include "three-servers.h"

#include <gtest/gtest.h>

namespace ns3::leadership::test
{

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
        Nanos now{};
        for (int term = 0; term <= each.transfers; ++term)
        {
            cluster.leader = term == each.transfers ? 1 : 2 + term % 2;
            while ((now = cluster.Step()) < (term + 1) * 10s)
            {
                backOff.WatchLeaders(cluster.estimate, now);
            }
        }
        const Nanos since = now;
        while (backOff.Restrain({{2}, "", each.own}, cluster.estimate, now).successors.empty())
        {
            now = cluster.Step();
        }
        EXPECT_NEAR(InSeconds(now - since), InSeconds(each.wait), 0.2) << each.name;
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
