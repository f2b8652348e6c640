#include "model/detector/learning/adaptation.h"
#include "model/detector/learning/evaluation.h"
#include "model/detector/learning/window-scores.h"
#include "model/detector/neural/class-offsets.h"
#include "model/detector/neural/model-file.h"
#include "model/detector/neural/neural-backend.h"
#include "model/detector/neural/scorer-factory.h"
#include "synthetic-runs.h"

#include <algorithm>
#include <filesystem>
#include <gtest/gtest.h>
#include <map>
#include <memory>
#include <numeric>
#include <set>
#include <sstream>

using namespace ns3::neural;
using namespace ns3::neural::test;

namespace
{

constexpr std::size_t WINDOW = 8;

/** A deployment in which a class may show by the features of another, and all are shifted. */
struct Deployment
{
    std::vector<std::size_t> classes{0, 1, 2, 3, 4, 5}; //!< that occur, one after the other
    std::size_t turn{0};                                //!< added to the class whose features rise
    float shift{0};
};

void
WriteDeployment(const std::string& folder, const Deployment& deployment)
{
    constexpr std::size_t TICKS = 60;
    for (int run = 0; run < 4; ++run)
    {
        const auto fill = [&](SyntheticRow& row, std::size_t i) {
            const std::size_t label = deployment.classes[i / TICKS];
            const std::size_t looks = label == 0 ? 0 : (label - 1 + deployment.turn) % 5 + 1;
            row.label = FailureClassNames()[label];
            for (std::size_t f = 0; f < CORE_FEATURES; ++f)
            {
                // Differs by tick and run without a generator.
                const auto noise = static_cast<float>((i * 7 + f * 3 + run * 5) % 11) / 11 - 0.5F;
                row.features[f] = (looks > 0 && f % CLASS_COUNT == looks ? 4.0F : 0.0F) + noise +
                                  deployment.shift;
            }
        };
        WriteRun(folder + "/" + std::to_string(run),
                 MakePair(1, 2, 1.0, TICKS * deployment.classes.size(), fill));
    }
}

/** A model that learnt from one deployment, and others to adapt it to. */
class NeuralAdaptation : public ::testing::Test
{
  protected:
    static void SetUpTestSuite()
    {
        s_home = std::make_unique<TestFolder>();
        WriteDeployment(s_home->Path("runs"), {});
        TrainingConfig training = ShortTraining();
        training.batchSize = 4;
        std::string bytes;
        TrainOn(s_home->Path("runs"), SmallStreamingModel(), training, bytes);
        WriteFile(Model(), bytes);
        TrainOn(s_home->Path("runs"), SmallModel(), ShortTraining(), bytes);
        WriteFile(Autoencoder(), bytes);
    }

    static void TearDownTestSuite()
    {
        s_home.reset();
    }

    static std::string Model()
    {
        return s_home->Path("model");
    }

    static std::string Autoencoder()
    {
        return s_home->Path("autoencoder");
    }

    /** @return the file of the adapted model */
    std::string Adapt(const WindowDataset& dataset,
                      Known known,
                      const std::string& model = Model(),
                      bool freezeEncoder = false) const
    {
        TrainingConfig training = ShortTraining();
        training.batchSize = model == Model() ? 4 : training.batchSize;
        training.freezeEncoder = freezeEncoder;
        TrainingObserver nobody;
        std::ostringstream out;
        LoadBackend().Adapt(ReadModelFile(model),
                            known,
                            training,
                            WindowsToAdaptTo(dataset, dataset.RunCount()),
                            out,
                            nobody);
        std::string file = m_folder.Path("adapted");
        WriteFile(file, out.str());
        return file;
    }

    static std::vector<Scores> ScoresOf(const std::string& model, const WindowDataset& dataset)
    {
        std::vector<uint32_t> runs(dataset.RunCount());
        std::iota(runs.begin(), runs.end(), 0U);
        const auto scorer = LoadScorer(model, "cpu");
        return ScoreWindows(*scorer, dataset, runs, PeerScorer::Wanted::ALL);
    }

    static double MacroF1(const std::string& model, const WindowDataset& dataset)
    {
        const std::vector<Scores> scores = ScoresOf(model, dataset);
        ConfusionMatrix confusion;
        for (std::size_t i = 0; i < scores.size(); ++i)
        {
            confusion.Add(dataset.Windows()[i].label, NameClass(scores[i].probability, {}));
        }
        return confusion.MacroF1();
    }

    /** @return the parts of a network, such as `encoder`, whose weights differ */
    static std::set<std::string> ChangedParts(const std::string& before, const std::string& after)
    {
        const std::vector<StoredTensor> old = ReadModelFile(before).tensors;
        const std::vector<StoredTensor> now = ReadModelFile(after).tensors;
        std::set<std::string> parts;
        for (std::size_t i = 0; i < old.size(); ++i)
        {
            if (old[i].values != now.at(i).values)
            {
                parts.insert(old[i].name.substr(0, old[i].name.find('.')));
            }
        }
        return parts;
    }

    static std::unique_ptr<TestFolder> s_home;
    const TestFolder m_folder;
};

std::unique_ptr<TestFolder> NeuralAdaptation::s_home;

} // namespace

TEST_F(NeuralAdaptation, ToHealthyPeersNeedsNoLabelsAndSetsWhatIsAnomalous)
{
    Deployment quiet;
    quiet.classes = {0, 0, 0};
    quiet.shift = 0.5;
    WriteDeployment(m_folder.Path("quiet"), quiet);
    for (int run = 0; run < 4; ++run)
    {
        std::filesystem::remove(m_folder.Path("quiet/" + std::to_string(run) + "/labels.csv"));
    }
    DatasetOptions options;
    options.window = WINDOW;
    options.labelled = false;
    WindowDataset dataset(options);
    for (int run = 0; run < 4; ++run)
    {
        dataset.AddRun(m_folder.Path("quiet/" + std::to_string(run)));
    }
    const auto alarms = [&dataset](const std::string& model) {
        const double threshold = ReadModelFile(model).calibration.anomalyThreshold;
        const std::vector<Scores> scores = ScoresOf(model, dataset);
        return static_cast<double>(std::count_if(
                   scores.begin(),
                   scores.end(),
                   [threshold](const Scores& each) { return each.anomaly > threshold; })) /
               static_cast<double>(scores.size());
    };
    EXPECT_GT(alarms(Model()), 0.5);
    EXPECT_LE(alarms(Adapt(dataset, Known::HEALTHY)), 0.01);
}

TEST_F(NeuralAdaptation, ToUnknownPeersFindsHowOftenClassesOccur)
{
    Deployment crashes;
    crashes.classes = {0, 0, 0, 0, 0, 0, 0, 0, 0, 2};
    WriteDeployment(m_folder.Path("crashes"), crashes);
    const WindowDataset dataset = ReadRuns(m_folder.Path("crashes"), WINDOW);
    const ClassShares shares =
        ReadModelFile(Adapt(dataset, Known::NOTHING)).calibration.classShares;
    EXPECT_NEAR(shares[0], 0.9, 0.03);
    EXPECT_NEAR(shares[2], 0.1, 0.03);
}

TEST_F(NeuralAdaptation, ToLabelsLearnsWhatFailuresLookLikeThere)
{
    Deployment other;
    other.turn = 1;
    WriteDeployment(m_folder.Path("other"), other);
    const WindowDataset dataset = ReadRuns(m_folder.Path("other"), WINDOW);
    EXPECT_LT(MacroF1(Model(), dataset), 0.4);
    EXPECT_GT(MacroF1(Adapt(dataset, Known::LABELS), dataset), 0.9);
}

TEST_F(NeuralAdaptation, AnAutoencoderLearnsFromLabelsWithItsEncoderFrozenOrNot)
{
    Deployment other;
    other.turn = 1;
    other.shift = 2;
    WriteDeployment(m_folder.Path("other"), other);
    const WindowDataset dataset = ReadRuns(m_folder.Path("other"), WINDOW);
    EXPECT_LT(MacroF1(Autoencoder(), dataset), 0.4);

    const std::string frozen = Adapt(dataset, Known::LABELS, Autoencoder(), true);
    EXPECT_GT(MacroF1(frozen, dataset), 0.8);
    EXPECT_EQ(ChangedParts(Autoencoder(), frozen),
              (std::set<std::string>{"classifier", "decoder", "to_features"}));

    const std::string whole = Adapt(dataset, Known::LABELS, Autoencoder());
    EXPECT_GT(MacroF1(whole, dataset), 0.8);
    EXPECT_EQ(ChangedParts(Autoencoder(), whole).count("encoder"), 1U);
}

TEST_F(NeuralAdaptation, AnAutoencoderAdaptsToHealthyPeersAndStillKnowsFailures)
{
    Deployment shifted;
    shifted.shift = 3;
    WriteDeployment(m_folder.Path("failing"), shifted);
    shifted.classes = {0, 0, 0};
    WriteDeployment(m_folder.Path("quiet"), shifted);
    const WindowDataset failing = ReadRuns(m_folder.Path("failing"), WINDOW);
    const WindowDataset quiet = ReadRuns(m_folder.Path("quiet"), WINDOW);

    const std::string adapted = Adapt(quiet, Known::HEALTHY, Autoencoder());

    EXPECT_LT(ScoresOf(adapted, quiet).front().anomaly,
              ScoresOf(Autoencoder(), quiet).front().anomaly / 2);
    EXPECT_LT(MacroF1(Autoencoder(), failing), 0.6);
    EXPECT_GT(MacroF1(adapted, failing), 0.8);
    EXPECT_EQ(ChangedParts(Autoencoder(), adapted).count("classifier"), 0U);
}

TEST_F(NeuralAdaptation, AStreamingModelWithAFrozenEncoderChangesItsClassifierAlone)
{
    const WindowDataset dataset = ReadRuns(s_home->Path("runs"), WINDOW);
    EXPECT_EQ(ChangedParts(Model(), Adapt(dataset, Known::LABELS, Model(), true)),
              std::set<std::string>{"classifier"});
}

TEST(FiveClassF1, LeavesOutPreFailureAndClassesThatDoNotOccur)
{
    ConfusionMatrix confusion;
    confusion.Add(FailureClass::HEALTHY, FailureClass::HEALTHY);
    confusion.Add(FailureClass::SLOW, FailureClass::SLOW);
    confusion.Add(FailureClass::PRE_FAILURE, FailureClass::SLOW);
    EXPECT_DOUBLE_EQ(confusion.FiveClassF1(), (1 + 2.0 / 3) / 2);
    EXPECT_DOUBLE_EQ(confusion.MacroF1(), (1 + 2.0 / 3 + 0) / 3);
}

TEST_F(NeuralAdaptation, TakesSoManyEpisodesOfEachClass)
{
    const WindowDataset dataset = ReadRuns(s_home->Path("runs"), WINDOW);
    TrainingData data = WindowsToAdaptTo(dataset, dataset.RunCount());
    KeepEpisodes(data, 2, 1);
    std::map<FailureClass, std::set<uint32_t>> runs;
    for (const uint32_t index : data.training)
    {
        runs[dataset.Windows()[index].label].insert(dataset.Windows()[index].run);
    }
    EXPECT_EQ(runs.size(), CLASS_COUNT);
    for (const auto& [label, from] : runs)
    {
        EXPECT_EQ(from.size(), 2U) << "each run has one episode of each class";
    }
}
