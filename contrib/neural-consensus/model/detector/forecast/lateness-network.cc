// SPDX-License-Identifier: MIT
#include "lateness-network.h"

#include "model/codec/format.h"
#include "model/codec/quick-exp.h"
#include "model/codec/wide-vectors.h"

#include <algorithm>
#include <cmath>
#include <cstring>
#include <stdexcept>
#include <string>

namespace ns3::forecast
{

namespace
{

/** Adds a layer's answer to its outputs. */
template <std::size_t IN, std::size_t OUT>
void
AddLayer(const std::array<std::array<float, IN>, OUT>& weights,
         const std::array<float, IN>& inputs,
         std::array<float, OUT>& outputs)
{
    constexpr std::size_t LANES = 8; // sums side by side, which the processor adds at once
    for (std::size_t out = 0; out < OUT; ++out)
    {
        std::array<float, LANES> sums{};
        for (std::size_t in = 0; in + LANES <= IN; in += LANES)
        {
            for (std::size_t lane = 0; lane < LANES; ++lane)
            {
                sums[lane] += weights[out][in + lane] * inputs[in + lane];
            }
        }
        for (std::size_t in = IN - IN % LANES; in < IN; ++in)
        {
            sums[in % LANES] += weights[out][in] * inputs[in];
        }
        outputs[out] += ((sums[0] + sums[4]) + (sums[1] + sums[5])) +
                        ((sums[2] + sums[6]) + (sums[3] + sums[7]));
    }
}

template <std::size_t COUNT>
void
Squash(std::array<float, COUNT>& values)
{
    std::ranges::transform(values, values.begin(), [](float x) { return codec::QuickTanh(x); });
}

NC_WIDE_VECTORS void
RunLayers(const LatenessNetwork::Weights& w, const Inputs& inputs, LatenessNetwork::Trace& trace)
{
    for (std::size_t i = 0; i < INPUTS; ++i)
    {
        trace.inputs[i] = (inputs[i] - w.mean[i]) / w.scale[i];
    }
    trace.first = w.firstBias;
    AddLayer(w.first, trace.inputs, trace.first);
    Squash(trace.first);
    trace.second = w.secondBias;
    AddLayer(w.second, trace.first, trace.second);
    Squash(trace.second);
    trace.outputs = w.lastBias;
    AddLayer(w.last, trace.second, trace.outputs);
    AddLayer(w.past, trace.inputs, trace.outputs);
}

} // namespace

std::vector<float>
LatenessNetwork::Flat(const Weights& weights)
{
    std::vector<float> flat(SIZE);
    std::memcpy(flat.data(), &weights, sizeof weights);
    return flat;
}

LatenessNetwork::Weights
LatenessNetwork::Shaped(const std::vector<float>& flat)
{
    if (flat.size() != SIZE)
    {
        throw std::invalid_argument(Format("forecast: expected {} weights", SIZE));
    }
    Weights weights{};
    std::memcpy(&weights, flat.data(), sizeof weights);
    if (std::ranges::any_of(weights.scale, [](float x) { return !(x > 0); }))
    {
        throw std::invalid_argument("forecast: expected scales above 0");
    }
    return weights;
}

LatenessNetwork::Weights
LatenessNetwork::Widened(const std::vector<float>& flat, std::size_t inputs, std::size_t units)
{
    const std::size_t size =
        inputs * (2 + units + OUTPUTS) + units + (units + 1) * (units + OUTPUTS);
    if (flat.size() != size)
    {
        throw std::invalid_argument(Format("forecast: expected {} weights", size));
    }
    Weights wide{};
    wide.scale.fill(1);
    const float* next = flat.data();
    const auto take = [&next](auto& row, std::size_t count) {
        std::copy_n(next, count, row.begin());
        next += count;
    };
    const auto takeRows = [&take](auto& layer, std::size_t rows, std::size_t count) {
        std::for_each_n(layer.begin(), rows, [&](auto& row) { take(row, count); });
    };
    take(wide.mean, inputs);
    take(wide.scale, inputs);
    takeRows(wide.first, units, inputs);
    take(wide.firstBias, units);
    takeRows(wide.second, units, units);
    take(wide.secondBias, units);
    takeRows(wide.last, OUTPUTS, units);
    take(wide.lastBias, OUTPUTS);
    takeRows(wide.past, OUTPUTS, inputs);
    return Shaped(Flat(wide));
}

LatenessNetwork::LatenessNetwork(const Weights& weights)
    : m_weights(weights)
{
}

void
LatenessNetwork::Run(const Inputs& inputs, Trace& trace) const
{
    RunLayers(m_weights, inputs, trace);
}

LatenessDistribution<double>
LatenessNetwork::Forecast(const Inputs& inputs) const
{
    Trace trace;
    Run(inputs, trace);
    LatenessDistribution<double>::Parameters raw{};
    std::ranges::copy(trace.outputs, raw.begin());
    return LatenessDistribution<double>(raw);
}

} // namespace ns3::forecast
