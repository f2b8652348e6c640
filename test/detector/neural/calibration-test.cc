#include "fake-window-model.h"
#include "model/detector/learning/calibrate.h"
#include "model/detector/neural/window-scorer.h"
#include "synthetic-runs.h"

#include <gtest/gtest.h>
#include <numeric>

using namespace ns3::neural;
using namespace ns3::neural::test;

namespace
{

constexpr auto SLOW = static_cast<std::size_t>(FailureClass::SLOW);

/** Takes the first feature of a row for the chance that its peer is slow. */
class Parrot : public FakeWindowModel
{
  public:
    Parrot()
        : FakeWindowModel(1)
    {
    }

    void Classify(const float* windows, std::size_t count, Scores* scores) override
    {
        for (std::size_t i = 0; i < count; ++i)
        {
            const float slow = windows[i * CORE_FEATURES];
            scores[i] = {};
            scores[i].probability[0] = 1 - slow;
            scores[i].probability[SLOW] = slow;
        }
    }
};

/**
 * A minute of two peers.
 * @param accused ticks, from the 100th on, at which the healthy one looks slow
 * @param otherIsSlow at these ticks, and labelled so
 * @return the evidence that it then takes to call a healthy peer slow ten times an hour
 */
double
ThresholdAfter(std::size_t accused, bool otherIsSlow)
{
    const auto isAccused = [accused](std::size_t i) { return i >= 100 && i < 100 + accused; };
    std::vector<SyntheticRow> rows = MakePair(1, 2, 10, 600, [&](SyntheticRow& row, std::size_t i) {
        row.features[0] = isAccused(i) ? 0.9F : 0.001F;
    });
    const std::vector<SyntheticRow> other =
        MakePair(1, 3, 10, 600, [&](SyntheticRow& row, std::size_t i) {
            row.features[0] = 0.001F;
            row.label = otherIsSlow && isAccused(i) ? "slow" : "healthy";
        });
    rows.insert(rows.end(), other.begin(), other.end());
    const TestFolder folder;
    WriteRun(folder.Path("run"), rows);
    const WindowDataset dataset = ReadRuns(folder.Path("run"), 1);
    TrainingData data;
    data.dataset = &dataset;
    data.validation.resize(dataset.Windows().size());
    std::iota(data.validation.begin(), data.validation.end(), 0);
    WindowScorer scorer(std::make_unique<Parrot>());
    Calibration calibration;
    CalibrateHealthy(scorer, data, calibration);
    return calibration.alarmRates[SLOW].ThresholdFor(10);
}

} // namespace

TEST(NeuralCalibration, FaultsElsewhereDoNotRaiseTheThreshold)
{
    const double quiet = ThresholdAfter(0, false);
    EXPECT_GT(ThresholdAfter(5, false), quiet + 1) << "healthy peers that look slow do";
    EXPECT_NEAR(ThresholdAfter(5, true), quiet, 1) << "but not while another one is slow";
}
