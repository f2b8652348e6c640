// SPDX-License-Identifier: MIT
#include "fine-tuning.h"

#include "healthy-labels.h"
#include "model/detector/neural/cluster-network.h"
#include "model/detector/neural/neural-backend.h"
#include "window-scores.h"

#include <algorithm>
#include <cmath>
#include <ranges>

namespace ns3::neural
{

namespace
{

/** With so many minutes of the target, the rehearsal counts twice as much as in the long run. */
constexpr double FEW_MINUTES = 4;
constexpr double CLASSIFIER_RATE = 1e-3;
constexpr double CLASSIFIER_NOISE = 0.2;
constexpr double CLUSTER_RATE = 4e-3;         //!< from scratch
constexpr double CLUSTER_SHARE_OF_RATE = 0.5; //!< in fine-tuning, of that of the classifier
constexpr double CLUSTER_NOISE = 0.05;

/** Less data gets more epochs, so that the steps do not become too few. */
std::size_t
EpochsFor(double minutes, double atOneMinute)
{
    return std::max(std::lround(atOneMinute / std::sqrt(std::max(minutes, 2.0))), 1L);
}

DatasetOptions
DatasetOptionsOf(const ModelConfig& model, Known known)
{
    DatasetOptions options;
    options.window = model.window;
    options.profile = model.profile;
    options.features = model.Inputs();
    options.labelled = known != Known::NOTHING;
    return options;
}

double
WeightOf(const WindowDataset& dataset, const std::vector<uint32_t>& windows)
{
    return std::ranges::fold_left(windows, 0.0, [&dataset](double sum, uint32_t index) {
        return sum + dataset.Windows()[index].weight;
    });
}

} // namespace

FineTuning::FineTuning(StoredModel model, Settings settings)
    : m_model(std::move(model)),
      m_settings(std::move(settings)),
      m_windows(DatasetOptionsOf(m_model.config, m_settings.known))
{
    m_cluster.start = m_settings.fromScratch ? std::vector<StoredTensor>() : m_model.cluster;
    m_cluster.normaliser =
        m_model.cluster.empty() ? m_model.normaliser : NormaliserOfCluster(m_model.cluster);
    if (m_settings.fromScratch)
    {
        m_model.cluster.clear(); // or the pretrained one would diagnose for the baseline
    }
}

void
FineTuning::AddTarget(CorpusRun run)
{
    ++m_targetRuns;
    if (!run.rows.empty())
    {
        const auto [first, last] =
            std::ranges::minmax(run.rows | std::views::transform(&CorpusRow::time));
        m_minutes += std::chrono::duration<double, std::ratio<60>>(last - first).count();
    }
    if (m_settings.known == Known::HEALTHY)
    {
        LabelAsHealthy(run);
    }
    if (m_settings.tunesClassifier)
    {
        m_windows.AddRun(run);
    }
    run.states = m_settings.known == Known::LABELS ? run.states : std::vector<TrueState>();
    if (auto own = m_settings.tunesCluster ? ToClusterRun(run, m_cluster.normaliser) : std::nullopt)
    {
        m_cluster.runs.push_back(*std::move(own));
    }
}

void
FineTuning::Rehearse(CorpusRun run, bool hasLabels)
{
    if (m_settings.tunesClassifier)
    {
        m_windows.AddRehearsal(run, hasLabels);
    }
    run.states = run.states.value_or({});
    if (auto own = m_settings.tunesCluster ? ToClusterRun(run, m_cluster.normaliser) : std::nullopt)
    {
        m_cluster.rehearsed.push_back(*std::move(own));
    }
}

double
FineTuning::WeightOfRehearsal() const
{
    return m_settings.rehearsalWeight * (1 + FEW_MINUTES / std::max(m_minutes, 1.0));
}

TrainingConfig
FineTuning::ClassifierTraining() const
{
    constexpr double EPOCHS_AT_ONE_MINUTE = 12;
    constexpr double WINDOWS_OF_A_MINUTE = 1000;
    TrainingConfig training;
    training.epochs = m_settings.epochs.value_or(EpochsFor(m_minutes, EPOCHS_AT_ONE_MINUTE));
    training.windowsPerEpoch = m_settings.windowsPerEpoch.value_or(
        std::lround(WINDOWS_OF_A_MINUTE * std::clamp(m_minutes, FEW_MINUTES, 240.0)));
    training.learningRate = m_settings.learningRate.value_or(CLASSIFIER_RATE);
    training.inputNoise = m_settings.inputNoise.value_or(CLASSIFIER_NOISE);
    training.freezeEncoder = m_settings.freezeEncoder;
    training.fromScratch = m_settings.fromScratch;
    training.weightsOnly = training.cosine = true;
    training.seed = m_settings.seed;
    training.device = m_settings.device;
    return training;
}

std::size_t
FineTuning::TuneCluster(decltype(ClusterTraining::progress) progress)
{
    constexpr double EPOCHS_AT_ONE_MINUTE = 50;
    if (m_cluster.runs.empty())
    {
        return 0;
    }
    if (m_settings.known == Known::HEALTHY && m_cluster.rehearsed.empty())
    {
        throw std::invalid_argument("healthy runs alone would teach the cluster network that "
                                    "nothing is slow: expected runs to --rehearse, with vitals");
    }
    m_cluster.rehearsalWeight = WeightOfRehearsal();
    m_cluster.epochs = m_settings.epochs.value_or(EpochsFor(m_minutes, EPOCHS_AT_ONE_MINUTE));
    m_cluster.learningRate = m_settings.fromScratch
                                 ? m_settings.learningRate.value_or(CLUSTER_RATE)
                                 : CLUSTER_SHARE_OF_RATE * ClassifierTraining().learningRate;
    m_cluster.inputNoise = m_settings.inputNoise.value_or(CLUSTER_NOISE);
    m_cluster.seed = m_settings.seed;
    m_cluster.device = m_settings.device;
    m_cluster.progress = std::move(progress);
    m_model.cluster = LoadBackend().TrainCluster(m_cluster);
    return m_cluster.runs.size();
}

std::size_t
FineTuning::TuneClassifier(PeerScorer& original, std::ostream& out, TrainingObserver& observer)
{
    TrainingData data = WindowsToAdaptTo(m_windows, m_targetRuns);
    if (m_settings.known == Known::LABELS && m_settings.episodes > 0)
    {
        KeepEpisodes(data, m_settings.episodes, m_settings.seed);
    }
    const std::size_t ofTarget = data.training.size();
    const auto rehearsed = std::views::iota(static_cast<uint32_t>(m_targetRuns),
                                            static_cast<uint32_t>(m_windows.RunCount())) |
                           std::ranges::to<std::vector>();
    if (!rehearsed.empty())
    {
        data.training.append_range(m_windows.Teach(
            ScoreWindows(original, m_windows, rehearsed, PeerScorer::Wanted::CLASSES),
            WeightOfRehearsal() * WeightOf(m_windows, data.training)));
    }
    LoadBackend().Adapt(m_model, m_settings.known, ClassifierTraining(), data, out, observer);
    return ofTarget;
}

const StoredModel&
FineTuning::Model() const
{
    return m_model;
}

double
FineTuning::Minutes() const
{
    return m_minutes;
}

} // namespace ns3::neural
