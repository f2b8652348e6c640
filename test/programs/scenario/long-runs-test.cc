// SPDX-License-Identifier: MIT
// What makes long runs affordable changes none of their results.
#include "program-runner.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

using namespace nctest;

namespace
{

std::map<std::string, std::string>
FilesOfFastRun(const std::string& options)
{
    const TemporaryFolder folder;
    const ProgramResult result =
        RunProgramLine("consensus-scenario --stack=direct --out=" + folder.path + " " + options);
    EXPECT_EQ(result.status, 0) << result.errors;
    return ReadFolder(folder.path);
}

std::size_t
CountOccurrences(const std::string& text, const std::string& part)
{
    std::size_t count = 0;
    for (std::size_t at = 0; (at = text.find(part, at)) != std::string::npos; at += part.size())
    {
        ++count;
    }
    return count;
}

} // namespace

TEST(LongRuns, EachOfThousandsOfPausesIsLabelledAndJudged)
{
    constexpr std::size_t PAUSES = 2000;
    const TemporaryFolder folder;
    {
        std::ofstream plan(folder / "pauses");
        for (std::size_t i = 0; i < PAUSES; ++i) // each covers three ticks
        {
            plan << "pause@" << 5050 + 500 * i << "ms+0.3s:exact=1,node=" << i % 3 + 1 << '\n';
        }
    }
    const auto files = FilesOfFastRun("--nodes=3 --clients=0 --duration=1010s "
                                      "--detector=fixed-timeout:timeout=0.2 --fault-file=" +
                                      (folder / "pauses"));
    EXPECT_EQ(CountOccurrences(files.at("labels.csv"), ",slow,pause,"), PAUSES * 3 * 2);
    const auto faults = nlohmann::json::parse(files.at("summary.json")).at("faults");
    ASSERT_EQ(faults.size(), PAUSES);
    for (const auto& fault : faults)
    {
        ASSERT_EQ(fault["suspected"]["fixed-timeout"]["noticed"], 2) << fault;
        ASSERT_EQ(fault["trusted_again"]["fixed-timeout"]["noticed"], 2) << fault;
    }
}

TEST(LongRuns, ANeuralDetectorWithoutClassesSuspectsAlike)
{
    for (const std::string profile :
         {"core", "witness", "vitals", "core --ns3::NeuralFailureDetector::SuspicionThreshold=0.5"})
    {
        SCOPED_TRACE(profile);
        const std::string run = "--topology=lte --duration=60s --random-faults --fault-gap=4s "
                                "--fault=host-crash@50s --profile=" +
                                profile;
        const auto whole = FilesOfFastRun(run + " --detector=neural");
        const auto alone = FilesOfFastRun(run + " --detector=neural:classes=0");
        EXPECT_GE(CountOccurrences(whole.at("suspicions.csv"), ",neural,1,"), 4U);
        EXPECT_EQ(alone.at("suspicions.csv"), whole.at("suspicions.csv"));
        EXPECT_EQ(whole.count("verdicts.csv"), 1U);
        EXPECT_EQ(alone.count("verdicts.csv"), 0U);
        EXPECT_EQ(CountOccurrences(alone.at("summary.json"), "\"named\""), 0U);
    }
}

TEST(LongRuns, CapturesAreTheSameWhetherFeaturesAreRecordedOrNot)
{
    const auto capture = [](const std::string& more) {
        const TemporaryFolder folder;
        RunProgramLine("consensus-scenario --duration=7s --clients=0 --profile=vitals --pcap "
                       "--fault=pause@2s+3s:node=1 --out=" +
                       folder.path + more);
        return ReadFolder(folder.path).at("pcap/server-1-0.pcap");
    };
    EXPECT_TRUE(capture("") == capture(" --observations"));
}

TEST(LongRuns, OthersStillGetFeaturesBesideADetectorWithoutClasses)
{
    const std::string run = "--duration=8s --fault=host-crash@5s --profile=witness --observations ";
    const auto alone = FilesOfFastRun(run + "--detector=neural:classes=0");
    const auto both =
        FilesOfFastRun(run + "--detector=neural:classes=0 --detector=neural:mistakes=9");
    EXPECT_TRUE(alone.at("observations.csv") ==
                FilesOfFastRun(run + "--detector=neural").at("observations.csv"));
    EXPECT_GT(CountOccurrences(both.at("verdicts.csv"), ",neural:mistakes=9,"), 0U);
    EXPECT_EQ(CountOccurrences(both.at("verdicts.csv"), ",neural,"), 0U);
}
