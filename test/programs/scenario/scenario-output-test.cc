// SPDX-License-Identifier: MIT
#include "program-runner.h"
#include "programs/files/run-files.h"

#include <algorithm>
#include <fstream>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>
#include <set>
#include <string>

using namespace nctest;

TEST(ScenarioOutput, TheSummaryListsTheFilesOfItsRun)
{
    const TemporaryFolder folder;
    ASSERT_EQ(RunProgramLine("consensus-scenario --quiet --duration=3s --report --pcap --ascii"
                             " --flowmon --netanim --detector=fixed-timeout --out=" +
                             folder.path)
                  .status,
              0);
    std::set<std::string> found;
    for (const auto& [name, content] : ReadFolder(folder.path))
    {
        found.insert(name);
    }
    const auto summary = nlohmann::json::parse(ReadAll(folder / "summary.json"));
    EXPECT_EQ(summary.at("files").get<std::set<std::string>>(), found);
    EXPECT_EQ(found.count("report.html") + found.count("pcap/server-1-0.pcap"), 2U);
}

TEST(ScenarioOutput, OnAFullDiskTheRunBeforeStaysWhole)
{
    const TemporaryFolder folder;
    const std::string run = "consensus-scenario --quiet --duration=10s --out=" + folder.path;
    ASSERT_EQ(RunProgramLine(run + " --detector=fixed-timeout").status, 0);
    const auto before = ReadFolder(folder.path);
    for (const char* more : {"", " --report", " --pcap", " --ascii", " --flowmon"})
    {
        // No file may grow beyond so many KiB, which is how a full disk looks to a program.
        const ProgramResult result = RunProgramLine(run + more, "trap '' XFSZ; ulimit -f 16;");
        EXPECT_EQ(result.status, 2) << more;
        EXPECT_NE(result.errors.find("disk"), std::string::npos) << more << result.errors;
        EXPECT_EQ(std::count(result.errors.begin(), result.errors.end(), '\n'), 1) << more;
        EXPECT_EQ(ReadFolder(folder.path), before) << more;
    }
}

TEST(ScenarioOutput, AStandardOutputThatCannotBeWrittenIsAnError)
{
    const TemporaryFolder folder;
    const std::string run = folder / "run";
    ASSERT_EQ(
        RunProgramLine("consensus-scenario --quiet --duration=5s --heartbeat-trace --out=" + run)
            .status,
        0);
    for (const std::string& line :
         {std::string("consensus-scenario --duration=1s"),
          std::string("consensus-scenario --write-config"),
          std::string("consensus-scenario --help"),
          "check-history " + run + "/history.ndjson",
          "replay-detectors --detector=fixed-timeout --recording=" + run + "/heartbeats.csv",
          "run-report " + run,
          std::string("election-trials --trials=2")})
    {
        const ProgramResult result = RunProgramLine(line, "", "/dev/full");
        EXPECT_EQ(result.status, 2) << line;
        EXPECT_NE(result.errors.find("cannot write to the standard output"), std::string::npos)
            << line << result.errors;
    }
}

TEST(ScenarioOutput, AReportReadsAHistoryAsItsCheckDoes)
{
    const TemporaryFolder folder;
    const std::string run = folder / "run";
    ASSERT_EQ(RunProgramLine("consensus-scenario --quiet --duration=3s --out=" + run).status, 0);
    std::string reports[2];
    for (const std::string unknown : {"-1", "null"})
    {
        std::ofstream(run + "/history.ndjson")
            << R"({"client":6,"op":"put","key":"k","value":"a","call":1,"ret":)" << unknown << "}\n"
            << R"({"client":6,"op":"get","key":"k","value":"a","call":2,"ret":2.5})"
            << "\n";
        const ProgramResult result = RunProgramLine("run-report " + run);
        EXPECT_EQ(result.status, 0) << result.errors;
        reports[unknown == "null" ? 1 : 0] = ReadAll(run + "/report.html");
    }
    EXPECT_NE(reports[0].find(R"("took":[-1,500000])"), std::string::npos);
    EXPECT_TRUE(reports[0] == reports[1]);
}

TEST(ScenarioOutput, EachFileThatARunCanLeaveIsDescribed)
{
    const std::string page = ReadAll(NC_SCENARIOS "/../../doc/reference/files.md");
    for (const ns3::RunFile& file : ns3::RunFiles())
    {
        EXPECT_NE(page.find(file.name), std::string::npos) << file.name;
    }
}
