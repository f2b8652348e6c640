// What a tick costs a streaming model, beside the bare LibTorch operations that it cannot do
// without.

#include "model/detector/learning/split-mix.h"
#include "model/detector/neural/neural-torch-network.h"
#include "model/detector/neural/neural-torch-streaming.h"
#include "model/detector/neural/streaming-scorer.h"

#include <benchmark/benchmark.h>
#include <numeric>
#include <torch/torch.h>
#include <vector>

namespace
{

using namespace ns3::neural;

ModelConfig
Sizes()
{
    ModelConfig config;
    config.type = ModelType::STREAMING;
    config.profile = Profile::VITALS;
    return config;
}

std::vector<float>
Noise(std::size_t count)
{
    SplitMix64 random(1);
    std::vector<float> values(count);
    for (float& value : values)
    {
        value = static_cast<float>(random.Below(1000)) / 100.0F;
    }
    return values;
}

/** A row of each peer in, the probabilities of the classes out. */
void
Step(benchmark::State& state)
{
    const std::size_t features = FeatureNames(Profile::VITALS).size();
    StoredModel stored;
    stored.config = Sizes();
    stored.normaliser = Normaliser(features);
    stored.tensors = StoreParameters(StreamingNetwork(stored.config, stored.normaliser).Modules());
    const auto scorer = MakeStreamingScorer(stored);
    std::vector<uint32_t> peers(static_cast<std::size_t>(state.range(0)));
    std::iota(peers.begin(), peers.end(), 0U);
    scorer->SetPeerCount(peers.size());
    const std::vector<float> rows = Noise(peers.size() * features);
    std::vector<Scores> scores(peers.size());
    for (auto _ : state)
    {
        scorer->Take(peers, rows.data());
        scorer->Score(peers, PeerScorer::Wanted::CLASSES, scores.data());
        benchmark::DoNotOptimize(scores.data());
    }
}

/** The same layers as LibTorch has them, without normalisation and memory of peers. */
void
Bare(benchmark::State& state)
{
    const c10::InferenceMode inference;
    const ModelConfig config = Sizes();
    const auto features = static_cast<int64_t>(FeatureNames(config.profile).size());
    const auto hidden = static_cast<int64_t>(config.hidden);
    torch::nn::Linear input(features, hidden);
    torch::nn::GRUCell cell(hidden, hidden);
    torch::nn::Sequential classifier(MakeClassifier(config.hidden, config));
    classifier->eval();
    const torch::Tensor rows = torch::randn({state.range(0), features});
    torch::Tensor states = torch::zeros({state.range(0), hidden});
    for (auto _ : state)
    {
        states = cell->forward(input->forward(rows).relu_(), states);
        benchmark::DoNotOptimize(classifier->forward(states).softmax(1).data_ptr<float>());
    }
}

} // namespace

BENCHMARK(Step)->Name("streaming step")->Arg(1)->Arg(20)->Arg(256);
BENCHMARK(Bare)->Name("bare LibTorch")->Arg(1)->Arg(20)->Arg(256);
