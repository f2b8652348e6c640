#include "neural-torch-network.h"

#include "neural-torch-frozen-lstm.h"

#include <map>
#include <optional>
#include <sstream>
#include <stdexcept>
#include <torch/torch.h>

namespace ns3::neural
{

namespace
{

torch::nn::LSTM
MakeLstm(std::size_t inputs, const ModelConfig& config)
{
    // Dropout sits between layers, so that a single one has none.
    const double dropout = config.layers > 1 ? config.dropout : 0.0;
    return torch::nn::LSTM(
        torch::nn::LSTMOptions(static_cast<int64_t>(inputs), static_cast<int64_t>(config.hidden))
            .num_layers(static_cast<int64_t>(config.layers))
            .dropout(dropout));
}

torch::nn::Linear
MakeLinear(std::size_t inputs, std::size_t outputs)
{
    return torch::nn::Linear(static_cast<int64_t>(inputs), static_cast<int64_t>(outputs));
}

/** Model files name the two halves of the GRU as if they were linear layers. */
std::string
NameInFile(const std::string& parameter)
{
    static const std::map<std::string, std::string> names{{"gru.weight_ih_l0", "gates.weight"},
                                                          {"gru.bias_ih_l0", "gates.bias"},
                                                          {"gru.weight_hh_l0", "recurrence.weight"},
                                                          {"gru.bias_hh_l0", "recurrence.bias"}};
    return names.contains(parameter) ? names.at(parameter) : parameter;
}

} // namespace

std::shared_ptr<torch::nn::SequentialImpl>
MakeClassifier(std::size_t inputs, const ModelConfig& config)
{
    auto classifier = std::make_shared<torch::nn::SequentialImpl>();
    for (const std::size_t units : config.classifier)
    {
        classifier->push_back(MakeLinear(inputs, units));
        classifier->push_back(torch::nn::ReLU());
        classifier->push_back(torch::nn::Dropout(config.dropout));
        inputs = units;
    }
    classifier->push_back(MakeLinear(inputs, config.Outputs()));
    return classifier;
}

class Network::Layers : public torch::nn::Module
{
  public:
    explicit Layers(const ModelConfig& config)
        : rows(static_cast<int64_t>(config.window))
    {
        const std::size_t features = config.Inputs().size();
        encoder = register_module("encoder", MakeLstm(features, config));
        toLatent = register_module("to_latent", MakeLinear(config.hidden, config.latent));
        decoder = register_module("decoder", MakeLstm(config.latent, config));
        toFeatures = register_module("to_features", MakeLinear(config.hidden, features));
        classifier = torch::nn::Sequential(MakeClassifier(config.latent, config));
        register_module("classifier", classifier);
    }

    int64_t rows;
    torch::nn::LSTM encoder{nullptr};
    torch::nn::Linear toLatent{nullptr};
    torch::nn::LSTM decoder{nullptr};
    torch::nn::Linear toFeatures{nullptr};
    torch::nn::Sequential classifier{nullptr};
    std::optional<FrozenLstm> frozenEncoder;
    std::optional<FrozenLstm> frozenDecoder;
};

Network::Network(const ModelConfig& config, const c10::Device& device)
    : m_layers(std::make_shared<Layers>(config))
{
    m_layers->to(device);
}

torch::Tensor
Network::Encode(const torch::Tensor& windows)
{
    return m_layers->toLatent->forward(std::get<0>(m_layers->encoder->forward(windows))[-1]);
}

torch::Tensor
Network::Classify(const torch::Tensor& latent)
{
    return m_layers->classifier->forward(latent);
}

torch::Tensor
Network::Decode(const torch::Tensor& latent)
{
    const auto atEachStep = [this](const torch::Tensor& each) {
        return each.expand({m_layers->rows, -1, -1});
    };
    const auto& frozen = m_layers->frozenDecoder;
    return m_layers->toFeatures->forward(
        frozen ? frozen->Run(atEachStep(frozen->GatesOf(latent)))
               : std::get<0>(m_layers->decoder->forward(atEachStep(latent))));
}

void
Network::Freeze()
{
    m_layers->eval();
    if (m_layers->toLatent->weight.is_cpu())
    {
        m_layers->frozenEncoder.emplace(m_layers->encoder->all_weights());
        m_layers->frozenDecoder.emplace(m_layers->decoder->all_weights());
    }
}

std::size_t
Network::DerivedValues() const
{
    return m_layers->frozenEncoder ? 4 * m_layers->encoder->options.hidden_size() : 0;
}

torch::Tensor
Network::Prepare(const torch::Tensor& rows) const
{
    const auto& frozen = m_layers->frozenEncoder;
    return frozen ? torch::cat({rows, frozen->GatesOf(rows)}, 1) : rows;
}

std::pair<torch::Tensor, torch::Tensor>
Network::Score(const torch::Tensor& windows, bool wantsErrors)
{
    const int64_t features = m_layers->encoder->options.input_size();
    const torch::Tensor all = windows.transpose(0, 1).to(m_layers->toLatent->weight.device());
    const torch::Tensor rows = all.slice(2, 0, features);
    const auto& frozen = m_layers->frozenEncoder;
    const torch::Tensor latent =
        frozen ? m_layers->toLatent->forward(frozen->Run(all.slice(2, features))[-1])
               : Encode(rows);
    return {Classify(latent).cpu(),
            wantsErrors ? ReconstructionError(rows, Decode(latent)).cpu() : torch::Tensor()};
}

torch::nn::Module&
Network::Modules()
{
    return *m_layers;
}

torch::Tensor
ClassesOf(const torch::Tensor& outputs)
{
    return outputs.slice(-1, 0, CLASS_COUNT);
}

torch::Tensor
ReconstructionError(const torch::Tensor& windows, const torch::Tensor& reconstructed)
{
    return (windows - reconstructed).square().mean(at::IntArrayRef({0, 2}));
}

torch::Tensor
MakeBatch(const std::vector<const float*>& windows,
          std::size_t rows,
          const Normaliser& normaliser,
          const torch::Device& device)
{
    const std::size_t count = windows.size();
    const std::size_t features = normaliser.Mean().size();
    auto batch = torch::empty(
        {static_cast<int64_t>(rows), static_cast<int64_t>(count), static_cast<int64_t>(features)});
    float* to = batch.data_ptr<float>();
    for (std::size_t row = 0; row < rows; ++row)
    {
        for (const float* window : windows)
        {
            normaliser.Apply(window + row * features, to, 1);
            to += features;
        }
    }
    return batch.to(device);
}

std::vector<StoredTensor>
StoreParameters(const torch::nn::Module& network)
{
    std::vector<StoredTensor> tensors;
    for (const auto& parameter : network.named_parameters())
    {
        const auto values = parameter.value().detach().cpu().contiguous();
        const float* data = values.data_ptr<float>();
        tensors.push_back(
            {NameInFile(parameter.key()), values.sizes().vec(), {data, data + values.numel()}});
    }
    return tensors;
}

void
RestoreParameters(torch::nn::Module& network, const std::vector<StoredTensor>& tensors)
{
    const torch::NoGradGuard noGrad;
    std::map<std::string, const StoredTensor*> byName;
    for (const StoredTensor& tensor : tensors)
    {
        byName[tensor.name] = &tensor;
    }
    auto parameters = network.named_parameters();
    if (byName.size() != parameters.size())
    {
        throw std::invalid_argument("expected " + std::to_string(parameters.size()) +
                                    " tensors for this configuration");
    }
    for (auto& parameter : parameters)
    {
        const std::string name = NameInFile(parameter.key());
        const auto found = byName.find(name);
        if (found == byName.end() || found->second->shape != parameter.value().sizes().vec())
        {
            std::ostringstream shape;
            shape << parameter.value().sizes();
            throw std::invalid_argument("expected a tensor " + name + " of shape " + shape.str());
        }
        auto values = found->second->values;
        parameter.value().copy_(torch::from_blob(values.data(), found->second->shape));
    }
}

torch::Device
FindDevice(const std::string& name)
{
    if (name == "cpu")
    {
        return torch::kCPU;
    }
    if (name != "cuda")
    {
        throw std::invalid_argument("device is '" + name + "': expected cpu or cuda");
    }
    if (!torch::cuda::is_available())
    {
        throw std::runtime_error("--device=cuda: expected a GPU and a LibTorch that was built for "
                                 "CUDA, but this one finds no GPU");
    }
    return torch::kCUDA;
}

void
RethrowInOneLine()
{
    try
    {
        throw;
    }
    catch (const c10::Error& e)
    {
        const std::string message = e.what_without_backtrace();
        throw std::runtime_error("LibTorch: " + message.substr(0, message.find('\n')));
    }
}

} // namespace ns3::neural
