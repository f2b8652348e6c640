// SPDX-License-Identifier: MIT
// What a run tells of how long the cluster was down, and what it says to a new user's first tries.
#include "program-runner.h"

#include <fstream>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>

namespace
{

using testing::IsNotSubstring;
using testing::IsSubstring;

class FirstQuestion : public testing::Test
{
  protected:
    /** @return summary.json; what was printed is in m_said */
    nlohmann::json Run(const std::string& options)
    {
        const nctest::ProgramResult result = nctest::RunProgramLine(
            "consensus-scenario --stack=direct --evidence=0 --out=" + (m_folder / "run") + " " +
            options);
        EXPECT_EQ(result.status, 0) << result.errors;
        m_said = result.output + result.errors;
        return nlohmann::json::parse(nctest::ReadAll(m_folder / "run/summary.json"));
    }

    std::string Write(const std::string& text) const
    {
        std::ofstream(m_folder / "input.csv") << text;
        return m_folder / "input.csv";
    }

    const nctest::TemporaryFolder m_folder;
    std::string m_said;
};

} // namespace

TEST_F(FirstQuestion, AFailoverTakesAboutTheElectionTimeoutAndIsAllOfTheDowntime)
{
    const auto summary =
        Run("--duration=20s --election-timeout=300ms --fault=host-crash@10s:node=leader");
    const auto& crash = summary["faults"][0];
    EXPECT_GE(crash["detection_s"], 0.2) << "the last heartbeat is at most 0.1 s old";
    EXPECT_LE(crash["detection_s"], 0.6);
    EXPECT_NEAR(crash["failover_s"],
                crash["detection_s"].get<double>() + crash["election_s"].get<double>(),
                1e-9);
    EXPECT_EQ(summary["raft"]["downtime_s"], crash["failover_s"]);
    EXPECT_PRED_FORMAT2(IsSubstring, "election began after  new leader committed after\n", m_said);
    ASSERT_EQ(summary["notes"].size(), 1U);
    EXPECT_PRED_FORMAT2(IsSubstring, "RaftClientApplication::RetryTimeout", m_said);
}

TEST_F(FirstQuestion, RareRequestsAreNamedAsAFloor)
{
    const std::string crash = "--duration=30s --fault=host-crash@10s:node=leader";
    Run(crash);
    EXPECT_PRED_FORMAT2(IsNotSubstring, "--request-rate", m_said);
    Run(crash + " --request-rate=1");
    EXPECT_PRED_FORMAT2(IsSubstring, "--request-rate", m_said);
}

TEST_F(FirstQuestion, AHealthyLanLosesNothing)
{
    const auto summary = Run("--duration=20s");
    EXPECT_GE(summary["raft"]["startup_s"], 1);
    EXPECT_EQ(summary["raft"]["uptime"], 1);
    EXPECT_EQ(summary["clients"]["lost_s_per_hour"], 0);
    EXPECT_LT(summary["clients"]["latency_s"]["max"], 0.05);
}

TEST_F(FirstQuestion, ALeaderThatIsLateTwiceAsLongCostsTwiceAsMuch)
{
    const auto lost = [this](const std::string& from, const std::string& more) {
        return Run("--duration=100s --ns3::RaftClientApplication::WriteRatio=1 --fault=slow-link@" +
                   from + ":node=leader,delay=300ms,jitter=0s " +
                   more)["clients"]["lost_s_per_hour"]
            .get<double>();
    };
    EXPECT_NEAR(lost("60s", ""), 3600 * 0.4, 150);
    EXPECT_NEAR(lost("20s", ""), 3600 * 0.8, 150);
    EXPECT_EQ(lost("20s", "--latency-limit=3s"), 0);
    EXPECT_PRED_FORMAT2(IsSubstring, "over 3000 ms (--latency-limit)", m_said);
}

TEST_F(FirstQuestion, AnOutageThatBeginsBeforeTheLoadIsNoStartUp)
{
    const auto summary = Run("--nodes=1 --duration=20s --load-start=10s --host-stalls=1=" +
                             Write("start_s,pause_s\n9,4\n50,0.001\n"));
    EXPECT_NEAR(summary["clients"]["lost_s_per_hour"], 3600 * 0.3, 300);
}

TEST_F(FirstQuestion, AnOperatorsTransferIsNoFailover)
{
    const auto summary =
        Run("--duration=10s --fault=clock-skew@5s:node=leader --operation=transfer@8s");
    EXPECT_EQ(summary["raft"]["elections_won"], 2);
    EXPECT_TRUE(summary["faults"][0]["failover_s"].is_null());
}

TEST_F(FirstQuestion, StallsOfAllHostsAreTimeWithoutALeader)
{
    const std::string file = Write("start_s,pause_s\n10,0.9\n20,0.9\n");
    const auto summary = Run("--nodes=3 --duration=25s --host-stalls=1=" + file +
                             " --host-stalls=2=" + file + " --host-stalls=3=" + file);
    EXPECT_NEAR(summary["raft"]["leaderless_s"],
                summary["raft"]["startup_s"].get<double>() + 1.8,
                0.01);
}

TEST_F(FirstQuestion, ATableOfPausesThatBeginsLateIsNotReplayedAsCalmHours)
{
    const std::string file = Write("start_s,pause_s\n50000,0.5\n50005,0.5\n");
    EXPECT_GT(Run("--duration=20s --host-stalls=" + file)["raft"]["downtime_s"], 1);
    Run("--duration=2s --host-stalls=1=" + file);
    EXPECT_PRED_FORMAT2(IsSubstring, "the first row is at 50000 s", m_said);
}

TEST_F(FirstQuestion, OfTwoPausesWithOneStartTheLongerCounts)
{
    Run("--duration=16s --host-stalls=1=" + Write("start_s,pause_s\n10,0.002\n10,5\n20,0.002\n"));
    EXPECT_EQ(nctest::ReadAll(m_folder / "run/pauses.csv"),
              "server,start_s,pause_s\n1,10.000000000,5.000000000\n");
}

TEST_F(FirstQuestion, SeedIsRngRun)
{
    EXPECT_EQ(Run("--duration=3s --seed=7"), Run("--duration=3s --RngRun=7"));
}

TEST_F(FirstQuestion, WhatWasProbablyNotMeantIsSaid)
{
    for (const auto& [options, expected] :
         {std::pair<std::string, const char*>{"--link-delay=20", "--link-delay=20 is 20 s"},
          {"--election-timeout=300", "up to 600 s. A bare number is seconds"},
          {"--protocol=tendermint --link-delay=20", "No block was ever decided"},
          {"--loss=1", "No leader was ever elected"}})
    {
        Run("--duration=5s " + options);
        EXPECT_PRED_FORMAT2(IsSubstring, expected, m_said);
    }
}

TEST_F(FirstQuestion, AClassThatWasNotReportedIsMissed)
{
    Run("--duration=5s --detector=neural --fault=slow-cpu@3s+1s:node=2,delay=1us");
    EXPECT_PRED_FORMAT2(IsSubstring, "Diagnosis by neural", m_said);
    EXPECT_PRED_FORMAT2(IsSubstring, "missed: 2 slow: processor", m_said);
}

TEST_F(FirstQuestion, TheExamplesDataIsFoundFromAnyFolder)
{
    const nctest::ProgramResult result = nctest::RunProgramLine(
        "consensus-scenario --duration=1s --host-stalls=examples/zookeeper-pauses.csv.gz",
        "cd " + m_folder.path + " &&");
    EXPECT_EQ(result.status, 0) << result.errors;
}

TEST_F(FirstQuestion, ARefusalSaysWhatWasLikelyMeant)
{
    for (const auto& [line, expected] :
         {std::pair{"consensus-scenario --durration=5s", "did you mean --duration?"},
          {"consensus-scenario --election_timeout=1s", "did you mean --election-timeout?"},
          {"consensus-scenario --rngrun=2", "did you mean --RngRun?"},
          {"consensus-scenario --ns3::RaftApplication::PreVot=1", "Application::PreVote?"},
          {"consensus-scenario --banana=1", "'--banana': see --help"},
          {"replay-detectors --recoding=x", "did you mean --recording?"},
          {"consensus-scenario --election-timeout=2s..1s", "a range such as 300ms..600ms"},
          {"consensus-scenario --election-timeout=100ms", "RaftApplication::HeartbeatInterval"},
          {"consensus-scenario --host-stalls=gone.csv", "no such file"},
          {"consensus-scenario --fault-file=gone.txt", "no such file"},
          {"consensus-scenario --config=gone.ini", "no such file"},
          {"replay-detectors --recording=gone.csv --detector=phi-gaussian", "no such file"}})
    {
        const nctest::ProgramResult result = nctest::RunProgramLine(line);
        EXPECT_EQ(result.status, 2) << line;
        EXPECT_PRED_FORMAT2(IsSubstring, expected, result.errors);
    }
}

TEST_F(FirstQuestion, ALongRunKeepsItsTemporaryFileWhereTmpdirSays)
{
    const nctest::ProgramResult result =
        nctest::RunProgramLine("consensus-scenario --stack=direct --evidence=0 --nodes=1 "
                               "--duration=5s --request-rate=5000",
                               "TMPDIR=" + (m_folder / "gone"));
    EXPECT_EQ(result.status, 2);
    EXPECT_PRED_FORMAT2(IsSubstring, "temporary file in " + (m_folder / "gone"), result.errors);
}
