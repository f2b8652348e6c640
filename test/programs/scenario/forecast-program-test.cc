// train-forecast, adapt-detector --recording and replay-detectors, as a user calls them.
#include "model/detector/neural/model-file.h"
#include "trained-model.h"

#include <cmath>
#include <gtest/gtest.h>
#include <sstream>
#include <utility>
#include <vector>

using namespace nctest;

namespace
{

/** Records heartbeats, and has programs learn from them. */
class ForecastPrograms : public ::testing::Test
{
  protected:
    void SetUp() override
    {
        RunWell("consensus-scenario --quiet --nodes=3 --duration=120s --clients=0 --jitter=5ms"
                " --heartbeat-trace --out=" +
                (m_folder / "run"));
    }

    std::string Recording() const
    {
        return m_folder / "run/heartbeats.csv";
    }

    TemporaryFolder m_folder;
};

} // namespace

TEST_F(ForecastPrograms, AModelLearnsFromRecordingsAndJudgesThem)
{
    const std::string model = m_folder / "mine.ncm";
    RunWell("train-forecast --quiet --model=models/core.ncm --random-networks=1 --steps=20 "
            "--recording=" +
            Recording() + " --out=" + model);
    RunWell("replay-detectors --quiet --recording=" + Recording() +
            " --qos=" + (m_folder / "qos.csv") + " --detector=neural:mistakes=10,model=" + model);
    EXPECT_NE(ReadFolder(m_folder.path).at("qos.csv").find("neural"), std::string::npos);
    RunWell("consensus-scenario --quiet --duration=5s --detector=neural:model=" + model);
}

TEST_F(ForecastPrograms, ThreadsDoNotChangeWhatIsLearned)
{
    for (const std::string threads : {"1", "3"})
    {
        RunWell("train-forecast --quiet --model=models/core.ncm --random-networks=4 --steps=20 "
                "--threads=" +
                threads + " --out=" + (m_folder / threads));
    }
    EXPECT_TRUE(ReadAll(m_folder / "1") == ReadAll(m_folder / "3"));
}

TEST_F(ForecastPrograms, OnlyGoingOnDependsOnTheForecastOfTheModel)
{
    RunWell("train-forecast --zero --model=models/core.ncm --out=" + (m_folder / "zero.ncm"));
    const auto trained = [&](const std::string& model, const std::string& options) {
        RunWell("train-forecast --quiet --random-networks=1 --steps=20 --model=" + model + options +
                " --recording=" + Recording() + " --out=" + (m_folder / "out.ncm"));
        return ReadAll(m_folder / "out.ncm");
    };
    const std::string zero = m_folder / "zero.ncm";
    EXPECT_TRUE(trained("models/core.ncm", "") == trained(zero, ""));
    EXPECT_FALSE(trained("models/core.ncm", " --go-on") == trained(zero, " --go-on"));
}

TEST_F(ForecastPrograms, AdaptingChangesNothingButTheForecast)
{
    const std::string adapt =
        "adapt-detector --quiet --model=models/core.ncm --recording=" + Recording() + " --out=";
    RunWell(adapt + (m_folder / "a.ncm"));
    RunWell(adapt + (m_folder / "b.ncm"));
    const auto files = ReadFolder(m_folder.path);
    const std::string& adapted = files.at("a.ncm");
    EXPECT_EQ(adapted, files.at("b.ncm")) << "same seed, same bytes";
    using namespace ns3::neural;
    const StoredModel shipped = ReadModelFile(NC_SCENARIOS "/../../models/core.ncm");
    StoredModel model = ReadModelFile(m_folder / "a.ncm");
    EXPECT_FALSE(EncodeModelFile(model) == EncodeModelFile(shipped));
    model.forecast = shipped.forecast;
    EXPECT_TRUE(EncodeModelFile(model) == EncodeModelFile(shipped));
}

TEST_F(ForecastPrograms, SayWhatIsMissing)
{
    for (const auto& [command, expected] : std::vector<std::pair<std::string, std::string>>{
             {"train-forecast --out=x.ncm", "options --model and --out: expected one of each"},
             {"train-forecast --go-on --random-networks=0 --model=models/core.ncm --out=x.ncm",
              "option --go-on"},
             {"adapt-detector --model=models/core.ncm --out=x.ncm", "option --data is missing"},
             {"replay-detectors --detector=neural:model=missing.ncm --recording=" + Recording(),
              "cannot read model file missing.ncm"}})
    {
        const auto result = RunProgramLine(command);
        EXPECT_EQ(result.status, 2) << command;
        EXPECT_NE(result.errors.find(expected), std::string::npos) << result.errors;
    }
}
