// SPDX-License-Identifier: MIT
// The trace for NetAnim: hosts, their names and colours, and the packets between them.
#include "program-runner.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>
#include <string>

using namespace nctest;

TEST(NetAnim, ShowsHostsRolesFaultsAndPacketsAndChangesNoOtherFile)
{
    const TemporaryFolder folder;
    const std::string line = "consensus-scenario --duration=9s --detector=phi-gaussian"
                             " --fault=host-crash@5s+2s:node=leader,exact=1 --out=" +
                             (folder / "run");
    const ProgramResult plain = RunProgramLine(line);
    const auto summary = [&folder] {
        auto content = nlohmann::json::parse(ReadAll(folder / "run/summary.json"));
        content.erase("files");
        return content;
    };
    const nlohmann::json before = summary();
    const ProgramResult run = RunProgramLine(line + " --netanim");
    ASSERT_EQ(run.status, 0) << run.errors;
    EXPECT_EQ(run.output, plain.output);
    EXPECT_EQ(summary(), before);

    const std::string trace = ReadAll(folder / "run/netanim.xml");
    EXPECT_EQ(trace.rfind("<anim ver=\"netanim-3.108\" filetype=\"animation\" >\n", 0), 0U);
    EXPECT_EQ(trace.substr(trace.size() - 8), "</anim>\n");
    for (const char* part : {"<node id=\"0\" sysId=\"0\" locX=\"50\" locY=\"10\" />",
                             "descr=\"client-6\"",
                             " leader\" />",
                             " down, host-crash\" />",
                             "<nu p=\"c\" t=\"5.000000000\" id=\"",
                             "<p fId=\"5\" fbTx=\""})
    {
        EXPECT_NE(trace.find(part), std::string::npos) << part;
    }
}

TEST(NetAnim, NeedsAFolder)
{
    const ProgramResult run = RunProgramLine("consensus-scenario --netanim --duration=1s");
    EXPECT_EQ(run.status, 2);
    EXPECT_NE(run.errors.find("--out"), std::string::npos) << run.errors;
}
