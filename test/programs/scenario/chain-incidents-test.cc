// SPDX-License-Identifier: MIT
// The incidents of configs/chains/, and the presets, keep what their comments promise.
#include "csv-rows.h"
#include "program-runner.h"

#include <filesystem>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>
#include <set>
#include <string>

using namespace nctest;

namespace
{

const std::string CONFIGS = NC_SCENARIOS "/..";

/** A run of an incident, with what was asked of it. */
struct Incident
{
    explicit Incident(const std::string& name)
    {
        const auto run =
            RunProgramLine("consensus-scenario --quiet --stack=auto --config=" + CONFIGS +
                           "/chains/" + name + ".ini --out=" + (folder / "run"));
        EXPECT_EQ(run.status, 0);
        summary = nlohmann::json::parse(ReadAll(folder / "run/summary.json"));
    }

    /** @return when a detector first suspected the server of a fault, -1 for never */
    double Noticed(std::size_t fault, const std::string& detector) const
    {
        const auto& first = summary["faults"][fault]["suspected"][detector]["first_s"];
        return first.is_null() ? -1 : first.get<double>();
    }

    TemporaryFolder folder;
    nlohmann::json summary;
};

} // namespace

TEST(ChainIncidents, TheMarginShrinksLongBeforeTheChainStops)
{
    const Incident run("openaudio-2026-03-24");
    double before = 1;
    std::set<int> voters;
    const auto rows = ReadCsv(ReadAll(run.folder / "run/votes.csv"));
    for (std::size_t i = 1; i < rows.size() && std::stod(rows[i][0]) < 80; ++i)
    {
        voters.insert(std::stoi(rows[i][2]));
        EXPECT_LE(std::stod(rows[i][4]), before + 1e-9);
        before = std::stod(rows[i][4]);
    }
    EXPECT_EQ(voters, (std::set<int>{7, 8, 9, 10}));
    EXPECT_NEAR(before, 0.7 - 2.0 / 3, 1e-9);
    EXPECT_GT(run.summary["tendermint"]["longest_pause_s"], 40);
}

TEST(ChainIncidents, AStuckValidatorIsNoticedByItsMissingVotesAlone)
{
    const Incident run("iqlusion-2020-02-27");
    EXPECT_GT(run.Noticed(0, "tenderduty"), 4);
    EXPECT_LT(run.Noticed(0, "tenderduty"), 10);
    EXPECT_EQ(run.Noticed(0, "phi-gaussian"), -1);
}

TEST(ChainIncidents, ValidSignaturesGiveNothingAway)
{
    const Incident run("ronin-2022-03-23");
    for (const auto& [name, detector] : run.summary["detectors"].items())
    {
        EXPECT_EQ(detector["mistakes"], 0) << name;
    }
    EXPECT_TRUE(run.summary["proofs"].empty());
}

TEST(ChainIncidents, ExplainThemselvesAndAreInTheDocumentation)
{
    const std::string page = ReadAll(CONFIGS + "/../doc/real-systems/validators.md");
    for (const auto& file : std::filesystem::directory_iterator(CONFIGS + "/chains"))
    {
        const std::string text = ReadAll(file.path());
        for (const char* part :
             {"# What happened: ", "# Source: ", "# Here: ", "# Left out: ", "# Look for: "})
        {
            EXPECT_NE(text.find(part), std::string::npos) << file.path() << " has no " << part;
        }
        EXPECT_NE(page.find("`" + file.path().stem().string() + "`"), std::string::npos)
            << file.path();
    }
}

TEST(ChainMonitors, AValidatorThatWasAwayDoesNotBlameOthersForIt)
{
    const TemporaryFolder folder;
    ASSERT_EQ(
        RunProgramLine("consensus-scenario --quiet --protocol=tendermint --topology=wan --nodes=7"
                       " --duration=40s --fault=host-crash@15s+12s:node=3,exact=1"
                       " --detector=tenderduty:missed=1,window=1 --out=" +
                       (folder / "run"))
            .status,
        0);
    std::set<std::string> suspected;
    for (const Row& row : ReadCsv(ReadAll(folder / "run/suspicions.csv")))
    {
        suspected.insert(row[2]);
    }
    EXPECT_EQ(suspected, (std::set<std::string>{"target", "3"}));
}

TEST(Presets, RunAndGiveWayToOwnOptions)
{
    const std::string page = ReadAll(CONFIGS + "/../doc/real-systems/validators.md");
    for (const auto& file : std::filesystem::directory_iterator(CONFIGS + "/presets"))
    {
        const std::string name = file.path().stem();
        EXPECT_NE(page.find("`" + name + "`"), std::string::npos) << name;
        const TemporaryFolder folder;
        const auto run =
            RunProgramLine("consensus-scenario --quiet --duration=5s --nodes=4 --preset=" + name +
                           " --out=" + (folder / "run"));
        ASSERT_EQ(run.status, 0) << name;
        const auto summary = nlohmann::json::parse(ReadAll(folder / "run/summary.json"));
        EXPECT_EQ(summary["options"]["nodes"], "4") << name;
    }
    EXPECT_EQ(RunProgramLine("consensus-scenario --preset=nothing").status, 2);
}
