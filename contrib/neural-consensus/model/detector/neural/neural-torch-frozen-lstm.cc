// SPDX-License-Identifier: MIT
#include "neural-torch-frozen-lstm.h"

#include "model/codec/quick-exp.h"
#include "model/codec/wide-vectors.h"

#include <algorithm>
#include <torch/torch.h>

namespace ns3::neural
{

namespace
{

/** One step of one window. The gates are in LibTorch's order: input, forget, cell, output. */
NC_WIDE_VECTORS void
StepUnits(const float* __restrict gates,
          const float* __restrict bias,
          float* __restrict cells,
          float* __restrict outputs,
          int64_t units)
{
    for (int64_t k = 0; k < units; ++k)
    {
        const auto gate = [&](int64_t which) {
            return gates[which * units + k] + bias[which * units + k];
        };
        cells[k] = codec::QuickSigmoid(gate(1)) * cells[k] +
                   codec::QuickSigmoid(gate(0)) * codec::QuickTanh(gate(2));
        outputs[k] = codec::QuickSigmoid(gate(3));
    }
    for (int64_t k = 0; k < units; ++k)
    {
        outputs[k] *= codec::QuickTanh(cells[k]);
    }
}

} // namespace

struct FrozenLstm::Layer
{
    torch::Tensor weights; //!< of the inputs and then of the last outputs, [both, 4 hidden]
    torch::Tensor bias;    //!< [4 hidden]
};

FrozenLstm::FrozenLstm(const std::vector<torch::Tensor>& parameters)
{
    const torch::NoGradGuard noGrad;
    for (std::size_t i = 0; i < parameters.size(); i += 4)
    {
        m_layers.push_back({torch::cat({parameters[i], parameters[i + 1]}, 1).t().contiguous(),
                            parameters[i + 2] + parameters[i + 3]});
    }
}

FrozenLstm::~FrozenLstm() = default;

torch::Tensor
FrozenLstm::Run(torch::Tensor inputs) const
{
    const int64_t steps = inputs.size(0);
    const int64_t windows = inputs.size(1);
    for (const Layer& layer : m_layers)
    {
        inputs = inputs.contiguous();
        const int64_t width = inputs.size(2);
        const int64_t units = layer.bias.size(0) / 4;
        const torch::Tensor joined = torch::zeros({windows, width + units});
        const torch::Tensor cells = torch::zeros({windows, units});
        const torch::Tensor outputs = torch::empty({steps, windows, units});
        torch::Tensor gates = torch::empty({windows, 4 * units});
        const float* input = inputs.data_ptr<float>();
        const float* bias = layer.bias.data_ptr<float>();
        const float* gate = gates.data_ptr<float>();
        float* both = joined.data_ptr<float>();
        float* cell = cells.data_ptr<float>();
        float* output = outputs.data_ptr<float>();
        for (int64_t step = 0; step < steps; ++step)
        {
            for (int64_t w = 0; w < windows; ++w, input += width)
            {
                std::copy_n(input, width, both + w * (width + units));
            }
            at::mm_out(gates, joined, layer.weights);
            for (int64_t w = 0; w < windows; ++w, output += units)
            {
                StepUnits(gate + w * 4 * units, bias, cell + w * units, output, units);
                std::copy_n(output, units, both + w * (width + units) + width);
            }
        }
        inputs = outputs;
    }
    return inputs;
}

} // namespace ns3::neural
