// SPDX-License-Identifier: MIT
// Slowness that follows the leadership is load, and no reason for a transfer.
#include "model/leadership/transfer-rule.h"
#include "three-servers.h"

#include <gtest/gtest.h>
#include <string>
#include <vector>

namespace ns3::leadership::test
{

namespace
{

using detection::FailureClass;
using neural::FailureCause;

/** How a server is while it leads. */
struct Symptoms
{
    Nanos delay{};
    FailureCause cause{FailureCause::NONE}; //!< that all peers report; NONE for no report
    FailureClass report{FailureClass::SLOW};
    Nanos write{QUICK_WRITE}; //!< only of server 1
};

constexpr Symptoms QUICK{};
constexpr Symptoms BUSY{30ms, FailureCause::LINK};
constexpr Symptoms HARDLY_BUSY{10ms, FailureCause::LINK};

/** A stretch of time with one leader. */
struct Stretch
{
    uint32_t leader;
    Nanos length;
    Symptoms symptoms;
    bool staysSo{false}; //!< whether the server keeps the symptoms as a follower
};

void
Show(ThreeServers& cluster, uint32_t server, const Symptoms& symptoms)
{
    const FailureClass report =
        symptoms.cause == FailureCause::NONE ? FailureClass::HEALTHY : symptoms.report;
    if (server == 1)
    {
        cluster.wait = symptoms.delay;
        cluster.write = symptoms.write;
        for (Peer& peer : cluster.peers)
        {
            peer.fitness.report = report;
            peer.fitness.cause = symptoms.cause;
        }
        return;
    }
    cluster.peers.at(server - 2).fitness.commit = QUICK_WRITE + 1ms + symptoms.delay;
    cluster.estimate.Peer(server).report = report;
    cluster.estimate.Peer(server).cause = symptoms.cause;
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
        Show(cluster, stretch.leader, stretch.staysSo ? stretch.symptoms : QUICK);
    }
    return !AdviseTransfer(cluster.estimate, now).successors.empty();
}

} // namespace

TEST(Load, IsSlownessThatHasFollowedTheLeadershipTwice)
{
    constexpr Symptoms UNREPORTED{30ms};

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
        {"an earlier leader is still slow",
         {{2, 3s, BUSY, true}, {3, 3s, BUSY}, {1, 3s, BUSY}},
         true},
        {"the third leader is quick at first",
         {{2, 3s, BUSY}, {3, 3s, BUSY}, {1, 20s, QUICK}, {1, 3s, BUSY}},
         true},
    };

    for (const auto& each : cases)
    {
        EXPECT_EQ(LeavesAfter(each.timeline), each.leaves) << each.name;
    }
}

TEST(Load, KeepsTheLeaderUntilSomethingElseChanges)
{
    const struct
    {
        const char* name;
        std::vector<Stretch> then;
        bool leaves;
    } cases[] = {
        {"nothing changes", {{1, 10min, BUSY}}, false},
        {"a burst", {{1, 1s, {200ms, FailureCause::LINK}}}, false},
        {"lasting delays", {{1, 3s, {200ms, FailureCause::LINK}}}, true},
        {"another cause", {{1, 1s, {30ms, FailureCause::MEMORY}}}, true},
        {"a warning", {{1, 1s, {30ms, FailureCause::LINK, FailureClass::PRE_FAILURE}}}, true},
        {"a slow disk", {{1, 1s, {20ms, FailureCause::LINK, FailureClass::SLOW, 10ms}}}, true},
        {"a short gap in the load", {{1, 50s, QUICK}, {1, 3s, BUSY}}, false},
        {"the load has ended", {{1, 70s, QUICK}, {1, 3s, BUSY}}, true},
        {"the processor is blamed", {{1, 3s, {30ms, FailureCause::PROCESSOR}}}, false},
        {"a long gap, and a short delay", {{1, 9min, QUICK}, {1, 3s, HARDLY_BUSY}}, false},
        {"the load is forgotten", {{1, 11min, QUICK}, {1, 3s, HARDLY_BUSY}}, true},
    };

    for (const auto& each : cases)
    {
        std::vector<Stretch> timeline{{2, 3s, BUSY}, {3, 3s, BUSY}, {1, 3s, BUSY}};
        timeline.insert(timeline.end(), each.then.begin(), each.then.end());
        EXPECT_EQ(LeavesAfter(timeline), each.leaves) << each.name;
    }
}

TEST(Fitness, TellsAReportWithItsCause)
{
    const auto sent = [](FailureClass report, FailureCause cause) {
        Fitness fitness;
        fitness.report = report;
        fitness.cause = cause;
        std::string bytes;
        fitness.Write(bytes);
        return Fitness::Read(bytes);
    };
    const Fitness told = sent(FailureClass::SLOW, FailureCause::LINK).value_or(Fitness{});
    EXPECT_EQ(told.report, FailureClass::SLOW);
    EXPECT_EQ(told.cause, FailureCause::LINK);
    EXPECT_FALSE(sent(FailureClass::SLOW, FailureCause{neural::CAUSE_COUNT + 1}));
}

} // namespace ns3::leadership::test
