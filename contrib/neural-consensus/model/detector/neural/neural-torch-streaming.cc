#include "neural-torch-streaming.h"

#include "neural-torch-network.h"

#include <torch/torch.h>

namespace ns3::neural
{

class StreamingNetwork::Layers : public torch::nn::Module
{
  public:
    explicit Layers(const ModelConfig& config)
        : dropout(config.dropout)
    {
        const auto features = static_cast<int64_t>(config.Inputs().size());
        const auto hidden = static_cast<int64_t>(config.hidden);
        input = register_module("input", torch::nn::Linear(features, hidden));
        gru = register_module("gru", torch::nn::GRU(hidden, hidden));
        classifier = torch::nn::Sequential(MakeClassifier(config.hidden, config));
        register_module("classifier", classifier);
        healthy = register_parameter("healthy", torch::zeros({features}), false);
        whitening = register_parameter("whitening", torch::eye(features), false);
    }

    double dropout; //!< share of units dropped in training
    torch::nn::Linear input{nullptr};
    torch::nn::GRU gru{nullptr};
    torch::nn::Sequential classifier{nullptr};
    torch::Tensor healthy;   //!< mean of healthy rows, normalised
    torch::Tensor whitening; //!< brings their covariance to 1
};

StreamingNetwork::StreamingNetwork(const ModelConfig& config, const c10::Device& device)
    : m_layers(std::make_shared<Layers>(config))
{
    m_layers->to(device);
}

torch::Tensor
StreamingNetwork::Run(const torch::Tensor& rows, const torch::Tensor& state)
{
    const torch::Tensor seen = m_layers->input->forward(rows).relu_();
    return std::get<0>(m_layers->gru->forward(seen, state.unsqueeze(0)));
}

torch::Tensor
StreamingNetwork::Classify(const torch::Tensor& states)
{
    return m_layers->classifier->forward(
        torch::dropout(states, m_layers->dropout, m_layers->is_training()));
}

void
StreamingNetwork::SetHealthy(const torch::Tensor& mean, const torch::Tensor& covariance)
{
    // What never varies in health gets a standard deviation of a tenth of the usual one.
    constexpr double FLOOR = 0.01;
    const torch::Tensor floored = covariance + FLOOR * torch::eye(covariance.size(0));
    const torch::NoGradGuard noGrad;
    m_layers->healthy.copy_(mean);
    m_layers->whitening.copy_(at::linalg_inv(at::linalg_cholesky(floored)));
}

torch::nn::Module&
StreamingNetwork::Modules()
{
    return *m_layers;
}

} // namespace ns3::neural
