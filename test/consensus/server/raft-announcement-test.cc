// SPDX-License-Identifier: MIT
// What clients gain when a new leader tells them, and what a lie or a lost packet costs them.

#include "model/consensus/server/client-table.h"
#include "model/consensus/server/server-probes.h"
#include "raft-app-cluster.h"
#include "raft-raw-client.h"

#include "ns3/simulator.h"

#include <algorithm>
#include <gtest/gtest.h>
#include <memory>

using namespace ns3;
using namespace nctest;

namespace
{

/** Three servers with an order of successors, a client with 200 requests a second, a spare host. */
struct ToldCluster
{
    explicit ToldCluster(const Attributes& attributes = {}, bool tcp = false)
        : cluster(OptionsWith(attributes, tcp))
    {
        for (uint32_t id = 1; id <= 3; ++id)
        {
            cluster.Server(id)->SetPolicy(std::make_shared<raft::SuccessorPolicy>());
        }
    }

    static AppClusterOptions OptionsWith(const Attributes& attributes, bool tcp)
    {
        AppClusterOptions options;
        options.tcp = tcp;
        options.spareHosts = 1;
        options.serverAttributes = attributes;
        options.clientAttributes = {{"Rate", "200"}};
        return options;
    }

    /** Crashes the leader at 5 s, which the others suspect 50 ms later. */
    void CrashLeader()
    {
        cluster.RunUntil(Seconds(5));
        const uint32_t leader = cluster.Leader();
        cluster.Crash(leader);
        cluster.RunUntil(Seconds(5.05));
        for (uint32_t id = 1; id <= 3; ++id)
        {
            cluster.Server(id)->Consider(leader, raft::Health::CRASHED);
        }
    }

    /** @return in seconds, of the operations from 4 s to 10 s */
    double LongestWait()
    {
        cluster.RunUntil(Seconds(10));
        Time longest;
        for (const ClientOperation& each : cluster.operations)
        {
            EXPECT_TRUE(each.known);
            longest = each.call > Seconds(4) ? Max(longest, each.ret - each.call) : longest;
        }
        return longest.GetSeconds();
    }

    AppCluster cluster;
};

} // namespace

TEST(RaftAnnouncement, EndsTheWaitOfClientsWithTheElection)
{
    const struct
    {
        const char* tellClients;
        bool tcp;
        double wait;
    } cases[] = {{"true", false, 0.05}, {"true", true, 0.05}, {"false", false, 1}};

    for (const auto& each : cases)
    {
        ToldCluster told({{"TellClients", each.tellClients}}, each.tcp);
        told.CrashLeader();
        EXPECT_NEAR(told.LongestWait(), each.wait, 0.02) << each.tellClients << each.tcp;
        told.cluster.Settle(Seconds(1));
        EXPECT_EQ(told.cluster.Violation(), "");
        EXPECT_EQ(told.cluster.MostApplications(), 1U);
        EXPECT_EQ(told.cluster.complaints, std::vector<std::string>{});
    }
}

TEST(RaftAnnouncement, OfALiarCostsOneRetryHoweverOftenItComes)
{
    ToldCluster told;
    RawClient liar(told.cluster, 5);
    told.cluster.Client()->SetServers({5, 1, 2, 3});
    for (int i = 0; i < 40; ++i)
    {
        const raft::Term term = 1000 + i;
        told.cluster.At(MilliSeconds(5000 + 100 * i), [&liar, term] {
            liar.SendBytes(4, LocatorHeader::Encode({LocatorMessage::Type::ANNOUNCEMENT, term}));
        });
    }
    EXPECT_NEAR(told.LongestWait(), 1, 0.01);
    EXPECT_GT(told.cluster.Answered(Seconds(7.1), Seconds(8.1)), 150U);
}

TEST(RaftAnnouncement, NoServerRedirectsToALeaderThatItSuspects)
{
    ToldCluster told;
    RawClient client(told.cluster, 5);
    told.cluster.RunUntil(Seconds(4));
    const uint32_t leader = told.cluster.Leader();
    const uint32_t follower = told.cluster.Follower();
    store::Command command;
    command.op = store::CommandOp::REGISTER;
    for (const raft::Health health : {raft::Health::HEALTHY, raft::Health::CRASHED})
    {
        told.cluster.Server(follower)->Consider(leader, health);
        client.Ask(follower, command);
        told.cluster.RunUntil(Simulator::Now() + MilliSeconds(10));
    }
    ASSERT_EQ(client.replies.size(), 2U);
    EXPECT_EQ(client.replies[0].leader, leader);
    EXPECT_EQ(client.replies[1].leader, raft::NO_SERVER);
}

TEST(ServerProbes, ReportTheShortestRoundTripAndWhatManyLossesCost)
{
    using namespace std::chrono_literals;
    const auto reportedWith = [](uint32_t losesOneIn, uint32_t otherLosesOneIn = 1000) {
        ServerProbes probes(640ms);
        for (uint32_t round = 1; round <= 100; ++round)
        {
            probes.BeginRound(round * 1s, 0);
            if (round % otherLosesOneIn != 0)
            {
                probes.OnEcho(2, round, round * 1s);
            }
            if (round % losesOneIn != 0)
            {
                probes.OnEcho(1, round, round * 1s + 10ms + round % 7 * 1ms);
            }
        }
        probes.BeginRound(101s, 0);
        return probes.ProbeFor(1).roundTrip;
    };
    EXPECT_EQ(reportedWith(20), 10ms);
    EXPECT_EQ(reportedWith(3), 10ms + (21 - 6) * 10ms);
    EXPECT_EQ(reportedWith(3, 4), 10ms) << "the whole network loses packets";
    EXPECT_EQ(reportedWith(1), 0ms) << "unknown";
}

TEST(ServerProbes, CountALateRequestOnceUnlessAllServersAreAsSlow)
{
    using namespace std::chrono_literals;
    ServerProbes probes(1s);
    const auto round = [&](raft::TimePoint now, raft::Duration roundTrip) {
        probes.BeginRound(now, 0);
        LocatorMessage probe = probes.ProbeFor(1);
        for (const uint32_t server : {1, 2, 3})
        {
            probes.OnEcho(server, probe.probe, now + roundTrip);
        }
        return probe.late[2];
    };
    round(0s, 10ms);
    round(1s, 10ms);
    probes.NoteWait(2, 1100ms, 1179ms);
    probes.NoteWait(2, 1100ms, 1181ms);
    probes.NoteWait(2, 1900ms, 2s); // still waits
    EXPECT_EQ(round(2s, 200ms), 2U);
    probes.NoteWait(2, 1900ms, 2100ms);
    EXPECT_EQ(round(3s, 200ms), 0U);
    probes.NoteWait(2, 3100ms, 3500ms);
    EXPECT_EQ(round(4s, 200ms), 0U);
    probes.NoteWait(2, 2100ms, 4900ms);
    EXPECT_EQ(round(5s, 200ms), 1U) << "again at four times the limit";
}

TEST(ClientTable, WeighsRoundTripsByRequestsAndForgetsOldReports)
{
    using namespace std::chrono_literals;
    ClientTable table;
    EXPECT_EQ(table.RoundTrip(0s), std::nullopt);
    for (auto now = 1s; now <= 30s; now += 1s)
    {
        table.OnProbe(6, {LocatorMessage::Type::PROBE, 0, 1, 10ms, 90}, now);
        table.OnProbe(7, {LocatorMessage::Type::PROBE, 0, 1, 110ms, 10}, now);
    }
    EXPECT_EQ(std::chrono::round<std::chrono::milliseconds>(table.RoundTrip(30s).value()), 20ms);
    EXPECT_EQ(table.RoundTrip(40s), std::nullopt);
    EXPECT_EQ(table.Clients(40s), (std::vector<uint32_t>{6, 7}));
}

TEST(ClientTable, CountsALastingWaitButNoPause)
{
    using namespace std::chrono_literals;
    const auto waitWith = [](raft::Duration pause, raft::Duration period) {
        ClientTable table;
        for (raft::Duration arrived = 0s; arrived < 20s; arrived += 7ms)
        {
            const raft::Duration wait = std::max<raft::Duration>(pause - arrived % period, 0s);
            table.AddWait(wait, arrived + wait);
        }
        return std::chrono::duration<double, std::milli>(table.Wait()).count();
    };
    EXPECT_NEAR(waitWith(80ms, 100ms), 32, 2);
    EXPECT_EQ(waitWith(2s, 17s), 0);
}
