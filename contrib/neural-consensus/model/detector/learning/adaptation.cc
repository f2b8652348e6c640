#include "adaptation.h"

#include "evaluation.h"
#include "model/detector/neural/calibration.h"
#include "model/detector/neural/model-file.h"
#include "split-mix.h"
#include "window-dataset.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <set>
#include <stdexcept>

namespace ns3::neural
{

const std::vector<std::string>&
KnownNames()
{
    static const std::vector<std::string> names{"nothing", "healthy", "labels"};
    return names;
}

Known
ParseKnown(const std::string& name)
{
    const auto& names = KnownNames();
    const auto found = std::find(names.begin(), names.end(), name);
    if (found == names.end())
    {
        throw std::invalid_argument("known is '" + name + "': expected nothing, healthy or labels");
    }
    return static_cast<Known>(found - names.begin());
}

TrainingData
WindowsToAdaptTo(const WindowDataset& dataset, bool allWindows)
{
    TrainingData data;
    data.dataset = &dataset;
    for (std::size_t i = 0; i < dataset.Windows().size(); ++i)
    {
        data.Add(static_cast<uint32_t>(i), false, allWindows);
        data.Add(static_cast<uint32_t>(i), true, allWindows);
    }
    if (data.training.empty())
    {
        throw std::invalid_argument("the data has no window to adapt to: expected runs of " +
                                    std::to_string(dataset.WindowLength()) + " ticks at least");
    }
    return data;
}

bool
HoldOut(TrainingData& data)
{
    static constexpr uint32_t PARTS = 4;
    const std::vector<LabelledWindow>& windows = data.dataset->Windows();
    std::map<uint32_t, std::set<std::chrono::nanoseconds>> times; // by run
    for (const uint32_t index : data.training)
    {
        times[windows[index].run].insert(windows[index].time);
    }
    const auto isHeld = [&times](const LabelledWindow& window) {
        if (times.size() >= PARTS)
        {
            return window.run % PARTS == PARTS - 1;
        }
        const auto& ofRun = times.at(window.run);
        return (*ofRun.rbegin() - window.time) * PARTS < *ofRun.rbegin() - *ofRun.begin();
    };
    std::set<FailureClass> trained;
    for (const uint32_t index : data.training)
    {
        if (!isHeld(windows[index]))
        {
            trained.insert(windows[index].label);
        }
    }
    TrainingData split{data.dataset, {}, {}};
    for (const uint32_t index : data.training)
    {
        split.Add(index, isHeld(windows[index]) && trained.count(windows[index].label) > 0, true);
    }
    const auto isHealthy = [&windows](uint32_t index) { return windows[index].IsHealthy(); };
    if (std::none_of(split.training.begin(), split.training.end(), isHealthy) ||
        std::none_of(split.validation.begin(), split.validation.end(), isHealthy))
    {
        return false;
    }
    data = std::move(split);
    return true;
}

void
KeepEpisodes(TrainingData& data, std::size_t most, uint64_t seed)
{
    const std::vector<LabelledWindow>& windows = data.dataset->Windows();
    const std::vector<uint32_t> episodes = AssignEpisodes(windows, {});
    std::map<FailureClass, std::set<uint32_t>> byClass;
    for (const uint32_t index : data.training)
    {
        byClass[windows[index].label].insert(episodes[index]);
    }
    std::set<uint32_t> kept;
    SplitMix64 random(seed);
    for (const auto& [label, all] : byClass)
    {
        std::vector<uint32_t> order(all.begin(), all.end());
        random.Shuffle(order.begin(), order.end());
        order.resize(std::min(order.size(), most));
        kept.insert(order.begin(), order.end());
    }
    const auto isLeftOut = [&](uint32_t index) { return kept.count(episodes[index]) == 0; };
    for (std::vector<uint32_t>* side : {&data.training, &data.validation})
    {
        std::erase_if(*side, isLeftOut);
    }
}

std::vector<Stage>
StagesOf(const TrainingConfig& config)
{
    std::vector<Stage> stages{{config, config.allLayers}};
    if (!config.freezeEncoder && !config.allLayers)
    {
        stages.push_back({config, true});
        stages.back().config.learningRate *= 0.1;
    }
    return stages;
}

std::array<double, CLASS_COUNT>
CountClasses(const TrainingData& data)
{
    std::array<double, CLASS_COUNT> counts{};
    for (const uint32_t index : data.training)
    {
        const LabelledWindow& window = data.dataset->Windows()[index];
        const auto truth = TruthOf(window);
        for (std::size_t i = 0; i < CLASS_COUNT; ++i)
        {
            counts[i] += static_cast<double>(truth[i] * window.weight);
        }
    }
    return counts;
}

std::array<float, CLASS_COUNT>
WeightsToGoOn(const Calibration& start, const std::array<double, CLASS_COUNT>& labelled)
{
    const double total = std::accumulate(labelled.begin(), labelled.end(), 0.0);
    std::array<float, CLASS_COUNT> weights{};
    for (std::size_t i = 0; i < CLASS_COUNT; ++i)
    {
        // Without its offsets a model takes classes for as frequent as they were weighted.
        const double expected =
            start.classShares[i] * std::exp(-static_cast<double>(start.classOffsets[i]));
        weights[i] = labelled[i] > 0 ? static_cast<float>(expected * total / labelled[i]) : 0;
    }
    return weights;
}

void
AverageWeights(StoredModel& model, const StoredModel& other)
{
    const auto average = [](std::vector<StoredTensor>& own,
                            const std::vector<StoredTensor>& others) {
        for (auto& [name, shape, weights] : own)
        {
            const auto found = std::ranges::find(others, name, &StoredTensor::name);
            if (found == others.end() || found->shape != shape)
            {
                return false;
            }
            std::ranges::transform(weights, found->values, weights.begin(), [](float a, float b) {
                return (a + b) / 2;
            });
        }
        return own.size() == others.size();
    };
    if (model.normaliser.Mean() != other.normaliser.Mean() ||
        model.normaliser.Scale() != other.normaliser.Scale() ||
        !average(model.tensors, other.tensors) ||
        (!model.cluster.empty() && !other.cluster.empty() &&
         !average(model.cluster, other.cluster)))
    {
        throw std::invalid_argument("cannot average these models: expected the same layers and "
                                    "the same scaling of the inputs");
    }
}

} // namespace ns3::neural
