#include "model/detector/learning/evaluation.h"
#include "model/detector/neural/class-offsets.h"
#include "model/detector/neural/model-file.h"
#include "model/detector/neural/neural-backend.h"
#include "model/detector/neural/scorer-factory.h"
#include "synthetic-runs.h"

#include <gtest/gtest.h>
#include <memory>

using namespace ns3::neural;
using namespace ns3::neural::test;

namespace
{

/** Four pairs side by side: as many as there are to learn from. */
TrainingConfig
ShortStreamingTraining()
{
    TrainingConfig training = ShortTraining();
    training.batchSize = 4;
    return training;
}

/** Trains one small model, which the tests share. */
class NeuralStreaming : public ::testing::Test
{
  protected:
    static void SetUpTestSuite()
    {
        s_folder = std::make_unique<TestFolder>();
        WriteSeparableRuns(s_folder->Path("runs"), 5, 40);
        s_report = TrainOn(s_folder->Path("runs"),
                           SmallStreamingModel(),
                           ShortStreamingTraining(),
                           s_bytes);
        WriteFile(s_folder->Path("model"), s_bytes);
    }

    static void TearDownTestSuite()
    {
        s_folder.reset();
    }

    void SetUp() override
    {
        m_scorer = LoadScorer(s_folder->Path("model"), "cpu");
        m_scorer->SetPeerCount(3);
    }

    Scores ScoreOf(uint32_t peer)
    {
        Scores scores;
        m_scorer->Score({peer}, PeerScorer::Wanted::ALL, &scores);
        return scores;
    }

    static std::unique_ptr<TestFolder> s_folder;
    static std::string s_bytes;
    static TrainingReport s_report;
    const WindowDataset m_dataset = ReadRuns(s_folder->Path("runs"), SmallStreamingModel().window);
    std::unique_ptr<PeerScorer> m_scorer;
};

std::unique_ptr<TestFolder> NeuralStreaming::s_folder;
std::string NeuralStreaming::s_bytes;
TrainingReport NeuralStreaming::s_report;

} // namespace

TEST_F(NeuralStreaming, LearnsClassesThatCanBeToldApart)
{
    EXPECT_GT(s_report.history[s_report.bestEpoch - 1].validationAccuracy, 0.9);
    ConfusionMatrix confusion;
    double healthy = 0;
    double failing = 0;
    std::size_t row = 0;
    for (const LabelledWindow& window : m_dataset.Windows())
    {
        for (; window.run == 0 && row <= window.lastRow; ++row)
        {
            m_scorer->Take({0}, m_dataset.Row(0, row));
        }
        if (window.run == 0 && window.steady)
        {
            const Scores scores = ScoreOf(0);
            confusion.Add(window.label, NameClass(scores.probability, {}));
            (window.IsHealthy() ? healthy : failing) += scores.anomaly;
        }
    }
    EXPECT_GT(confusion.MacroF1(), 0.95);
    EXPECT_GT(failing / 5, 3 * healthy) << "five classes fail";
}

TEST_F(NeuralStreaming, LearnsFromRunsThatLackSomeClasses)
{
    const std::string runs = s_folder->Path("few-classes");
    for (std::size_t run = 0; run < 4; ++run)
    {
        const auto fill = [run](SyntheticRow& row, std::size_t i) {
            const bool isSlow = (i / 40 + run) % 2 == 1;
            row.label = isSlow ? "slow" : "healthy";
            row.features.fill(isSlow ? 4.0F : 0.0F);
            row.features[0] += 0.1F * static_cast<float>(i % 7);
        };
        WriteRun(runs + "/" + std::to_string(run), MakePair(1, 2, 1.0, 240, fill));
    }
    std::string bytes;
    const TrainingReport report =
        TrainOn(runs, SmallStreamingModel(), ShortStreamingTraining(), bytes);
    EXPECT_GT(report.history[report.bestEpoch - 1].validationAccuracy, 0.9);
}

TEST_F(NeuralStreaming, RemembersEachPeerByItself)
{
    // Peer 1 sees what peer 0 sees, ten ticks later and in other company.
    std::vector<Scores> first;
    for (std::size_t tick = 0; tick < 100; ++tick)
    {
        if (tick < 10)
        {
            m_scorer->Take({0}, m_dataset.Row(0, tick));
        }
        else
        {
            std::vector<float> rows;
            for (const std::size_t row : {tick - 10, 150 - tick, tick})
            {
                const float* features = m_dataset.Row(0, row);
                rows.insert(rows.end(), features, features + CORE_FEATURES);
            }
            m_scorer->Take({1, 2, 0}, rows.data());
        }
        first.push_back(ScoreOf(0));
        if (tick >= 10)
        {
            const Scores later = ScoreOf(1);
            for (std::size_t c = 0; c < CLASS_COUNT; ++c)
            {
                EXPECT_NEAR(later.probability[c], first[tick - 10].probability[c], 1e-5);
            }
        }
    }
}

TEST_F(NeuralStreaming, PeeksAsIfTheLastRowHadBeenAnotherAndForgetsIt)
{
    for (std::size_t row = 0; row < 30; ++row)
    {
        m_scorer->Take({0}, m_dataset.Row(0, row));
        m_scorer->Take({1}, m_dataset.Row(0, row < 29 ? row : 100));
    }
    const Scores before = ScoreOf(0);
    Scores peeked;
    m_scorer->Peek({0}, m_dataset.Row(0, 100), &peeked);
    EXPECT_EQ(peeked.probability, ScoreOf(1).probability);
    EXPECT_EQ(ScoreOf(0).probability, before.probability);
}

TEST_F(NeuralStreaming, BeginsAnewWhenItForgets)
{
    std::vector<Scores> scores;
    for (int life = 0; life < 2; ++life)
    {
        for (std::size_t row = 0; row < SmallStreamingModel().window; ++row)
        {
            m_scorer->Take({0}, m_dataset.Row(0, row));
        }
        scores.push_back(ScoreOf(0));
        m_scorer->Forget(0);
    }
    EXPECT_EQ(scores[0].probability, scores[1].probability);
}

TEST_F(NeuralStreaming, SameSeedGivesTheSameBytesAndAnotherSeedOthers)
{
    TrainingConfig training = ShortStreamingTraining();
    training.epochs = 2;
    std::vector<std::string> bytes(3);
    for (std::size_t i = 0; i < bytes.size(); ++i)
    {
        training.seed = i < 2 ? 1 : 2;
        TrainOn(s_folder->Path("runs"), SmallStreamingModel(), training, bytes[i]);
    }
    EXPECT_TRUE(bytes[0] == bytes[1]);
    EXPECT_FALSE(bytes[0] == bytes[2]);
}

TEST_F(NeuralStreaming, RefusesADeviceThatNoModelRunsOn)
{
    const std::string error = ErrorOf([] { LoadScorer(s_folder->Path("model"), "tpu"); });
    EXPECT_EQ(error, "device is 'tpu': expected cpu or cuda");
}

TEST_F(NeuralStreaming, SaysThatItDoesNotRunOnAGpu)
{
    const std::string model = s_folder->Path("model");
    testing::internal::CaptureStderr();
    EXPECT_TRUE(LoadScorer(model, "cuda"));
    EXPECT_EQ(
        testing::internal::GetCapturedStderr(),
        "The model " + model +
            " runs on the processor, not on cuda: only the type lstm-autoencoder uses a GPU\n");
}

TEST_F(NeuralStreaming, RefusesAModelWhoseTensorsAreNotThoseOfItsSizes)
{
    StoredModel model = ReadModelFile(s_folder->Path("model"));
    model.config.hidden = 17;
    WriteFile(s_folder->Path("changed"), EncodeModelFile(model));
    const std::string error = ErrorOf([] { LoadScorer(s_folder->Path("changed"), "cpu"); });
    EXPECT_NE(error.find("changed"), std::string::npos) << error;
    EXPECT_NE(error.find("expected a tensor"), std::string::npos) << error;
}
