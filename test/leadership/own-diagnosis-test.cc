// SPDX-License-Identifier: MIT
#include "model/leadership/own-diagnosis.h"
#include "model/leadership/transfer-rule.h"
#include "three-servers.h"

#include <gtest/gtest.h>

namespace ns3::leadership::test
{

using detection::FailureClass;

TEST(OwnDiagnosis, AServerIsFailingForAMinuteOfSlownessOrAfterAWarning)
{
    const struct
    {
        Nanos length;
        FailureClass report;
        Condition atEnd;
    } timeline[] = {
        {1s, FailureClass::SLOW, Condition::FAILING},
        {14s, FailureClass::HEALTHY, Condition::FAILING},
        {2s, FailureClass::HEALTHY, Condition::HEALTHY},
        {1s, FailureClass::SLOW, Condition::FAILING},
        {60s, FailureClass::SLOW, Condition::IMPAIRED},
        {1s, FailureClass::PRE_FAILURE, Condition::FAILING},
    };

    OwnDiagnosis diagnosis;
    Nanos now{};
    for (const auto& step : timeline)
    {
        Condition condition{};
        for (const Nanos end = now + step.length; now < end; now += PERIOD)
        {
            condition = diagnosis.Review(now, step.report);
        }
        EXPECT_EQ(condition, step.atEnd) << "at " << InSeconds(now) << " s";
    }
}

TEST(OwnDiagnosis, OnAWanALeaderLeavesForHealthyPeersIfAMajorityReportsIt)
{
    const struct
    {
        const char* name;
        std::size_t reporting; // of the two peers
        std::size_t failing;
        Nanos changeCost;
        std::vector<uint32_t> successors;
    } cases[] = {
        {"both peers report it", 2, 0, 5ms, {2, 3}},
        {"one liar reports it", 1, 0, 5ms, {}},
        {"server 2 fails, too", 2, 1, 5ms, {3}},
        {"all suffer alike", 2, 2, 5ms, {}},
        {"a change costs about as much as the crash", 2, 0, 2s, {}},
    };

    for (const auto& each : cases)
    {
        Settings settings;
        settings.changeCost = each.changeCost;
        ThreeServers cluster(Uneven(1, 0s), Peer(Uneven(2, 0s)), Peer(Uneven(3, 0s)), settings);
        for (std::size_t i = 0; i < cluster.peers.size(); ++i)
        {
            Peer& peer = cluster.peers[i];
            peer.roundTrip = 80ms;
            peer.fitness.commit = 80ms + i * 10ms;
            peer.fitness.report = i < each.reporting ? FailureClass::SLOW : FailureClass::HEALTHY;
            peer.fitness.condition = i < each.failing ? Condition::FAILING : Condition::HEALTHY;
        }
        while (cluster.Step() < 20s)
        {
        }
        EXPECT_EQ(AdviseTransfer(cluster.estimate, cluster.Step()).successors, each.successors)
            << each.name;
    }
}

} // namespace ns3::leadership::test
