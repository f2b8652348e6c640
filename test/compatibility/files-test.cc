// Files that an earlier version wrote, read by the programs of today (README.md here).
#include "programs/scenario/program-runner.h"

#include <fstream>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

using namespace nctest;

namespace
{

const std::string STORED = NC_STORED_FILES;
const std::string FILES = STORED + "/files-2026-12-20";
const std::string DEFAULT_RUN = STORED + "/files-2027-01-05/run";

/** @return a stored summary's options, without those that no program has any more */
nlohmann::json
OptionsOf(const nlohmann::json& summary)
{
    nlohmann::json options = summary.at("options");
    options.erase("label-strategy");
    options.erase("silence-trace");
    return options;
}

/** Expects that the summary in a folder has all these options. */
void
ExpectOptions(const std::string& folder, const nlohmann::json& options)
{
    const auto now = nlohmann::json::parse(ReadAll(folder + "/summary.json")).at("options");
    ASSERT_GT(options.size(), 10U);
    for (const auto& [name, value] : options.items())
    {
        EXPECT_EQ(now.value(name, nlohmann::json()), value) << name;
    }
}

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

TEST_F(OlderFiles, AnIniFileMayNameItsRecordingAsTraceOrHeartbeats)
{
    const std::string recording = FILES + "/run/heartbeats.csv";
    std::ofstream(m_folder / "replay.ini")
        << ReadAll(FILES + "/replay.ini") << "trace = " << recording;
    Run("replay-detectors --quiet --config=" + (m_folder / "replay.ini") +
        " --qos=" + (m_folder / "replayed.csv"));
    EXPECT_EQ(ReadAll(m_folder / "replayed.csv"), ReadAll(FILES + "/replayed.csv"));

    // The recording is too short to adapt a model, which the program finds only by reading it.
    std::ofstream(m_folder / "adapt.ini") << "heartbeats = " << recording;
    const ProgramResult result = RunProgramLine(
        "adapt-detector --model=models/core.ncm --config=" + (m_folder / "adapt.ini") +
        " --out=" + (m_folder / "adapted.ncm"));
    EXPECT_NE(result.errors.find(recording + ": 472 heartbeats"), std::string::npos)
        << result.errors;
}

TEST_F(OlderFiles, AnIniFileMayHaveTheKeyWorthForCost)
{
    std::ofstream(m_folder / "replay.ini") << "detector = neural:worth=1000";
    const std::string replay = "replay-detectors --recording=" + DEFAULT_RUN + "/heartbeats.csv";
    EXPECT_EQ(Run(replay + " --config=" + (m_folder / "replay.ini")),
              Run(replay + " --detector=neural:cost=1000"));
}

TEST_F(OlderFiles, AModelOfEachVersionDetectsACrash)
{
    constexpr std::size_t VERSION_AT = 11; // behind the magic bytes
    const std::pair<int, const char*> models[] = {{3, "files-2026-12-20/model.ncm"},
                                                  {4, "models/version-4.ncm"},
                                                  {5, "files-2026-12-22/model.ncm"},
                                                  {6, "files-2026-12-26/model.ncm"},
                                                  {7, "models/version-7.ncm"},
                                                  {8, "models/version-8.ncm"},
                                                  {9, "files-2027-01-05/model.ncm"},
                                                  {10, "models/version-10.ncm"},
                                                  {11, "models/version-11.ncm"}};
    for (const auto& [version, name] : models)
    {
        SCOPED_TRACE(name);
        const std::string model = STORED + "/" + name;
        ASSERT_EQ(ReadAll(model).at(VERSION_AT), version);
        Run("consensus-scenario --quiet --nodes=3 --clients=0 --duration=61s "
            "--fault=host-crash@60s:node=3 --detector=neural:model=" +
            model + " --out=" + (m_folder / "run"));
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
    auto then = OptionsOf(nlohmann::json::parse(ReadAll(FILES + "/run/summary.json")));
    then["detector"].erase(0); // stood on the command line
    then["profile"] = "auto";  // the default, which the file does not name
    ExpectOptions(m_folder.path, then);
}

TEST_F(OlderFiles, TheSummaryOfADefaultRunRepeatsItsSuspicions)
{
    // The pretrained classifier is another one by now, but its forecast is the same.
    Run("consensus-scenario --quiet --model=models/vitals.ncm --config=" + DEFAULT_RUN +
        "/summary.json --out=" + m_folder.path);
    ExpectOptions(m_folder.path,
                  OptionsOf(nlohmann::json::parse(ReadAll(DEFAULT_RUN + "/summary.json"))));
    EXPECT_EQ(ReadAll(m_folder / "suspicions.csv"), ReadAll(DEFAULT_RUN + "/suspicions.csv"));
}

TEST_F(OlderFiles, AHistoryIsChecked)
{
    for (const std::string& run : {FILES + "/run", DEFAULT_RUN})
    {
        const std::string output = Run("check-history " + run + "/history.ndjson");
        EXPECT_NE(output.find(": linearizable"), std::string::npos) << output;
    }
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
    ExpectOptions(m_folder / "run", OptionsOf(then));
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
