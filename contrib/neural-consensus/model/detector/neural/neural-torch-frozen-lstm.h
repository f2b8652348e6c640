// SPDX-License-Identifier: MIT
#ifndef NEURAL_TORCH_FROZEN_LSTM_H
#define NEURAL_TORCH_FROZEN_LSTM_H

#include <vector>

namespace at
{
class Tensor;
}

namespace ns3::neural
{

/**
 * A trained LSTM on the CPU, without gradients. Each step of a layer is one matrix product of
 * LibTorch and one loop over its gates, and its data stay in the processor's cache.
 */
class FrozenLstm
{
  public:
    /** @param parameters as torch::nn::LSTM::all_weights() has them; they are copied */
    explicit FrozenLstm(const std::vector<at::Tensor>& parameters);
    ~FrozenLstm();

    /** @return what inputs [rows, inputs] add to the gates of the first layer, [rows, 4 hidden] */
    at::Tensor GatesOf(const at::Tensor& inputs) const;

    /**
     * @param firstGates of GatesOf(), [steps, windows, 4 hidden]
     * @return outputs of the last layer from state 0, [steps, windows, hidden]
     */
    at::Tensor Run(const at::Tensor& firstGates) const;

  private:
    struct Layer;
    std::vector<Layer> m_layers;
};

} // namespace ns3::neural

#endif /* NEURAL_TORCH_FROZEN_LSTM_H */
