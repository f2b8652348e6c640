// SPDX-License-Identifier: MIT
#include "neural-torch-frozen-lstm.h"

#include "model/codec/quick-exp.h"
#include "model/codec/wide-vectors.h"

#include <torch/torch.h>

namespace ns3::neural
{

namespace
{

/** One step of one window. The gates are in LibTorch's order: input, forget, cell, output. */
NC_WIDEST_VECTORS void
StepUnits(const float* __restrict gates,
          float* __restrict cells,
          float* __restrict outputs,
          int64_t units)
{
    for (int64_t k = 0; k < units; ++k)
    {
        const auto gate = [&](int64_t which) { return gates[which * units + k]; };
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
    torch::Tensor ofInput; //!< weights, [inputs, 4 hidden]
    torch::Tensor ofState; //!< weights, [hidden, 4 hidden]
    torch::Tensor bias;    //!< [4 hidden]
};

FrozenLstm::FrozenLstm(const std::vector<torch::Tensor>& parameters)
{
    const torch::NoGradGuard noGrad;
    for (std::size_t i = 0; i < parameters.size(); i += 4)
    {
        m_layers.push_back({parameters[i].t().contiguous(),
                            parameters[i + 1].t().contiguous(),
                            parameters[i + 2] + parameters[i + 3]});
    }
}

FrozenLstm::~FrozenLstm() = default;

torch::Tensor
FrozenLstm::GatesOf(const torch::Tensor& inputs) const
{
    return torch::addmm(m_layers.front().bias, inputs, m_layers.front().ofInput);
}

torch::Tensor
FrozenLstm::Run(const torch::Tensor& firstGates) const
{
    const int64_t steps = firstGates.size(0);
    const int64_t windows = firstGates.size(1);
    const int64_t units = firstGates.size(2) / 4;
    const torch::Tensor outputs = torch::empty({steps, windows, units});
    const torch::Tensor gates = firstGates.clone(at::MemoryFormat::Contiguous);
    for (const Layer& layer : m_layers)
    {
        if (&layer != &m_layers.front())
        {
            torch::Tensor all = gates.flatten(0, 1);
            at::addmm_out(all, layer.bias, outputs.flatten(0, 1), layer.ofInput);
        }
        std::vector<float> cells(windows * units);
        const float* gate = gates.data_ptr<float>();
        float* output = outputs.data_ptr<float>();
        for (int64_t step = 0; step < steps; ++step)
        {
            if (step > 0)
            {
                gates[step].addmm_(outputs[step - 1], layer.ofState);
            }
            for (int64_t w = 0; w < windows; ++w, gate += 4 * units, output += units)
            {
                StepUnits(gate, cells.data() + w * units, output, units);
            }
        }
    }
    return outputs;
}

} // namespace ns3::neural
