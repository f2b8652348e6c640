// SPDX-License-Identifier: MIT
// Whole runs with --host-stalls.
#include "model/codec/csv-table.h"
#include "program-runner.h"

#include <algorithm>
#include <fstream>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>

namespace
{

class StallingCluster : public testing::Test
{
  protected:
    /** A collection of 0.6 s every 6 to 14 s. */
    StallingCluster()
    {
        std::ofstream file(m_pauses);
        file << "start_s,pause_s,young_before,old_after\n";
        for (int i = 0, start = 3; i < 200; ++i, start += 6 + (i * i * 7 + i / 3) % 9)
        {
            file << start << ".37,0.6,1,0.5\n";
        }
    }

    nlohmann::json Run(const std::string& options)
    {
        const nctest::ProgramResult result = nctest::RunProgramLine(
            "consensus-scenario --quiet --stack=direct --evidence=0 --out=" + (m_folder / "run") +
            " " + options);
        EXPECT_EQ(result.status, 0) << result.errors;
        return nlohmann::json::parse(File("summary.json"));
    }

    std::string File(const std::string& name) const
    {
        return nctest::ReadAll(m_folder / ("run/" + name));
    }

    const nctest::TemporaryFolder m_folder;
    const std::string m_pauses{m_folder / "pauses.csv"};
};

} // namespace

TEST_F(StallingCluster, AreNoFaultsSoTheirSuspicionsAreMistakes)
{
    const auto summary =
        Run("--nodes=3 --duration=12s --detector=fixed-timeout:timeout=300ms --host-stalls=2=" +
            m_pauses);
    EXPECT_EQ(File("pauses.csv"), "server,start_s,pause_s\n2,3.370000000,0.600000000\n");
    EXPECT_TRUE(summary["faults"].empty());
    EXPECT_EQ(File("labels.csv").find("slow"), std::string::npos);
    EXPECT_EQ(summary["detectors"]["fixed-timeout"]["mistakes"], 2)
        << "by both others, and none by itself";
}

TEST_F(StallingCluster, GiveEachServerAnotherStretchThatOnlyTheSeedChanges)
{
    const auto pausesWith = [this](const std::string& options) {
        Run("--nodes=3 --duration=40s " + options);
        return File("pauses.csv");
    };
    for (const std::string& source : {m_pauses, std::string("random")})
    {
        const std::string pauses = pausesWith("--host-stalls=" + source);
        for (const char* server : {"\n1,", "\n2,", "\n3,"})
        {
            EXPECT_NE(pauses.find(server), std::string::npos) << source;
        }
        EXPECT_EQ(pausesWith("--profile=vitals --act-on=neural --host-stalls=" + source), pauses);
        EXPECT_NE(pausesWith("--RngRun=2 --host-stalls=" + source), pauses);
    }
}

TEST_F(StallingCluster, AReplayOfTheHeartbeatsWithTheirHeapSuspectsSooner)
{
    const auto timeWith = [this](const std::string& profile) {
        Run("--nodes=2 --clients=0 --duration=600s --heartbeat-trace --host-stalls=2=" + m_pauses +
            " --profile=" + profile);
        EXPECT_EQ(File("heartbeats.csv").find(",young,old\n") != std::string::npos,
                  profile == "vitals");
        const std::string qos = m_folder / "qos.csv";
        nctest::RunProgramLine("replay-detectors --detector=neural --qos=" + qos +
                               " --recording=" + (m_folder / "run/heartbeats.csv"));
        ns3::codec::CsvTable table(qos, {"target", "t_d_mean_s"});
        table.Next();
        EXPECT_EQ(table.Cell(0), "2");
        return table.Number<double>(1);
    };
    EXPECT_LT(timeWith("vitals"), 0.8 * timeWith("witness"));
}

TEST_F(StallingCluster, AServerThatHasLeakedIsSuspectedWithinASecondOfEachCrash)
{
    const std::string leak = "s+30s:node=1,resource=heap,outcome=crash,down=3s";
    const std::string plan = "--nodes=4 --clients=0 --warm-up=2min --duration=100s "
                             "--detector=neural:classes=0 --fault=degrade@5" +
                             leak + " --fault=degrade@45" + leak +
                             " --fault=process-crash@90s+3s:node=1 ";
    for (const char* options : {"--RngRun=2", "--RngRun=5 --topology=wan", "--profile=core"})
    {
        const auto summary = Run(plan + options);
        EXPECT_EQ(summary["detectors"]["neural"]["outages"], 3) << options;
        for (const auto& fault : summary["faults"])
        {
            if (fault["kind"] == "process-crash")
            {
                const auto& suspected = fault["suspected"]["neural"];
                ASSERT_EQ(suspected["noticed"], 3) << options << ", " << fault["start_s"];
                EXPECT_LT(suspected["median_s"], 1) << options << ", " << fault["start_s"];
            }
        }
    }
}

TEST_F(StallingCluster, ClientsLoseLessWhereTheLeaderTransfersBeforeItsPause)
{
    const auto lostWith = [this](const std::string& policy) {
        return Run("--duration=240s --load-start=60s --request-rate=50 --check-invariants "
                   "--ns3::RaftClientApplication::RetryTimeout=100ms --host-stalls=" +
                   m_pauses + " " + policy)["clients"]["lost_s_per_hour"]
            .get<double>();
    };
    const double waiting = lostWith("");
    EXPECT_NEAR(waiting, 0.55 * 360, 40) << "all of each pause but 50 ms";
    EXPECT_LT(lostWith("--act-on=neural"), 0.5 * waiting);
    EXPECT_LT(lostWith("--act-on=neural --profile=vitals"), 0.15 * waiting);
}

TEST_F(StallingCluster, ALeaderWhoseHostIsCalmStays)
{
    const auto summary = Run("--nodes=3 --duration=120s --profile=vitals --act-on=neural "
                             "--operation=transfer@2.5s:node=1 "
                             "--host-stalls=2=" +
                             m_pauses + " --host-stalls=3=random");
    EXPECT_LE(summary["raft"]["elections_won"], 2) << "the first one, and the operator's";
}

TEST_F(StallingCluster, HostsThatAreAllThrottledAlikeKeepTheirLeader)
{
    std::ofstream(m_pauses) << "start_s,pause_s\n0,0.06\n0.13,0.04\n0.31,0.07\n";
    const auto summary = Run("--nodes=3 --duration=120s --act-on=neural --host-stalls=" + m_pauses);
    EXPECT_EQ(summary["raft"]["elections_won"], 1);
}

TEST_F(StallingCluster, SayWhatIsWrongWithTheOption)
{
    const std::pair<std::string, const char*> cases[] = {
        {"nowhere.csv", "cannot read nowhere.csv: expected a table of pauses"},
        {"6=random", "a server from 1 to 5"},
        {"random --host-stalls=" + m_pauses, "one file for all servers"}};
    for (const auto& [value, cause] : cases)
    {
        const auto result = nctest::RunProgramLine("consensus-scenario --host-stalls=" + value);
        EXPECT_EQ(result.status, 2);
        EXPECT_NE(result.errors.find(cause), std::string::npos) << result.errors;
        EXPECT_EQ(std::count(result.errors.begin(), result.errors.end(), '\n'), 1);
    }
}
