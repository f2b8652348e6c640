#include "csv-rows.h"
#include "program-runner.h"

#include <algorithm>
#include <cmath>
#include <gtest/gtest.h>
#include <map>
#include <numeric>
#include <vector>

using namespace nctest;

namespace
{

/** The trials of a run, by column; empty fields as NaN. */
class Trials
{
  public:
    explicit Trials(const std::string& options)
    {
        const TemporaryFolder folder;
        const auto result =
            RunProgramLine("election-trials --quiet " + options + " --out=" + (folder / "t.csv"));
        EXPECT_EQ(result.status, 0) << result.errors;
        EXPECT_EQ(result.output, "");
        const auto rows = ReadCsv(ReadAll(folder / "t.csv"));
        for (std::size_t i = 1; i < rows.size(); ++i)
        {
            EXPECT_EQ(rows[i].size(), rows[0].size());
            for (std::size_t column = 0; column < rows[0].size(); ++column)
            {
                const std::string& text = rows[i].at(column);
                m_columns[rows[0][column]].push_back(text.empty() ? NAN : std::stod(text));
            }
        }
    }

    const std::vector<double>& operator[](const std::string& column) const
    {
        return m_columns.at(column);
    }

    double Mean(const std::string& column) const
    {
        const auto& values = (*this)[column];
        return std::accumulate(values.begin(), values.end(), 0.0) /
               static_cast<double>(values.size());
    }

    /** Share of trials whose first election term brought no leader. */
    double FirstTermLost() const
    {
        const auto& terms = (*this)["terms"];
        return static_cast<double>(
                   std::count_if(terms.begin(), terms.end(), [](double t) { return t > 1; })) /
               static_cast<double>(terms.size());
    }

  private:
    std::map<std::string, std::vector<double>> m_columns;
};

const std::string NO_DISK = " --ns3::NodeDisk::MedianLatency=0s ";
// Raft as the analysis has it, without what was added to it later.
const std::string PLAIN = " --ns3::RaftApplication::PreVote=false "
                          "--ns3::RaftApplication::CheckQuorum=false "
                          "--ns3::RaftApplication::LeaderStickiness=false ";

} // namespace

TEST(ElectionTrials, HasOneRowPerTrialInOrder)
{
    const Trials trials("--trials=12" + PLAIN);
    ASSERT_EQ(trials["trial"].size(), 12U);
    for (std::size_t i = 0; i < 12; ++i)
    {
        EXPECT_EQ(trials["trial"][i], static_cast<double>(i + 1));
        EXPECT_NE(trials["old_leader"][i], trials["new_leader"][i]);
    }
    EXPECT_TRUE(std::is_sorted(trials["start_s"].begin(), trials["start_s"].end()));
}

TEST(ElectionTrials, NobodyIsElectedBeforeTheShortestTimeoutAndAllKnowALatencyLater)
{
    const Trials trials("--trials=100 --topology=mesh --link-delay=4ms" + NO_DISK + PLAIN);
    for (std::size_t i = 0; i < trials["trial"].size(); ++i)
    {
        // The followers' timers start when the last heartbeat arrives, 4 ms after it was sent.
        const double phase = trials["phase_s"][i];
        EXPECT_GE(phase, 0);
        EXPECT_LT(phase, 0.075);
        EXPECT_GE(trials["elected_s"][i], 0.150 + 3 * 0.004 - phase);
        EXPECT_GE(trials["silence_s"][i], 0.150 + 2 * 0.004);
        EXPECT_NEAR(trials["known_s"][i] - trials["elected_s"][i], 0.004, 0.0001);
    }
}

TEST(ElectionTrials, WithoutSplitVotesTheMeanIsThatOfTheFirstOfFourTimeouts)
{
    // 200 ms + 100 ms / (4 + 1) + round trip and heartbeat, less half of a heartbeat interval.
    const Trials trials("--trials=400 --timeout-min=200ms --timeout-max=300ms" + NO_DISK + PLAIN);
    EXPECT_EQ(trials.FirstTermLost(), 0);
    // Three standard errors: the timeout's part has 16.3 ms, the crash's 28.9 ms.
    EXPECT_NEAR(trials.Mean("known_s"), 0.200 + 0.020 - 0.050, 3 * 0.0332 / 20);
}

TEST(ElectionTrials, TheShareOfSplitVotesIsWhatTheAnalysisPredicts)
{
    // Dissertation, section 9.3: of 5 servers with 4 left, 18.1 % at a latency of a fifth of the
    // range; with 3 left 1 - 0.8^3. Four standard errors of 1000 trials.
    const std::string options = "--trials=1000 --crash=heartbeat --topology=mesh --link-delay=20ms "
                                "--timeout-min=400ms --timeout-max=500ms" +
                                NO_DISK + PLAIN;
    EXPECT_NEAR(Trials(options).FirstTermLost(), 0.181, 0.049);
    EXPECT_NEAR(Trials(options + "--down=1").FirstTermLost(), 0.488, 0.064);
}

TEST(ElectionTrials, TakeTheNetworkFromAFile)
{
    const TemporaryFolder folder;
    std::ofstream(folder / "net.csv") << "ms,rtt,1,2,3\n1,0,200,200\n2,200,0,200\n3,200,200,0\n";
    const Trials trials("--trials=20 --timeout-min=1s --timeout-max=2s --nodes=3 --crash=heartbeat "
                        "--topology=" +
                        (folder / "net.csv"));
    for (const double elected : trials["elected_s"])
    {
        EXPECT_GT(elected, 1.2) << "a vote takes a round trip";
    }
}

TEST(ElectionTrials, WithDifferentLogsOnlyTheLongerOnesCanWin)
{
    // Two of four may win. The first timeout of two lies at a third of the range.
    const Trials trials("--trials=300 --logs=different --crash=heartbeat --timeout-min=200ms "
                        "--timeout-max=500ms" +
                        NO_DISK + PLAIN);
    EXPECT_NEAR(trials.Mean("silence_s"), 0.300, 0.060);
    EXPECT_GT(trials.FirstTermLost(), 0.3); // the others stand in vain, and use up terms
    const Trials equal("--trials=300 --crash=heartbeat --timeout-min=200ms --timeout-max=500ms" +
                       NO_DISK + PLAIN);
    EXPECT_NEAR(equal.Mean("silence_s"), 0.260, 0.009);
    // Whoever first asks whether it could win uses up no term in vain.
    const Trials asking("--trials=300 --logs=different --crash=heartbeat --timeout-min=200ms "
                        "--timeout-max=500ms --ns3::RaftApplication::PreVote=true" +
                        NO_DISK);
    EXPECT_LT(asking.FirstTermLost(), 0.01);
}

TEST(ElectionTrials, WithoutRandomTimeoutsNobodyWins)
{
    const Trials trials("--trials=3 --timeout-max=150ms --give-up=3s" + PLAIN);
    for (std::size_t i = 0; i < 3; ++i)
    {
        EXPECT_TRUE(std::isnan(trials["known_s"][i]));
        EXPECT_TRUE(std::isnan(trials["new_leader"][i]));
        EXPECT_NEAR(trials["terms"][i], 3 / 0.150, 1);
        EXPECT_NEAR(trials["candidacies"][i], 4 * 3 / 0.150, 4);
    }
}

TEST(ElectionTrials, AWriteBeforeTheRequestCountsAsLatency)
{
    // 1 ms of network and a write of 9 ms by the candidate: as 10 ms, that is 5.2 %, not 0.06 %.
    const Trials trials("--trials=1000 --crash=heartbeat --topology=mesh --link-delay=1ms "
                        "--timeout-min=200ms --timeout-max=300ms "
                        "--ns3::NodeDisk::MedianLatency=9ms --ns3::NodeDisk::Sigma=0" +
                        PLAIN);
    EXPECT_NEAR(trials.FirstTermLost(), 0.052, 0.028);
}

TEST(ElectionTrials, TheSameSeedGivesTheSameBytesAndAnotherSeedOthers)
{
    const auto run = [](const std::string& options) {
        const TemporaryFolder folder;
        const auto result = RunProgramLine(
            "election-trials --quiet --trials=20 --logs=different --latency-range=1ms " + options +
            " --out=" + (folder / "t.csv"));
        EXPECT_EQ(result.status, 0) << result.errors;
        return ReadAll(folder / "t.csv");
    };
    const std::string once = run("--RngRun=3");
    EXPECT_EQ(once, run("--RngRun=3"));
    EXPECT_NE(once, run("--RngRun=4"));
}

TEST(ElectionTrials, HelpNamesEveryOption)
{
    const auto help = RunProgramLine("election-trials --help");
    EXPECT_EQ(help.status, 0);
    for (const char* option : {"out",
                               "config",
                               "quiet",
                               "topology",
                               "link-rate",
                               "link-delay",
                               "latency-range",
                               "nodes",
                               "timeout-min",
                               "timeout-max",
                               "heartbeat",
                               "trials",
                               "down",
                               "crash",
                               "logs",
                               "give-up"})
    {
        EXPECT_NE(help.output.find(std::string("--") + option), std::string::npos) << option;
    }
}

namespace
{

struct BadTrials
{
    std::string options;
    std::string named;
};

class ElectionTrialsRefuses : public testing::TestWithParam<BadTrials>
{
};

INSTANTIATE_TEST_SUITE_P(
    BadInput,
    ElectionTrialsRefuses,
    testing::Values(BadTrials{"--bogus", "--bogus"},
                    BadTrials{"stray", "stray"},
                    BadTrials{"--nodes=2", "nodes"},
                    BadTrials{"--nodes=five", "five"},
                    BadTrials{"--trials=0", "trials"},
                    BadTrials{"--trials=-1", "-1"},
                    BadTrials{"--timeout-min=0s", "timeout-min"},
                    BadTrials{"--timeout-min=soon", "soon"},
                    BadTrials{"--timeout-min=200ms --timeout-max=100ms", "timeout-max"},
                    BadTrials{"--heartbeat=150ms", "heartbeat"},
                    BadTrials{"--heartbeat=0s", "heartbeat"},
                    BadTrials{"--down=2", "down"},
                    BadTrials{"--crash=never", "never"},
                    BadTrials{"--logs=long", "long"},
                    BadTrials{"--give-up=10ms", "give-up"},
                    BadTrials{"--topology=ring", "ring"},
                    BadTrials{"--link-delay=2min", "link-delay"},
                    BadTrials{"--latency-range=2min", "latency-range"},
                    BadTrials{"--link-rate=0bps", "link-rate"},
                    BadTrials{"--config=/no/such.ini", "/no/such.ini"},
                    BadTrials{"--out=/no/such/folder/t.csv", "/no/such/folder"},
                    BadTrials{"--RngRun=x", "RngRun"},
                    BadTrials{"--ns3::RaftApplication::HeartbeatInterval=1s", "--heartbeat"},
                    BadTrials{"--ns3::NodeDisk::MedianLatency=slow", "MedianLatency"},
                    // Latencies at which no leader keeps its office.
                    BadTrials{"--topology=mesh --link-delay=1s --give-up=1s", "give-up"}));

} // namespace

TEST_P(ElectionTrialsRefuses, WithOneLineThatNamesTheThingAndStatusTwo)
{
    const auto result = RunProgramLine("election-trials " + GetParam().options);
    EXPECT_EQ(result.status, 2) << result.errors;
    EXPECT_EQ(std::count(result.errors.begin(), result.errors.end(), '\n'), 1) << result.errors;
    EXPECT_EQ(result.errors.rfind("election-trials: ", 0), 0U) << result.errors;
    EXPECT_NE(result.errors.find(GetParam().named), std::string::npos) << result.errors;
}
