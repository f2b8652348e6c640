// SPDX-License-Identifier: MIT
// consensus-scenario --topology=radios:FILE, as its user sees it.
#include "program-runner.h"

#include <algorithm>
#include <fstream>
#include <gtest/gtest.h>
#include <sstream>

using namespace nctest;

namespace
{

class ScenarioOnRadios : public testing::Test
{
  protected:
    void SetUp() override
    {
        std::ofstream file(m_folder / "steady.csv");
        file << "sent_ms,arrived_ms\n0,20\n60000,60020\n";
    }

    /** Runs in the test's folder. */
    ProgramResult Run(const std::string& options) const
    {
        return RunProgramLine("consensus-scenario --quiet " + options,
                              "cd " + m_folder.path + " &&");
    }

    /** @return the files of a run of 10 s */
    std::map<std::string, std::string> FilesOf(const std::string& options) const
    {
        const TemporaryFolder out;
        const ProgramResult result = Run("--duration=10s --out=" + out.path + " " + options);
        EXPECT_EQ(result.status, 0) << result.errors;
        return ReadFolder(out.path);
    }

    TemporaryFolder m_folder;
};

constexpr const char* ON_PHONES = " --topology=radios:examples/phone-drives.csv.gz";

TEST_F(ScenarioOnRadios, ASummaryRepeatsItsRunFromAnyFolder)
{
    const auto files =
        FilesOf(std::string("--seed=7 --stretch=0.5:1 --heartbeat-trace") + ON_PHONES);
    std::ofstream(m_folder / "summary.json") << files.at("summary.json");
    EXPECT_TRUE(FilesOf("--config=summary.json") == files);
}

TEST_F(ScenarioOnRadios, TheFaultsAreThoseOfTheSameSeedOnAnotherNetwork)
{
    const std::string faults = "--fault=slow-cpu@2s+1s:node=random --fault=pause@5s+1s:node=random";
    EXPECT_EQ(FilesOf(faults + ON_PHONES).at("faults.csv"), FilesOf(faults).at("faults.csv"));
}

TEST_F(ScenarioOnRadios, ASlowLinkDelaysOnlyTheDirectionsThatItNames)
{
    using Paths = std::set<std::string>;
    for (const auto& [keys, expected] : {std::pair{"node=2", Paths{"2>1", "2>3"}},
                                         {"cut=2-3", Paths{"2>3", "3>2"}},
                                         {"cut=2-1/2-3", Paths{"1>2", "2>1", "2>3", "3>2"}}})
    {
        std::istringstream rows(FilesOf("--topology=radios:steady.csv --nodes=3 --heartbeat-trace "
                                        "--fault=slow-link@3s:jitter=0ms," +
                                        std::string(keys))
                                    .at("heartbeats.csv"));
        Paths slow;
        for (std::string row; std::getline(rows, row);)
        {
            std::replace(row.begin(), row.end(), ',', ' ');
            std::string observer;
            std::string target;
            double seq = 0;
            double sent = 0;
            double arrived = 0;
            if (std::istringstream(row) >> observer >> target >> seq >> sent >> arrived)
            {
                const bool isSlow = arrived - sent > 0.045;
                EXPECT_NEAR(arrived - sent, isSlow ? 0.07 : 0.02, 0.002) << row;
                if (isSlow)
                {
                    slow.insert(target + ">" + observer);
                }
            }
        }
        EXPECT_EQ(slow, expected) << keys;
    }
}

TEST_F(ScenarioOnRadios, BadInputGetsOneLineWithItsCause)
{
    std::ofstream(m_folder / "edges.csv") << "from,to,delay\na,b,1ms\n";
    ASSERT_EQ(Run("--duration=2s --round-trip-trace --out=run").status, 0);
    for (const auto& [options, cause] :
         {std::pair{"--topology=radios:", "readable file"},
          {"--topology=radios:missing.csv", "'missing.csv'"},
          {"--topology=radios:edges.csv", "edges.csv:1: no recording"},
          {"--topology=radios:steady.csv --link-delay=1ms", "link delay given"},
          {"--topology=radios:run/round-trips.csv --round-trip-trace --out=run",
           "round-trips.csv"}})
    {
        const ProgramResult result = Run(options);
        EXPECT_EQ(result.status, 2) << options;
        EXPECT_EQ(std::count(result.errors.begin(), result.errors.end(), '\n'), 1) << result.errors;
        EXPECT_PRED_FORMAT2(testing::IsSubstring, cause, result.errors);
    }
}

} // namespace
