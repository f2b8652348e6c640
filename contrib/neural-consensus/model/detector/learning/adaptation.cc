#include "adaptation.h"

#include "evaluation.h"
#include "model/detector/neural/calibration.h"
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
    const auto found = std::ranges::find(names, name);
    if (found == names.end())
    {
        throw std::invalid_argument("known is '" + name + "': expected nothing, healthy or labels");
    }
    return static_cast<Known>(found - names.begin());
}

TrainingData
WindowsToAdaptTo(const WindowDataset& dataset, std::size_t runs)
{
    TrainingData data;
    data.dataset = &dataset;
    for (std::size_t i = 0; i < dataset.Windows().size() && dataset.Windows()[i].run < runs; ++i)
    {
        data.Add(static_cast<uint32_t>(i), false, true);
        data.Add(static_cast<uint32_t>(i), true, true);
    }
    if (data.training.empty())
    {
        throw std::invalid_argument("the data has no window to adapt to: expected runs of " +
                                    std::to_string(dataset.WindowLength()) + " ticks at least");
    }
    return data;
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
    const auto isLeftOut = [&](uint32_t index) { return !kept.contains(episodes[index]); };
    for (std::vector<uint32_t>* side : {&data.training, &data.validation})
    {
        std::erase_if(*side, isLeftOut);
    }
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

} // namespace ns3::neural
