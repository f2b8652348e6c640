// SPDX-License-Identifier: MIT
// What a detector that a user's program registers can do: all that the module's own can.
#include "program-runner.h"

#include <gtest/gtest.h>

using namespace nctest;

namespace
{

/** Runs examples/a-detector-of-your-own, whose detector is called `missed`. */
ProgramResult
RunExample(const std::string& arguments)
{
    return RunProgramLine("a-detector-of-your-own " + arguments);
}

void
ExpectPart(const std::string& text, const std::string& part)
{
    EXPECT_NE(text.find(part), std::string::npos) << "no '" << part << "' in:\n" << text;
}

} // namespace

TEST(OwnDetector, RunsBesideOthersAndIsInTheFiles)
{
    const TemporaryFolder folder;
    const ProgramResult run =
        RunExample("--duration=12s --fault=host-crash@8s:node=3,exact=1 --heartbeat-trace"
                   " --detector=missed:count=5,fixed-timeout:timeout=500ms --out=" +
                   (folder / "run"));
    ASSERT_EQ(run.status, 0) << run.errors;
    ExpectPart(run.output, "missed");
    ExpectPart(ReadAll(folder / "run/suspicions.csv"), ",3,missed,1");
    ExpectPart(ReadAll(folder / "run/qos.csv"), "missed,count=5");

    const ProgramResult replay =
        RunExample("replay --detector=missed:count=3/5,fixed-timeout --recording=" +
                   (folder / "run/heartbeats.csv"));
    ASSERT_EQ(replay.status, 0) << replay.errors;
    ExpectPart(replay.output, "missed         count=3 ");
    ExpectPart(replay.output, "missed         count=5 ");
}

TEST(OwnDetector, DrivesElections)
{
    const ProgramResult run =
        RunExample("--duration=12s --fault=host-crash@8s:node=leader --act-on=missed:count=2");
    ASSERT_EQ(run.status, 0) << run.errors;
    ExpectPart(run.output, "missed");
}

TEST(OwnDetector, IsInTheHelpAndInMessages)
{
    ExpectPart(RunExample("--help").output, " missed,");
    ExpectPart(RunExample("replay --help").output, "  missed                 count\n");
    const ProgramResult badKey = RunExample("--detector=missed:counts=3");
    EXPECT_EQ(badKey.status, 2);
    ExpectPart(badKey.errors, "\"counts\", expected one of count, gossip");
    ExpectPart(RunExample("--detector=mised").errors, "recent-delay, missed, tenderduty, ");
}
