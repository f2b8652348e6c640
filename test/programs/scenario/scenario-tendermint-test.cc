// consensus-scenario --protocol=tendermint: every network, the same bytes again, what liars do, and
// who is proven guilty of it.

#include "csv-rows.h"
#include "program-runner.h"

#include <algorithm>
#include <gtest/gtest.h>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>
#include <string>
#include <tuple>

using namespace nctest;

namespace
{

const std::string RUN = "consensus-scenario --quiet --protocol=tendermint ";

/** What one validator said at one place: type, validator, height, round. */
using Position = std::tuple<std::string, std::string, int, int>;

/** What a trace says about who voted for what, and who decided what. */
struct Votes
{
    explicit Votes(const std::string& folder)
    {
        std::istringstream lines(ReadAll(folder + "/tendermint-trace.ndjson"));
        for (std::string line; std::getline(lines, line);)
        {
            const auto event = nlohmann::json::parse(line);
            if (event["name"] == "Decide")
            {
                decisions[event["height"]].insert(event["value"].get<std::string>());
            }
            else if (event["name"] == "Send" && event["type"] == "votes")
            {
                for (const auto& vote : event["votes"])
                {
                    values[{vote[0], vote[1], vote[2], vote[3]}].insert(vote[4].get<std::string>());
                }
            }
        }
    }

    /** @return validators that voted for two things at one place */
    std::set<std::string> Liars() const
    {
        std::set<std::string> liars;
        for (const auto& [position, voted] : values)
        {
            if (voted.size() > 1)
            {
                liars.insert(std::get<1>(position));
            }
        }
        return liars;
    }

    std::map<Position, std::set<std::string>> values;
    std::map<int, std::set<std::string>> decisions; //!< by height
};

/** @return when each validator was first proven guilty, by proofs.csv */
std::map<std::string, double>
Convicted(const std::string& folder)
{
    std::map<std::string, double> convicted;
    const auto rows = ReadCsv(ReadAll(folder + "/proofs.csv"));
    for (std::size_t i = 1; i < rows.size(); ++i)
    {
        convicted.emplace(rows[i].at(2), std::stod(rows[i].at(0)));
    }
    return convicted;
}

} // namespace

TEST(ScenarioTendermint, DecidesOnEveryNetwork)
{
    for (const char* topology : {"lan",
                                 "star",
                                 "mesh",
                                 "dumbbell",
                                 "wan",
                                 "multi-az",
                                 "internet",
                                 "starlink",
                                 "lte",
                                 "anything",
                                 "shifting",
                                 "leaf-spine",
                                 "csma"})
    {
        const TemporaryFolder folder;
        const auto result = RunProgramLine(
            RUN + "--nodes=4 --duration=8s --check-invariants --out=" + (folder / "r") +
            " --topology=" + topology);
        ASSERT_EQ(result.status, 0) << topology << ": " << result.errors;
        const auto summary = nlohmann::json::parse(ReadAll(folder / "r/summary.json"));
        EXPECT_GE(summary["tendermint"]["blocks"], 3) << topology;
        EXPECT_GT(summary["clients"]["answered"], 0) << topology;
    }
}

TEST(ScenarioTendermint, OneAloneDecides)
{
    const TemporaryFolder folder;
    const auto result =
        RunProgramLine(RUN + "--nodes=1 --duration=5s --check-invariants --out=" + (folder / "r"));
    ASSERT_EQ(result.status, 0) << result.errors;
    const auto summary = nlohmann::json::parse(ReadAll(folder / "r/summary.json"));
    EXPECT_GE(summary["tendermint"]["blocks"], 4);
}

#ifdef NC_HAVE_WIFI
TEST(ScenarioTendermint, TheLongestPauseCountsFromWhenTheNetworkIsReady)
{
    // Stations join for a second. Then blocks follow each other, or none ever comes.
    const std::string none = "--fault=host-crash@0s:node=1 --fault=host-crash@0s:node=2";
    const std::map<std::string, double> longest{{"--commit-delay=200ms", 0.5}, {none, 4.0}};
    for (const auto& [options, pause] : longest)
    {
        const TemporaryFolder folder;
        const auto result =
            RunProgramLine(RUN + "--topology=wifi --background-load=0 --nodes=4 --duration=5s " +
                           options + " --out=" + (folder / "r"));
        ASSERT_EQ(result.status, 0) << result.errors;
        const auto summary = nlohmann::json::parse(ReadAll(folder / "r/summary.json"));
        EXPECT_EQ(summary["tendermint"]["blocks"] == 0, options == none) << options;
        EXPECT_LE(summary["tendermint"]["longest_pause_s"], pause) << options;
    }
}
#endif

TEST(ScenarioTendermint, LargeBlocksTravelOnConnectionsWhoeverOpenedThem)
{
    for (const char* network :
         {"wan --nodes=7 --block-size=300000", "lan --nodes=4 --block-size=4194304"})
    {
        const TemporaryFolder folder;
        ASSERT_EQ(RunProgramLine(RUN + "--duration=4s --transport=tcp --out=" + (folder / "r") +
                                 " --topology=" + network)
                      .status,
                  0);
        const auto summary = nlohmann::json::parse(ReadAll(folder / "r/summary.json"));
        EXPECT_LT(summary["tendermint"]["longest_pause_s"], 2.5) << network;
    }
}

TEST(ScenarioTendermint, TheSameSeedGivesTheSameBytesOverEitherTransport)
{
    for (const char* transport : {"udp", "tcp"})
    {
        const TemporaryFolder folder;
        const std::string run = RUN +
                                "--duration=20s --nodes=7 --random-faults --fault-gap=3s --RngRun=3"
                                " --loss=0.01 --detector=phi-gaussian --observations --raft-trace"
                                " --block-size=100000 --transport=" +
                                transport + " --out=";
        ASSERT_EQ(RunProgramLine(run + (folder / "a")).status, 0);
        ASSERT_EQ(RunProgramLine(run + (folder / std::string(120, 'x'))).status, 0);
        const auto files = ReadFolder(folder / "a");
        EXPECT_EQ(files.count("tendermint-trace.ndjson"), 1U);
        for (const auto& [name, content] : files)
        {
            EXPECT_EQ(content, ReadAll((folder / std::string(120, 'x')) + "/" + name))
                << name << transport;
        }
    }
}

TEST(ScenarioTendermint, ClientsSeeOneCopyOfTheDataWhateverBreaksAndWhoeverLies)
{
    for (const char* seed : {"1", "2", "3"})
    {
        const TemporaryFolder folder;
        const auto result = RunProgramLine(
            RUN +
            "--duration=40s --nodes=7 --clients=3 --check-invariants"
            " --random-faults --fault-gap=2s --loss=0.01"
            " --fault-weights=byzantine-equivocating:30,byzantine-twin:30 --RngRun=" +
            seed + " --out=" + (folder / "r"));
        ASSERT_EQ(result.status, 0) << result.errors;
        const auto verdict = RunProgramLine("check-history " + (folder / "r/history.ndjson"));
        EXPECT_EQ(verdict.status, 0) << verdict.output;
        const auto summary = nlohmann::json::parse(ReadAll(folder / "r/summary.json"));
        EXPECT_GE(summary["tendermint"]["blocks"], 10) << seed;
    }
}

TEST(ScenarioTendermint, OneLiarVotesTwiceAndNobodyDecidesTwoThings)
{
    for (const char* kind : {"byzantine-equivocating", "byzantine-twin"})
    {
        const TemporaryFolder folder;
        const auto result = RunProgramLine(
            RUN + "--stack=auto --duration=15s --nodes=4 --raft-trace --check-invariants --fault=" +
            kind + "@2s:node=3 --out=" + (folder / "r"));
        ASSERT_EQ(result.status, 0) << result.errors;
        const Votes votes(folder / "r");
        EXPECT_EQ(votes.Liars(), std::set<std::string>{"3"}) << kind;
        EXPECT_GE(votes.decisions.size(), 5U) << kind;
        for (const auto& [height, values] : votes.decisions)
        {
            EXPECT_EQ(values.size(), 1U) << kind << " at height " << height;
        }
    }
}

TEST(ScenarioTendermint, ProvesWithinSecondsWhoSaysTwoThingsAndNobodyElse)
{
    for (const char* kind : {"byzantine-equivocating", "byzantine-twin"})
    {
        for (const char* seed : {"1", "2", "3", "4"})
        {
            // The others crash, restart, are cut off and keep silent towards some.
            const TemporaryFolder folder;
            const auto result = RunProgramLine(
                RUN + "--stack=auto --duration=25s --nodes=7 --loss=0.01 --fault=" + kind +
                "@3s:node=3 --fault=process-crash@6s+3s:node=5"
                " --fault=byzantine-selective@4s+8s:node=6 --RngRun=" +
                seed + " --out=" + (folder / "r"));
            ASSERT_EQ(result.status, 0) << result.errors;
            const auto convicted = Convicted(folder / "r");
            ASSERT_EQ(convicted.size(), 1U) << kind << seed;
            EXPECT_EQ(convicted.begin()->first, "3") << kind << seed;
            EXPECT_LT(convicted.begin()->second, 20) << kind << seed;
        }
    }
}

TEST(ScenarioTendermint, SaysInSummaryAndObservationsWhoIsGuiltyUnlessNobodyLooks)
{
    const TemporaryFolder folder;
    const std::string run = RUN +
                            "--duration=12s --nodes=4 --observations --profile=witness"
                            " --fault=byzantine-equivocating@3s:node=3 --out=" +
                            (folder / "r");
    ASSERT_EQ(RunProgramLine(run).status, 0);
    const auto proofs = nlohmann::json::parse(ReadAll(folder / "r/summary.json"))["proofs"];
    ASSERT_EQ(proofs.size(), 1U) << proofs;
    EXPECT_EQ(proofs["3"]["observers"], 4) << "the liar hears of it, too";
    EXPECT_GE(proofs["3"]["terms"]["double-vote"], 3);

    const auto rows = ReadCsv(ReadAll(folder / "r/observations.csv"));
    const auto guilty = std::find(rows[0].begin(), rows[0].end(), "guilty") - rows[0].begin();
    const double convicted = proofs["3"]["first_s"];
    std::set<std::string> sure; // observers of the liar that hold a proof in the end
    for (std::size_t i = 1; i < rows.size(); ++i)
    {
        const double time = std::stod(rows[i].at(0));
        const double value = std::stod(rows[i].at(guilty));
        EXPECT_TRUE(value == 0 || (rows[i].at(2) == "3" && time >= convicted)) << i;
        if (time > 11 && value == 1)
        {
            sure.insert(rows[i].at(1));
        }
    }
    EXPECT_EQ(sure, (std::set<std::string>{"1", "2", "4"}));

    ASSERT_EQ(RunProgramLine(run + " --evidence=0").status, 0);
    EXPECT_TRUE(nlohmann::json::parse(ReadAll(folder / "r/summary.json"))["proofs"].is_null());
    for (const auto& row : ReadCsv(ReadAll(folder / "r/observations.csv")))
    {
        EXPECT_TRUE(row[guilty] == "0" || row[guilty] == "guilty");
    }
}

TEST(ScenarioTendermint, ProvesNothingAgainstWhoOnlyBreaksOrKeepsSilent)
{
    for (const char* seed : {"1", "2", "3", "4", "5", "6"})
    {
        const TemporaryFolder folder;
        const auto result = RunProgramLine(
            RUN +
            "--stack=auto --duration=40s --nodes=7 --random-faults --fault-gap=2s --loss=0.01"
            " --fault-weights=byzantine-equivocating:0,byzantine-twin:0 --RngRun=" +
            seed + " --out=" + (folder / "r"));
        ASSERT_EQ(result.status, 0) << result.errors;
        EXPECT_TRUE(Convicted(folder / "r").empty()) << seed;
    }
}
