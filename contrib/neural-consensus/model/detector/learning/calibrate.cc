#include "calibrate.h"

#include "model/detector/diagnosis/class-reporter.h"
#include "model/detector/features/panel-columns.h"
#include "naming-offsets.h"
#include "report-fit.h"
#include "training.h"
#include "window-dataset.h"
#include "window-scores.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <numeric>
#include <set>
#include <tuple>
#include <vector>

namespace ns3::neural
{

namespace
{

/** @return the probabilities as they are with offsets on the logits */
Probabilities
Shift(const Probabilities& probability, const ClassOffsets& offsets)
{
    Probabilities shifted = Weigh(probability, offsets);
    const float sum = std::accumulate(shifted.begin(), shifted.end(), 0.0F);
    for (float& each : shifted)
    {
        each /= sum;
    }
    return shifted;
}

std::vector<Scores>
ScoreValidation(PeerScorer& scorer, const TrainingData& data, PeerScorer::Wanted wanted)
{
    return ScoreWindows(scorer, *data.dataset, RunsWith(*data.dataset, data.validation), wanted);
}

std::vector<JudgedRow>
Judge(const TrainingData& data, const std::vector<Scores>& scores)
{
    std::vector<JudgedRow> judged;
    judged.reserve(data.validation.size());
    for (const uint32_t index : data.validation)
    {
        const LabelledWindow& window = data.dataset->Windows()[index];
        judged.push_back({scores[index].probability, TruthOf(window), window.weight});
    }
    return judged;
}

double
AnomalyThresholdOf(const TrainingData& data, const std::vector<Scores>& scores)
{
    const std::vector<LabelledWindow>& windows = data.dataset->Windows();
    std::vector<WeightedValue> anomalies;
    for (const uint32_t index : data.validation)
    {
        if (windows[index].IsHealthy())
        {
            anomalies.push_back({scores[index].anomaly, windows[index].weight});
        }
    }
    return Percentile(anomalies, THRESHOLD_PERCENTILE);
}

/** @return whether IsRunningOut() can read such rows; an earlier model has fewer columns behind */
bool
HasResourcesInPlace(const std::vector<std::string>& features)
{
    const auto all = FeatureNames(Profile::VITALS).begin();
    return features.size() > DISK_URGENCY &&
           std::equal(all, all + DISK_URGENCY + 1, features.begin());
}

/** @return of each pair in the validation runs; only the validation windows have a weight */
std::vector<PairHistory>
HistoriesOf(const TrainingData& data,
            const std::vector<Scores>& scores,
            const ClassOffsets& offsets)
{
    const std::vector<LabelledWindow>& windows = data.dataset->Windows();
    const auto pairOf = [](const LabelledWindow& window) {
        return std::tuple(window.run, window.observer, window.target);
    };
    std::vector<float> weights(windows.size());
    std::map<std::tuple<uint32_t, uint32_t, uint32_t>, std::size_t> places;
    for (const uint32_t index : data.validation)
    {
        weights[index] = windows[index].weight;
        places.emplace(pairOf(windows[index]), places.size());
    }
    std::set<std::pair<uint32_t, uint32_t>> liars; // run and server
    for (const LabelledWindow& window : windows)
    {
        if (window.label == FailureClass::BYZANTINE)
        {
            liars.emplace(window.run, window.target);
        }
    }
    const bool hasResources = HasResourcesInPlace(data.dataset->FeaturesOfRows());
    std::vector<PairHistory> histories(places.size());
    for (std::size_t i = 0; i < windows.size(); ++i)
    {
        const auto place = places.find(pairOf(windows[i]));
        if (place != places.end() && !windows[i].pastCap)
        {
            const float* row = data.dataset->Row(windows[i].run, windows[i].lastRow);
            histories[place->second].push_back(
                {Shift(scores[i].probability, offsets),
                 windows[i].label,
                 weights[i],
                 !hasResources || IsRunningOut({row, row + data.dataset->FeatureCount()}),
                 !liars.contains({windows[i].run, windows[i].target})});
        }
    }
    return histories;
}

/** Expects classes as often as they seem to occur, where nobody knows the truth. */
void
CalibrateShares(std::vector<JudgedRow> judged, Calibration& calibration)
{
    for (JudgedRow& row : judged)
    {
        row.probability = Shift(row.probability, calibration.classOffsets);
    }
    const ClassShares found = EstimateShares(judged, calibration.classShares);
    const double healthier = found[0] / calibration.classShares[0];
    for (std::size_t i = 0; i < CLASS_COUNT; ++i)
    {
        calibration.classOffsets[i] +=
            static_cast<float>(std::log(found[i] / calibration.classShares[i] / healthier));
    }
    calibration.classShares = found;
}

} // namespace

Calibration
Calibrate(PeerScorer& scorer, const TrainingData& data, std::optional<ClassOffsets> offsets)
{
    const std::vector<Scores> scores = ScoreValidation(scorer, data, PeerScorer::Wanted::ALL);
    const std::vector<JudgedRow> judged = Judge(data, scores);
    Calibration calibration;
    calibration.classShares = CountShares(judged);
    calibration.classOffsets = offsets ? *offsets : FitClassOffsets(judged);
    calibration.namingOffsets = FitNamingOffsets(judged, calibration.classOffsets);
    calibration.anomalyThreshold = AnomalyThresholdOf(data, scores);
    return FitNewReports(calibration,
                         HistoriesOf(data, scores, calibration.classOffsets),
                         data.dataset->Tick(),
                         USUAL_REPORT_PRICE);
}

void
Recalibrate(PeerScorer& scorer, const TrainingData& data, Known known, Calibration& calibration)
{
    const std::vector<Scores> scores = ScoreValidation(scorer, data, PeerScorer::Wanted::ALL);
    if (known == Known::NOTHING)
    {
        CalibrateShares(Judge(data, scores), calibration);
        return;
    }
    const auto fit = known == Known::LABELS ? FitReports : QuietenReports;
    calibration =
        fit(calibration, HistoriesOf(data, scores, calibration.classOffsets), data.dataset->Tick());
    calibration.anomalyThreshold = AnomalyThresholdOf(data, scores);
}

Calibration
CalibrateRules(const WindowDataset& dataset,
               const std::vector<Scores>& scores,
               const Calibration& calibration,
               double price)
{
    TrainingData data;
    data.dataset = &dataset;
    for (uint32_t i = 0; i < dataset.Windows().size(); ++i)
    {
        data.Add(i, true, true);
    }
    RequireHealthy(dataset, data.validation, "given");
    return FitNewReports(calibration, HistoriesOf(data, scores, {}), dataset.Tick(), price);
}

} // namespace ns3::neural
