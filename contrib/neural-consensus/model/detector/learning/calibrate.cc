#include "calibrate.h"

#include "model/detector/diagnosis/class-reporter.h"
#include "model/detector/features/panel-columns.h"
#include "quiet-moments.h"
#include "report-fit.h"
#include "training.h"
#include "window-dataset.h"
#include "window-scores.h"

#include <algorithm>
#include <array>
#include <chrono>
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

/**
 * Lets healthy stretches pass by, as one observer sees them of one peer. Only those in which
 * nothing is wrong elsewhere, either: else the rate would hang on how many faults the runs have.
 */
AlarmRates
CountAlarms(const TrainingData& data,
            const std::vector<Scores>& scores,
            const ClassOffsets& offsets)
{
    const std::vector<LabelledWindow>& windows = data.dataset->Windows();
    const std::chrono::nanoseconds tick = data.dataset->Tick();
    const QuietMoments quiet(*data.dataset, std::chrono::seconds(10));
    AlarmCensus census;
    AlarmCensus::Stretch stretch;
    const LabelledWindow* previous = nullptr;
    for (const uint32_t index : data.validation)
    {
        const LabelledWindow& window = windows[index];
        if (!window.IsHealthy() || !quiet.Contain(window))
        {
            continue;
        }
        const bool follows = previous != nullptr && previous->run == window.run &&
                             previous->observer == window.observer &&
                             previous->target == window.target &&
                             (window.time - previous->time) * 2 <= tick * 3;
        if (previous != nullptr && !follows)
        {
            census.End(stretch, previous->weight);
        }
        census.Add(stretch, Shift(scores[index].probability, offsets), window.weight);
        previous = &window;
    }
    if (previous != nullptr)
    {
        census.End(stretch, previous->weight);
    }
    return census.Fit(std::chrono::hours(1) / tick);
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

void
MeasureHealthy(const TrainingData& data,
               const std::vector<Scores>& scores,
               Calibration& calibration)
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
    calibration.alarmRates = CountAlarms(data, scores, calibration.classOffsets);
    calibration.anomalyThreshold = Percentile(anomalies, THRESHOLD_PERCENTILE);
}

/** Fits them as if each class were as frequent as the model expects. */
void
FitOffsets(const TrainingData& data, const std::vector<Scores>& scores, Calibration& calibration)
{
    std::vector<JudgedRow> judged = Judge(data, scores);
    std::array<double, CLASS_COUNT> labelled{};
    const auto labelOf = [&](std::size_t row) {
        return static_cast<std::size_t>(data.dataset->Windows()[data.validation[row]].label);
    };
    for (std::size_t row = 0; row < judged.size(); ++row)
    {
        labelled[labelOf(row)] += judged[row].weight;
    }
    for (std::size_t row = 0; row < judged.size(); ++row)
    {
        const std::size_t label = labelOf(row);
        judged[row].weight *= static_cast<float>(calibration.classShares[label] / labelled[label] *
                                                 static_cast<double>(judged.size()));
    }
    if (std::count(labelled.begin(), labelled.end(), 0.0) == 0)
    {
        calibration.classOffsets = FitClassOffsets(judged);
    }
    const ClassOffsets naming = FitNamingOffsets(judged, calibration.classOffsets);
    for (std::size_t i = 0; i < CLASS_COUNT; ++i)
    {
        calibration.namingOffsets[i] = labelled[i] > 0 ? naming[i] : calibration.namingOffsets[i];
    }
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
                 liars.count({windows[i].run, windows[i].target}) == 0});
        }
    }
    return histories;
}

} // namespace

Calibration
Calibrate(PeerScorer& scorer, const TrainingData& data)
{
    const std::vector<Scores> scores = ScoreValidation(scorer, data, PeerScorer::Wanted::ALL);
    const std::vector<JudgedRow> judged = Judge(data, scores);
    Calibration calibration;
    calibration.classShares = CountShares(judged);
    calibration.classOffsets = FitClassOffsets(judged);
    calibration.namingOffsets = FitNamingOffsets(judged, calibration.classOffsets);
    MeasureHealthy(data, scores, calibration);
    return calibration;
}

void
CalibrateHealthy(PeerScorer& scorer, const TrainingData& data, Calibration& calibration)
{
    MeasureHealthy(data, ScoreValidation(scorer, data, PeerScorer::Wanted::ALL), calibration);
}

void
CalibrateLabels(PeerScorer& scorer, const TrainingData& data, Calibration& calibration)
{
    const std::vector<Scores> scores = ScoreValidation(scorer, data, PeerScorer::Wanted::ALL);
    if (calibration.reportRules)
    {
        calibration = FitReports(calibration,
                                 HistoriesOf(data, scores, calibration.classOffsets),
                                 data.dataset->Tick());
    }
    else
    {
        FitOffsets(data, scores, calibration);
    }
    MeasureHealthy(data, scores, calibration);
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

void
CalibrateShares(PeerScorer& scorer, const TrainingData& data, Calibration& calibration)
{
    std::vector<JudgedRow> judged =
        Judge(data, ScoreValidation(scorer, data, PeerScorer::Wanted::CLASSES));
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

} // namespace ns3::neural
