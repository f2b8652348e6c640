// SPDX-License-Identifier: MIT
#include "forecast-gradient.h"

#include "derivative.h"
#include "model/codec/wide-vectors.h"

#include <algorithm>
#include <array>
#include <functional>

namespace ns3::forecast
{

namespace
{

using Weights = LatenessNetwork::Weights;
using Trace = LatenessNetwork::Trace;
using Outputs = std::array<float, LatenessNetwork::OUTPUTS>;
using Number = Derivative<LatenessNetwork::OUTPUTS>;
using Distribution = LatenessDistribution<Number>;

Distribution
DistributionOf(const Outputs& outputs)
{
    Distribution::Parameters raw;
    for (std::size_t i = 0; i < raw.size(); ++i)
    {
        raw[i] = Number::Parameter(outputs[i], i);
    }
    return Distribution(raw);
}

/** @return the loss of telling a sample that is later from all others */
Number
LossOf(const Example& example, const Outputs& outputs)
{
    const Distribution distribution = DistributionOf(outputs);
    const Number survival = distribution.Survival(Distribution::Moment(example.limit)) + 1e-12;
    const Number odds = survival / example.share;
    if (!example.isLater)
    {
        return log(odds + 1.0);
    }
    const Number density = distribution.Density(Distribution::Moment(
                               std::max(example.sample->lateness, LEAST_LATENESS))) +
                           1e-12;
    return log(1.0 / odds + 1.0) - log(density / survival);
}

/** Adds to the gradient of a layer. The inputs are a copy, so that the loop is one of vectors. */
template <std::size_t IN, std::size_t OUT>
void
AddLayerGradient(const std::array<float, IN> inputs,
                 const std::array<float, OUT>& deltas,
                 std::array<std::array<float, IN>, OUT>& gradient)
{
    for (std::size_t out = 0; out < OUT; ++out)
    {
        const float delta = deltas[out];
        for (std::size_t in = 0; in < IN; ++in)
        {
            gradient[out][in] += delta * inputs[in];
        }
    }
}

/** @return the gradient by the units below a layer, before their tanh, given their activations */
template <std::size_t IN, std::size_t OUT>
std::array<float, IN>
GradientBelow(const std::array<std::array<float, IN>, OUT>& weights,
              const std::array<float, OUT>& deltas,
              const std::array<float, IN>& activations)
{
    std::array<float, IN> below{};
    for (std::size_t out = 0; out < OUT; ++out)
    {
        for (std::size_t in = 0; in < IN; ++in)
        {
            below[in] += deltas[out] * weights[out][in];
        }
    }
    for (std::size_t in = 0; in < IN; ++in)
    {
        below[in] *= 1 - activations[in] * activations[in];
    }
    return below;
}

template <std::size_t COUNT>
void
AddTo(std::array<float, COUNT>& sum, const std::array<float, COUNT>& more)
{
    std::transform(sum.begin(), sum.end(), more.begin(), sum.begin(), std::plus<>());
}

/** Adds the part of one sample to the gradient of all weights. */
NC_WIDE_VECTORS void
Backpropagate(const Weights& weights, const Trace& trace, const Outputs& deltas, Weights& gradient)
{
    const auto second = GradientBelow(weights.last, deltas, trace.second);
    const auto first = GradientBelow(weights.second, second, trace.first);
    AddTo(gradient.lastBias, deltas);
    AddLayerGradient(trace.inputs, deltas, gradient.past);
    AddLayerGradient(trace.second, deltas, gradient.last);
    AddTo(gradient.secondBias, second);
    AddLayerGradient(trace.first, second, gradient.second);
    AddTo(gradient.firstBias, first);
    AddLayerGradient(trace.inputs, first, gradient.first);
}

} // namespace

double
AddGradient(const LatenessNetwork& network,
            const Example& example,
            double weight,
            Weights& gradient)
{
    Trace trace;
    network.Run(example.sample->known, trace);
    const Number loss = LossOf(example, trace.outputs);
    Outputs deltas{};
    for (std::size_t i = 0; i < deltas.size(); ++i)
    {
        deltas[i] = static_cast<float>(weight * loss.by[i]);
    }
    Backpropagate(network.GetWeights(), trace, deltas, gradient);
    return loss.value;
}

void
AddDistanceGradient(const LatenessNetwork& network,
                    const LatenessNetwork& teacher,
                    const Inputs& inputs,
                    double weight,
                    Weights& gradient)
{
    Trace trace;
    Trace taught;
    network.Run(inputs, trace);
    teacher.Run(inputs, taught);
    Outputs deltas{};
    for (std::size_t i = 0; i < deltas.size(); ++i)
    {
        deltas[i] = static_cast<float>(weight * (trace.outputs[i] - taught.outputs[i]));
    }
    Backpropagate(network.GetWeights(), trace, deltas, gradient);
}

} // namespace ns3::forecast
