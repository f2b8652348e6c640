#ifndef NEURAL_TORCH_STREAMING_H
#define NEURAL_TORCH_STREAMING_H

#include "model-file.h"

#include <memory>

namespace at
{
class Tensor;
}

namespace c10
{
struct Device;
}

namespace torch::nn
{
class Module;
}

namespace ns3::neural
{

/**
 * A layer on the features, a GRU that carries its state on, and a classifier on that state. Beside
 * them what is learnt of healthy peers alone: a normal distribution of their rows, to say how far
 * from it a row is.
 */
class StreamingNetwork
{
  public:
    /**
     * @param config sizes
     * @param device to put the parameters on
     */
    StreamingNetwork(const ModelConfig& config, const c10::Device& device);

    /**
     * @param rows normalised, [ticks, pairs, features]
     * @param state before the first tick, [pairs, hidden]
     * @return states after each tick, [ticks, pairs, hidden]
     */
    at::Tensor Run(const at::Tensor& rows, const at::Tensor& state);

    /** @return logits, [..., classes], of states */
    at::Tensor Classify(const at::Tensor& states);

    /**
     * @param mean of healthy normalised rows, [features]
     * @param covariance of them, [features, features]
     */
    void SetHealthy(const at::Tensor& mean, const at::Tensor& covariance);

    /** @return what holds the parameters */
    torch::nn::Module& Modules();

  private:
    class Layers;
    std::shared_ptr<Layers> m_layers; //!< shared, as LibTorch wants its modules
};

} // namespace ns3::neural

#endif /* NEURAL_TORCH_STREAMING_H */
