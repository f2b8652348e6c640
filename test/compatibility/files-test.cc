// Files that an earlier version wrote, read by the programs of today (README.md here).
#include "programs/scenario/program-runner.h"

#include <fstream>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>
#include <sstream>
#include <string>
#include <vector>

using namespace nctest;

namespace
{

const std::string FILES = NC_OLDER_FILES;

class OlderFiles : public testing::Test
{
  protected:
    /** Runs a program that writes into m_folder, and has to succeed. */
    std::string Run(const std::string& line) const
    {
        const ProgramResult result = RunProgramLine(line);
        EXPECT_EQ(result.status, 0) << line << ": " << result.errors;
        return result.output;
    }

    const TemporaryFolder m_folder;
};

} // namespace

TEST_F(OlderFiles, ARecordingIsJudgedAsItWasThen)
{
    Run("replay-detectors --quiet --config=" + FILES + "/replay.ini --recording=" + FILES +
        "/run/heartbeats.csv --qos=" + (m_folder / "replayed.csv"));
    EXPECT_EQ(ReadAll(m_folder / "replayed.csv"), ReadAll(FILES + "/replayed.csv"));
}

TEST_F(OlderFiles, AForecastWithFewerInputsNoticesACrash)
{
    for (const char* day : {"2026-12-22", "2026-12-26"}) // versions 5 and 6
    {
        SCOPED_TRACE(day);
        Run("consensus-scenario --quiet --nodes=3 --clients=0 --duration=61s "
            "--fault=host-crash@60s:node=3"
            " --detector=neural:model=" +
            FILES + "/../files-" + day + "/model.ncm --out=" + (m_folder / "run"));
        std::istringstream rows(ReadAll(m_folder / "run/suspicions.csv"));
        std::vector<double> times;
        rows.ignore(1000, '\n');
        for (std::string row; std::getline(rows, row);)
        {
            times.push_back(std::stod(row));
        }
        ASSERT_EQ(times.size(), 2U) << "one for each observer, and no wrong one";
        EXPECT_GT(times.front(), 60);
        EXPECT_LT(times.back(), 60.5);
    }
}

TEST_F(OlderFiles, AnIniFileMeansWhatItMeant)
{
    Run("consensus-scenario --quiet --config=" + FILES + "/scenario.ini --out=" + m_folder.path);
    auto then = nlohmann::json::parse(ReadAll(FILES + "/run/summary.json"))["options"];
    then["detector"].erase(0); // stood on the command line
    then["profile"] = "auto";  // the default, which the file does not name
    const auto now = nlohmann::json::parse(ReadAll(m_folder / "summary.json"))["options"];
    ASSERT_GT(then.size(), 10U);
    for (const auto& [name, value] : then.items())
    {
        EXPECT_EQ(now.value(name, nlohmann::json()), value) << name;
    }
}

TEST_F(OlderFiles, AHistoryIsChecked)
{
    const std::string output = Run("check-history " + FILES + "/run/history.ndjson");
    EXPECT_NE(output.find(": linearizable"), std::string::npos) << output;
}

#ifdef NC_HAVE_TORCH
TEST_F(OlderFiles, ASummaryRepeatsItsRun)
{
    auto then = nlohmann::json::parse(ReadAll(FILES + "/run/summary.json"));
    then["options"]["detector"][0] = "neural:model=" + FILES + "/model.ncm";
    std::ofstream(m_folder / "older.json") << then;
    Run("consensus-scenario --quiet --config=" + (m_folder / "older.json") +
        " --out=" + (m_folder / "run"));
    const auto now = nlohmann::json::parse(ReadAll(m_folder / "run/summary.json"));
    EXPECT_EQ(now["seed"], then["seed"]);
    for (const auto& [name, value] : then["options"].items())
    {
        EXPECT_EQ(now["options"].value(name, nlohmann::json()), value) << name;
    }
}

TEST_F(OlderFiles, AModelNamesWhatItNamedThen)
{
    Run("evaluate-detector --replicates=0 --model=" + FILES + "/model.ncm --data=" + FILES +
        "/run --out=" + m_folder.path);
    EXPECT_EQ(ReadAll(m_folder / "confusion_matrix.csv"), ReadAll(FILES + "/confusion_matrix.csv"));
}

TEST_F(OlderFiles, AModelIsAdaptedToARun)
{
    Run("adapt-detector --quiet --known=nothing --model=" + FILES + "/model.ncm --data=" + FILES +
        "/run --out=" + (m_folder / "adapted.ncm"));
    Run("evaluate-detector --replicates=0 --model=" + (m_folder / "adapted.ncm") +
        " --data=" + FILES + "/run --out=" + m_folder.path);
}
#endif
