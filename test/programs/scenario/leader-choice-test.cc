// SPDX-License-Identifier: MIT
// Whole clusters in which --act-on chooses the leader, and what a change of the leader costs.
#include "program-runner.h"

#include <algorithm>
#include <fstream>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace
{

/** Servers whose hosts share one table of pauses. */
class LeaderChoice : public ::testing::Test
{
  protected:
    /** A collection of 0.3 s every 6 to 14 s. */
    LeaderChoice()
    {
        std::ofstream file(m_pauses);
        file << "start_s,pause_s,young_before,old_after\n";
        for (int i = 0, start = 3; i < 200; ++i, start += 6 + (i * i * 7 + i / 3) % 9)
        {
            file << start << ".37,0.3,1,0.5\n";
        }
    }

    /** Transfers only place the first leader here, so they do not hold. */
    nlohmann::json Run(const std::string& options)
    {
        const nctest::ProgramResult result = nctest::RunProgramLine(
            "consensus-scenario --quiet --stack=direct --evidence=0 --out=" + (m_folder / "run") +
            " --allow-unused --ns3::ElectionAdviser::OperatorHold=0s " + options);
        EXPECT_EQ(result.status, 0) << result.errors;
        return nlohmann::json::parse(nctest::ReadAll(m_folder / "run/summary.json"));
    }

    /** @return the changes of the leader in two minutes in which all hosts pause */
    int Changes(const std::string& options)
    {
        const auto summary =
            Run("--nodes=3 --duration=120s --host-stalls=" + m_pauses + " " + options);
        return summary["raft"]["elections_won"].get<int>() - 1;
    }

    const nctest::TemporaryFolder m_folder;
    const std::string m_pauses{m_folder / "pauses.csv"};
};

} // namespace

TEST_F(LeaderChoice, TheHeapRuleNeedsNoDetectorAndKeepsToItsKeys)
{
    EXPECT_GE(Changes("--act-on=heap"), 10);
    EXPECT_EQ(Changes("--act-on=heap:change-interval=50s"), 3);
    EXPECT_EQ(Changes("--act-on=heap:full=1"), 0);
}

TEST_F(LeaderChoice, TheLeaderStaysWhereAChangeCostsMoreThanItsPauses)
{
    EXPECT_GE(Changes("--profile=vitals --act-on=neural"), 5);
    EXPECT_EQ(Changes("--profile=vitals --act-on=neural:change-cost=1s"), 0);
    EXPECT_EQ(Changes("--profile=vitals --act-on=neural --ns3::RaftApplication::TakeoverTime=1s"),
              0);
    EXPECT_LE(Changes("--profile=vitals --act-on=neural --topology=wan"), 1) << "to the clients";
}

TEST_F(LeaderChoice, ALeaderThatPausesDoesNotLeaveForAServerThatCrashesAgainAndAgain)
{
    std::string crashes;
    for (int at = 4; at < 120; at += 15)
    {
        crashes += " --fault=process-crash@" + std::to_string(at) + "s+5s:node=1";
    }
    Run("--nodes=3 --duration=120s --act-on=neural --operation=transfer@2.5s:node=2 "
        "--host-stalls=2=" +
        m_pauses + " --host-stalls=3=" + m_pauses + crashes);
    const std::string roles = nctest::ReadAll(m_folder / "run/roles.csv");
    EXPECT_EQ(roles.find(",1,leader", roles.find(",2,leader")), std::string::npos) << roles;
}

TEST_F(LeaderChoice, ATwinCausesNoStormOfElections)
{
    for (int seed = 1; seed <= 8; ++seed)
    {
        const auto summary = Run("--nodes=3 --topology=wan --duration=60s --act-on=none "
                                 "--fault=byzantine-twin@20s:node=leader --seed=" +
                                 std::to_string(seed));
        EXPECT_LE(summary["raft"]["elections_won"], 10) << "seed " << seed;
    }
}

TEST_F(LeaderChoice, MovesForBurstsOfLossAtTheClientsDieOut)
{
    const auto summary = Run("--duration=600s --burst-loss=0.05:2s --clients=5 --act-on=none");
    EXPECT_LE(summary["raft"]["elections_won"], 10);
}

TEST_F(LeaderChoice, RemovedServersDoNotCountForTheMajority)
{
    Run("--nodes=5 --duration=25s --act-on=neural --operation=transfer@3s:node=1 "
        "--operation=remove@5s:node=5 --operation=remove@6s:node=4 --operation=remove@7s:node=3 "
        "--fault=host-crash@9s:node=3 --fault=host-crash@9s:node=4 --fault=host-crash@9s:node=5 "
        "--fault=slow-cpu@15s:node=1");
    const std::string roles = nctest::ReadAll(m_folder / "run/roles.csv");
    const std::size_t change = roles.find(",2,leader", roles.find(",1,leader"));
    ASSERT_NE(change, std::string::npos) << roles;
    EXPECT_GT(std::stod(roles.substr(roles.rfind('\n', change))), 15)
        << "only for the slow processor";
}

TEST_F(LeaderChoice, AServerThatWatchesFewPeersLeavesOnlyForItsOwnFaults)
{
    const auto elections = [this](const std::string& fault) {
        return Run("--nodes=7 --watch=2 --topology=wan --duration=30s --act-on=neural "
                   "--operation=transfer@3s:node=1 --fault=" +
                   fault)["raft"]["elections_won"]
            .get<int>();
    };
    const int calm = elections("host-crash@29.9s:node=7");
    EXPECT_EQ(elections("host-crash@15s:node=7"), calm);
    EXPECT_EQ(elections("slow-link@15s:node=1,delay=400ms,jitter=0s"), calm + 1);
}

TEST_F(LeaderChoice, OnAWanALeaderWithASlowLinkLeaves)
{
    const auto summary = Run("--topology=wan --duration=40s --act-on=neural "
                             "--fault=slow-link@10s:node=leader,delay=300ms,jitter=0s");
    EXPECT_LT(summary["clients"]["latency_s"]["p50"].get<double>(), 0.3);
}

TEST_F(LeaderChoice, FollowersReplaceALeaderWhoseHangingDiskKeepsItFromTransferring)
{
    const auto summary = Run("--duration=25s --act-on=neural --fault=disk-stall@8s+15s:node=leader "
                             "--ns3::RaftApplication::LeaderWritesFirst=true");
    EXPECT_EQ(summary["raft"]["elections_won"], 2);
    EXPECT_LT(summary["clients"]["latency_s"]["max"].get<double>(), 4);
}

TEST_F(LeaderChoice, AClockMayReadLessThanZero)
{
    EXPECT_GE(Changes("--profile=vitals --act-on=neural --ns3::NodeClock::Offset=-1000s"), 5);
}

TEST_F(LeaderChoice, RequestsWaitWhileANewLeaderTakesOver)
{
    const auto longestWait = [this](const std::string& takeover) {
        return Run("--duration=20s --load-start=5s --operation=transfer@3s:node=1 "
                   "--operation=transfer@10s:node=2 --ns3::RaftApplication::TakeoverTime=" +
                   takeover)["clients"]["latency_s"]["max"]
            .get<double>();
    };
    EXPECT_LT(longestWait("0s"), 0.1);
    EXPECT_NEAR(longestWait("500ms"), 0.45, 0.1);
}

TEST_F(LeaderChoice, WithAnyDetectorClientsWaitOnlyUntilItHasSuspectedTheLeader)
{
    const struct
    {
        const char* options;
        double least;
        double most;
    } cases[] = {{"--act-on=neural", 0, 0.15},
                 {"--act-on=neural --watch=3", 0, 0.15},
                 {"--act-on=oracle", 0, 0.02},
                 {"--act-on=fixed-timeout:timeout=300ms", 0.15, 0.31},
                 {"--act-on=none", 0.85, 1.01},
                 {"--act-on=neural --ns3::RaftApplication::TellClients=false", 1, 1.1}};

    for (const auto& each : cases)
    {
        const auto summary = Run("--duration=13s --load-start=5s --request-rate=100 "
                                 "--check-invariants --fault=host-crash@10s:node=leader " +
                                 std::string(each.options));
        const double longest = summary["clients"]["latency_s"]["max"];
        EXPECT_TRUE(longest >= each.least && longest <= each.most)
            << each.options << ": " << longest;
    }
}

TEST_F(LeaderChoice, TheSummaryNamesTheDetectorThatActs)
{
    EXPECT_EQ(Run("--duration=3s --detector=neural --act-on=phi-gaussian")["acts_on"],
              "phi-gaussian");
    EXPECT_FALSE(Run("--duration=3s --detector=neural").contains("acts_on"));
}

TEST_F(LeaderChoice, AFarOrThrottledLeaderLeavesWithinTenSeconds)
{
    std::ofstream(m_folder / "far.csv") << "ms,rtt,1,2,3,client-4\n1,0.2,2,160,0.4\n2,2,0.2,160,2\n"
                                           "3,160,160,0.2,160\nclient-4,0.4,2,160,0.2\n";
    {
        std::ofstream throttled(m_folder / "throttled.csv"); // in step with the heartbeats
        throttled << "start_s,pause_s\n";
        for (int i = 0; i < 300; ++i)
        {
            throttled << 0.1 * i << ",0.08\n";
        }
    }
    for (const std::string& cause : {"--topology=" + (m_folder / "far.csv"),
                                     "--host-stalls=3=" + (m_folder / "throttled.csv")})
    {
        for (const char* detector : {"neural", "fixed-timeout", "oracle"})
        {
            Run("--nodes=3 --duration=15s --operation=transfer@5s:node=3 " + cause +
                " --act-on=" + detector);
            const std::string roles = nctest::ReadAll(m_folder / "run/roles.csv");
            ASSERT_NE(roles.find(",3,leader"), std::string::npos) << roles;
            EXPECT_GT(roles.rfind(",leader"), roles.rfind(",3,leader") + 2) << cause << detector;
        }
    }
}

TEST_F(LeaderChoice, OnAWanTheSuccessorIsTheBestOneForTheClients)
{
    const auto medianWith = [this](const std::string& options) {
        return Run("--topology=wan --duration=60s --load-start=5s --operation=transfer@4s:node=1 "
                   "--fault=host-crash@10s:node=1 " +
                   options)["clients"]["latency_s"]["p50"]
            .get<double>();
    };
    double best = 1;
    for (const char* survivor : {"2", "3", "4", "5"})
    {
        best = std::min(best, medianWith(std::string("--operation=transfer@14s:node=") + survivor));
    }
    EXPECT_LT(medianWith("--act-on=neural:change-interval=1h"), 1.1 * best);
}

TEST_F(LeaderChoice, ALeaderThatPausesDoesNotLeaveForAFlappingServer)
{
    Run("--nodes=3 --duration=120s --act-on=neural --operation=transfer@2.5s:node=2 "
        "--fault=flapping@3s:node=1,period=8s,duty=0.25 --host-stalls=2=" +
        m_pauses + " --host-stalls=3=" + m_pauses);
    const std::string roles = nctest::ReadAll(m_folder / "run/roles.csv");
    EXPECT_EQ(roles.find(",1,leader", roles.find(",2,leader")), std::string::npos) << roles;
}

TEST_F(LeaderChoice, FailoversStayQuickAfterTheDetectorHasLearnedOutagesAsNormal)
{
    std::string blackouts;
    for (int at = 10; at < 100; at += 7)
    {
        blackouts += " --fault=blackout@" + std::to_string(at) + "s+3s:node=leader";
    }
    const auto summary = Run("--nodes=3 --duration=102s --act-on=neural" + blackouts);
    EXPECT_LT(summary["faults"].back()["failover_s"].get<double>(), 0.3);
}
