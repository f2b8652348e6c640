#include "model/detector/learning/calibrate.h"
#include "model/detector/neural/batch-scorer.h"
#include "synthetic-runs.h"

#include <gtest/gtest.h>
#include <numeric>

using namespace ns3::neural;
using namespace ns3::neural::test;

namespace
{

constexpr auto SLOW = static_cast<std::size_t>(FailureClass::SLOW);

/** Takes the first feature of a row for the chance that its peer is slow. */
class Parrot : public BatchScorer
{
  public:
    Parrot()
        : BatchScorer(FeatureNames())
    {
    }

    std::vector<Scores> ScoreBatch(const FeatureBatch& batch) override
    {
        std::vector<Scores> scores(batch.peers);
        for (std::size_t i = 0; i < batch.peers; ++i)
        {
            scores[i].probability[0] = 1 - batch.Latest(i, 0);
            scores[i].probability[SLOW] = batch.Latest(i, 0);
        }
        return scores;
    }
};

/** @return the rules after a healthy minute, in which the peer looks slow for so many ticks */
ReportRules
RulesAfter(std::size_t accused)
{
    const std::vector<SyntheticRow> rows =
        MakePair(1, 2, 10, 600, [&](SyntheticRow& row, std::size_t i) {
            row.features[0] = i >= 100 && i < 100 + accused ? 0.9F : 0.001F;
        });
    const TestFolder folder;
    WriteRun(folder.Path("run"), rows);
    const WindowDataset dataset = ReadRuns(folder.Path("run"), 1);
    TrainingData data;
    data.dataset = &dataset;
    data.validation.resize(dataset.Windows().size());
    std::iota(data.validation.begin(), data.validation.end(), 0);
    Parrot scorer;
    Calibration calibration;
    Recalibrate(scorer, data, Known::HEALTHY, calibration);
    return calibration.reportRules;
}

} // namespace

TEST(NeuralCalibration, HealthyRunsRaiseAThresholdJustAboveTheirWrongReports)
{
    // Odds of 9 to 1 are 1.2 nats above the level at which evidence begins.
    EXPECT_EQ(RulesAfter(4)[SLOW].threshold, DEFAULT_REPORT_RULES[SLOW].threshold);
    EXPECT_EQ(RulesAfter(8)[SLOW].threshold, 10);
    EXPECT_EQ(RulesAfter(8)[2].threshold, DEFAULT_REPORT_RULES[2].threshold);
    EXPECT_EQ(RulesAfter(100)[SLOW].threshold, HIGHEST_REPORT_THRESHOLD) << "or it would go blind";
}
