// SPDX-License-Identifier: MIT
// A server that counts its timeouts in ticks, as etcd does.
#include "raft-app-cluster.h"

#include "ns3/simulator.h"

#include <cmath>
#include <gtest/gtest.h>
#include <vector>

using namespace ns3;
using namespace nctest;

namespace
{

/** Milliseconds after the start at which servers begin to stand for election. */
std::vector<double>
Candidacies(uint32_t seed, const char* tick)
{
    AppClusterOptions options;
    options.servers = 5;
    options.seed = seed;
    options.serverAttributes = {{"TickInterval", tick}, {"PreVote", "false"}};
    AppCluster cluster(options);
    std::vector<double> times;
    for (uint32_t id = 1; id <= options.servers; ++id)
    {
        cluster.Server(id)->TraceConnectWithoutContext(
            "RoleChange",
            Callback<void, uint32_t, const raft::RoleChange&>(
                [&times](uint32_t, const raft::RoleChange& change) {
                    if (change.role == raft::Role::CANDIDATE)
                    {
                        times.push_back(Simulator::Now().GetSeconds() * 1000);
                    }
                }));
    }
    cluster.At(MilliSeconds(5030), [&cluster] { cluster.Crash(cluster.Leader()); });
    cluster.RunUntil(Seconds(12));
    EXPECT_NE(cluster.Leader(), 0U);
    EXPECT_EQ(cluster.Violation(), "");
    return times;
}

/** Time since the last multiple of 100 ms. */
double
PastTick(double milliseconds)
{
    return std::fmod(milliseconds, 100);
}

} // namespace

TEST(RaftTicks, ElectionsBeginAtWholeTicksAfterTenToNineteenOfThem)
{
    for (uint32_t seed = 1; seed <= 10; ++seed)
    {
        const std::vector<double> times = Candidacies(seed, "100ms");
        ASSERT_GE(times.size(), 2U);
        for (const double time : times)
        {
            EXPECT_LT(PastTick(time), 1) << time; // only what the processor took
        }
        EXPECT_GE(times.front(), 1000);
        EXPECT_LT(times.front(), 1901);
        // The last heartbeat came up to a tick before the crash, and counts from the tick before
        // it.
        EXPECT_GE(times.back(), 5030 - 200 + 1000);
    }
}

TEST(RaftTicks, WithoutThemElectionsBeginAtAnyTime)
{
    bool isBetween = false;
    for (uint32_t seed = 1; seed <= 5; ++seed)
    {
        for (const double time : Candidacies(seed, "0ms"))
        {
            isBetween |= PastTick(time) > 10 && PastTick(time) < 90;
        }
    }
    EXPECT_TRUE(isBetween);
}

TEST(RaftTicks, RefusesReadsByLeaseWhichNeedExactTimes)
{
    AppClusterOptions options;
    options.serverAttributes = {{"TickInterval", "100ms"}, {"ReadMode", "lease"}};
    EXPECT_THROW(AppCluster(options).RunUntil(Seconds(1)), std::invalid_argument);
}
