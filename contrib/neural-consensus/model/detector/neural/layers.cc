// SPDX-License-Identifier: MIT
#include "layers.h"

#include "model/codec/quick-exp.h"
#include "model/codec/wide-vectors.h"

#include <algorithm>
#include <array>
#include <functional>
#include <stdexcept>

namespace ns3::neural
{

namespace
{

/** Sums that the processor keeps in its registers while it goes through the inputs. */
constexpr std::size_t BLOCK = 32;

NC_WIDE_VECTORS void
AddBlocks(const float* weights, std::span<const float> inputs, std::span<float> outputs)
{
    for (std::size_t first = 0; first < outputs.size(); first += BLOCK)
    {
        const std::size_t count = std::min(BLOCK, outputs.size() - first);
        std::array<float, BLOCK> sums{};
        std::copy_n(outputs.data() + first, count, sums.begin());
        for (const float input : inputs)
        {
            for (std::size_t i = 0; i < BLOCK; ++i)
            {
                sums[i] += input * weights[i];
            }
            weights += BLOCK;
        }
        std::copy_n(sums.begin(), count, outputs.data() + first);
    }
}

/** The next state takes the place of the first third of `fromInput`. */
NC_WIDE_VECTORS void
ApplyGates(Values& fromInput, const Values& fromState, std::span<const float> before)
{
    for (std::size_t i = 0; i < before.size(); ++i)
    {
        const std::size_t update = before.size() + i;
        const std::size_t candidate = 2 * before.size() + i;
        const float reset = codec::QuickSigmoid(fromInput[i] + fromState[i]);
        const float kept = codec::QuickSigmoid(fromInput[update] + fromState[update]);
        const float fresh = codec::QuickTanh(fromInput[candidate] + reset * fromState[candidate]);
        fromInput[i] = fresh + kept * (before[i] - fresh);
    }
}

} // namespace

const Values&
FindTensor(const std::vector<StoredTensor>& tensors,
           const std::string& name,
           const std::vector<std::size_t>& shape)
{
    const auto found = std::ranges::find(tensors, name, &StoredTensor::name);
    if (found == tensors.end() || found->shape != std::vector<int64_t>(shape.begin(), shape.end()))
    {
        throw std::invalid_argument("tensor " + name + ": expected a tensor of the model's sizes");
    }
    return found->values;
}

Matrix::Matrix(const Values& given, std::size_t outputs, std::size_t inputs)
    : m_inputs(inputs),
      m_outputs(outputs),
      m_weights((m_outputs + BLOCK - 1) / BLOCK * BLOCK * inputs)
{
    for (std::size_t out = 0; out < m_outputs; ++out)
    {
        for (std::size_t in = 0; in < inputs; ++in)
        {
            m_weights[(out / BLOCK * inputs + in) * BLOCK + out % BLOCK] = given[out * inputs + in];
        }
    }
}

void
Matrix::AddProduct(const float* inputs, float* outputs) const
{
    AddBlocks(m_weights.data(), {inputs, m_inputs}, {outputs, m_outputs});
}

Dense::Dense(const std::vector<StoredTensor>& tensors,
             const std::string& name,
             std::size_t inputs,
             std::size_t outputs)
    : m_bias(FindTensor(tensors, name + ".bias", {outputs})),
      m_weights(FindTensor(tensors, name + ".weight", {outputs, inputs}), outputs, inputs)
{
}

void
Dense::Run(const float* inputs, Values& outputs) const
{
    outputs = m_bias;
    m_weights.AddProduct(inputs, outputs.data());
}

void
Dense::Shift(std::span<const float> offsets)
{
    std::ranges::transform(offsets, m_bias, m_bias.begin(), std::plus<>());
}

Gru::Gru(const std::vector<StoredTensor>& tensors, std::size_t hidden)
    : m_hidden(hidden),
      m_gates(tensors, "gates", hidden, 3 * hidden),
      m_recurrence(tensors, "recurrence", hidden, 3 * hidden)
{
}

void
Gru::Advance(const float* input, const float* before, float* after)
{
    m_gates.Run(input, m_fromInput);
    m_recurrence.Run(before, m_fromState);
    ApplyGates(m_fromInput, m_fromState, {before, m_hidden});
    std::copy_n(m_fromInput.begin(), m_hidden, after);
}

void
Rectify(Values& values)
{
    for (float& value : values)
    {
        value = std::max(value, 0.0F);
    }
}

} // namespace ns3::neural
