// SPDX-License-Identifier: MIT
// Slowness that follows the leadership makes transfers for it rare.
#include "model/leadership/transfer-rule.h"
#include "three-servers.h"

#include <gtest/gtest.h>
#include <vector>

namespace ns3::leadership::test
{

namespace
{

using detection::FailureClass;

/** How a server is while it leads. */
struct Symptoms
{
    Nanos delay{};
    FailureClass report{FailureClass::HEALTHY}; //!< of all peers
};

constexpr Symptoms QUICK{};
constexpr Symptoms BUSY{30ms, FailureClass::SLOW};

/** A stretch of time with one leader. */
struct Stretch
{
    uint32_t leader;
    Nanos length;
    Symptoms symptoms;
};

void
Show(ThreeServers& cluster, uint32_t server, const Symptoms& symptoms)
{
    if (server == 1)
    {
        cluster.wait = symptoms.delay;
        for (Peer& peer : cluster.peers)
        {
            peer.fitness.report = symptoms.report;
        }
        return;
    }
    cluster.peers.at(server - 2).fitness.commit = QUICK_WRITE + 1ms + symptoms.delay;
    cluster.estimate.Peer(server).report = symptoms.report;
}

/** @return whether server 1, which leads last, is advised to leave at the end of a timeline */
bool
LeavesAfter(const std::vector<Stretch>& timeline)
{
    ThreeServers cluster(Uneven(1, 0s), Peer(Uneven(2, 0s)), Peer(Uneven(3, 0s)));
    Nanos now{};
    for (const Stretch& stretch : timeline)
    {
        cluster.leader = stretch.leader;
        Show(cluster, stretch.leader, stretch.symptoms);
        for (const Nanos end = now + stretch.length; now < end;)
        {
            now = cluster.Step();
        }
        Show(cluster, stretch.leader, QUICK);
    }
    return !AdviseTransfer(cluster.estimate, now).successors.empty();
}

} // namespace

TEST(Load, KeepsALeaderThatIsAsSlowAsTheLastOnes)
{
    constexpr Symptoms UNREPORTED{30ms};
    constexpr Symptoms ABOUT_TO_CRASH{30ms, FailureClass::PRE_FAILURE};

    const struct
    {
        const char* name;
        std::vector<Stretch> timeline;
        bool leaves;
    } cases[] = {
        {"it has followed once", {{2, 3s, BUSY}, {1, 3s, BUSY}}, true},
        {"it has followed twice", {{2, 3s, BUSY}, {3, 3s, BUSY}, {1, 3s, BUSY}}, false},
        {"there and back", {{1, 3s, BUSY}, {2, 3s, BUSY}, {1, 3s, BUSY}}, false},
        {"without reports", {{2, 3s, UNREPORTED}, {3, 3s, UNREPORTED}, {1, 3s, UNREPORTED}}, false},
        {"the wait is over", {{2, 3s, BUSY}, {3, 3s, BUSY}, {1, 9s, BUSY}}, true},
        {"the last leader was quick", {{2, 3s, BUSY}, {3, 3s, QUICK}, {1, 3s, BUSY}}, true},
        {"a warning", {{2, 3s, BUSY}, {3, 3s, BUSY}, {1, 3s, ABOUT_TO_CRASH}}, true},
    };

    for (const auto& each : cases)
    {
        EXPECT_EQ(LeavesAfter(each.timeline), each.leaves) << each.name;
    }
}

} // namespace ns3::leadership::test
