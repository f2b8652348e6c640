// SPDX-License-Identifier: MIT
#include "model/leadership/transfer-rule.h"
#include "three-servers.h"

#include <functional>
#include <gtest/gtest.h>
#include <string>
#include <utility>

namespace ns3::leadership::test
{

namespace
{

using Decisions = std::vector<std::string>;

/** @return the transfers of server 1 in so many minutes, if leadership returns to it after 6 s */
int
CountTransfers(ThreeServers& cluster, int minutes)
{
    int transfers = 0;
    Nanos leadsAgain{0};
    for (Nanos now = cluster.Step(); now < minutes * 1min; now = cluster.Step())
    {
        cluster.leader = now > leadsAgain ? 1 : cluster.leader;
        const Advice advice =
            cluster.leader == 1 ? AdviseTransfer(cluster.estimate, now) : Advice{};
        if (!advice.successors.empty())
        {
            cluster.leader = advice.successors.front();
            leadsAgain = now + 6s;
            ++transfers;
        }
    }
    return transfers;
}

/** @return the order and the advice of server 1, 20 s after each of these changes */
Decisions
DecisionsAfter(const std::vector<std::function<void(ThreeServers&)>>& changes)
{
    const auto listed = [](const std::vector<uint32_t>& ids) {
        std::string text;
        for (const uint32_t id : ids)
        {
            text += " " + std::to_string(id);
        }
        return text;
    };
    ThreeServers cluster(Uneven(1, 0s), Peer(Uneven(2, 0s)), Peer(Uneven(3, 0s)));
    cluster.clients = cluster.peers[0].fitness.clients = cluster.peers[1].fitness.clients = 1ms;
    Decisions decisions;
    std::vector<uint32_t> order;
    for (const auto& change : changes)
    {
        change(cluster);
        Nanos now{};
        for (int step = 0; step < 200; ++step)
        {
            now = cluster.Step();
        }
        order = RankSuccessors(cluster.estimate, order, now);
        const Advice advice = AdviseTransfer(cluster.estimate, now);
        decisions.push_back("order" + listed(order) +
                            (advice.successors.empty() ? ", stays" : ", to") +
                            listed(advice.successors) + ": " + advice.reason);
    }
    return decisions;
}

/** Pauses for 100 ms in every 300 ms, so the rule never names it. */
Peer
Stuttering()
{
    return Peer(Host(3, 100ms, [] { return 2; }));
}

} // namespace

TEST(TransferRule, FollowsTheTimeThatRequestsWouldTake)
{
    EXPECT_EQ(DecisionsAfter({
                  [](ThreeServers&) {},
                  [](ThreeServers& c) { c.peers[0].fitness.clients = 1100us; },
                  [](ThreeServers& c) { c.peers[0].fitness.clients = 2ms; },
                  [](ThreeServers& c) { c.clients = 160ms; },
                  [](ThreeServers& c) { c.peers[1].fitness.clients = 0s; }, // no client reaches it
                  [](ThreeServers& c) { c.clients = 1ms; },
                  [](ThreeServers& c) { c.wait = 32ms; },
              }),
              (Decisions{
                  "order 2 3, stays: no peer would be a clearly better leader",
                  "order 2 3, stays: no peer would be a clearly better leader",
                  "order 3 2, stays: no peer would be a clearly better leader",
                  "order 3 2, to 3 2: requests would be clearly quicker there",
                  "order 2 3, to 2: requests would be clearly quicker there",
                  "order 2 3, stays: no peer would be a clearly better leader",
                  "order 2 3, to 2: requests would be clearly quicker there",
              }));
}

TEST(TransferRule, AGainThatChanceMayExplainMovesNoLeader)
{
    const auto leavesWith = [](Nanos wait) {
        ThreeServers cluster(Uneven(1, 0s), Peer(Uneven(2, 0s)), Peer(Uneven(3, 0s)));
        cluster.wait = wait;
        while (cluster.Step() < 5s)
        {
        }
        return !AdviseTransfer(cluster.estimate, cluster.Step()).successors.empty();
    };
    EXPECT_FALSE(leavesWith(4ms))
        << "a peer would take 3 ms less, which is more than a transfer costs";
    EXPECT_TRUE(leavesWith(30ms));
}

TEST(TransferRule, RanksSuccessorsByTheClusterWithoutTheLeaderAndByFailures)
{
    EXPECT_EQ(DecisionsAfter({
                  [](ThreeServers& c) { c.peers[0].fitness.commitAsSuccessor = 20ms; },
                  [](ThreeServers& c) { c.peers[1].restartsEvery = 5s; },
              }),
              (Decisions{
                  "order 3 2, stays: no peer would be a clearly better leader",
                  "order 2 3, stays: no peer would be a clearly better leader",
              }));
}

TEST(TransferRule, NamesASuccessorShortlyBeforeTheLeadersPause)
{
    ThreeServers cluster(Uneven(1, 1s), Peer(Uneven(2, 1s)), Peer(Uneven(3, 1s)));
    int pauses = 0;
    int foreseen = 0;
    int advised = 0;
    Nanos last{0};
    Nanos lastAdvice{-1h};
    for (int step = 0; step < 12000; ++step)
    {
        const Nanos now = cluster.Step();
        if (now - last > 1s)
        {
            ++pauses;
            foreseen += last - lastAdvice < HORIZON ? 1 : 0;
        }
        last = now;
        if (!AdviseTransfer(cluster.estimate, now).successors.empty())
        {
            lastAdvice = now;
            ++advised;
        }
    }
    EXPECT_GT(foreseen, 0.85 * pauses);
    EXPECT_LT(advised, 12000 / 4) << "not all the time";
}

TEST(TransferRule, ALeaderThatNeverPausesStays)
{
    ThreeServers cluster(Uneven(1, 0s), Peer(Uneven(2, 1s)), Peer(Uneven(3, 0s)));
    EXPECT_EQ(CountTransfers(cluster, 5), 0);
}

TEST(TransferRule, ALeaderThatPausesLeavesOnlyForAClearlyBetterPeer)
{
    const struct
    {
        const char* peer;
        std::function<void(Peer&)> change;
        bool transfers;
    } cases[] = {
        {"never pauses", [](Peer&) {}, true},
        {"is 80 ms away", [](Peer& peer) { peer.roundTrip = 80ms; }, false},
        {"needs 300 ms for a commit", [](Peer& peer) { peer.fitness.commit = 300ms; }, false},
        {"crashes every 5 s", [](Peer& peer) { peer.restartsEvery = 5s; }, false}};

    for (const auto& each : cases)
    {
        Peer peer(Uneven(2, 0s));
        each.change(peer);
        ThreeServers cluster(Uneven(1, 300ms), peer, Stuttering());
        EXPECT_EQ(CountTransfers(cluster, 5) > 0, each.transfers) << "the peer " << each.peer;
    }
}

TEST(TransferRule, ALeaderWithASlowDiskLeavesUnlessTheChangeCostsMore)
{
    const auto transfersAt = [](Nanos changeCost) {
        Settings settings;
        settings.changeCost = changeCost;
        ThreeServers cluster(Uneven(1, 0s), Peer(Uneven(2, 0s)), Peer(Uneven(3, 0s)), settings);
        cluster.write = 20ms; // a loss of 0.2, which is 400 ms in the horizon
        return CountTransfers(cluster, 1);
    };
    EXPECT_GT(transfersAt(100ms), 0);
    EXPECT_EQ(transfersAt(500ms), 0);
}

TEST(TransferRule, KeepsTheLeastTimeBetweenTwoChanges)
{
    Settings settings;
    settings.changeInterval = 4min;
    ThreeServers cluster(Uneven(1, 1s), Peer(Uneven(2, 0s)), Stuttering(), settings);
    EXPECT_EQ(CountTransfers(cluster, 10), 3);
}

TEST(HeapRule, NamesThePeersWithEmptierHeapsOnceTheLeadersIsOverTheLimit)
{
    const auto filledIn = [](uint32_t id, int periods) {
        return Host(id, 0s, [periods] { return periods; });
    };
    ThreeServers cluster(filledIn(1, 100), Peer(filledIn(2, 110)), Peer(filledIn(3, 200)));
    const auto successorsAt = [&](Nanos time) {
        Nanos now = cluster.Step();
        for (; now < time; now = cluster.Step())
        {
        }
        return AdviseByHeap(cluster.estimate, now).successors;
    };
    EXPECT_EQ(successorsAt(6500ms), (std::vector<uint32_t>{}));
    EXPECT_EQ(successorsAt(7200ms), (std::vector<uint32_t>{3, 2}));
    EXPECT_EQ(successorsAt(9000ms), (std::vector<uint32_t>{3}));
}

} // namespace ns3::leadership::test
