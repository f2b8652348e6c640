// SPDX-License-Identifier: MIT
#include "neural-torch-lstm-scorer.h"

#include "neural-torch-network.h"
#include "window-scorer.h"

#include <algorithm>
#include <torch/torch.h>

namespace ns3::neural
{

namespace
{

/** Each row is in many windows, so Network::Prepare() is done once, as the row comes. */
class LstmScorer : public WindowScorer
{
  public:
    LstmScorer(const StoredModel& stored, Network network)
        : WindowScorer(stored.config, stored.calibration, network.DerivedValues()),
          m_normaliser(stored.normaliser),
          m_network(std::move(network)),
          m_offsets(torch::tensor(at::ArrayRef<float>(stored.calibration.classOffsets)))
    {
    }

    void Take(const std::vector<uint32_t>& peers, const float* rows) override
    {
        WindowScorer::Take(peers, Prepared(peers.size(), rows).data_ptr<float>());
    }

    bool CanPeek() const override
    {
        return true;
    }

    void Peek(const std::vector<uint32_t>& peers, const float* rows, Scores* scores) override
    {
        WindowScorer::Peek(peers, Prepared(peers.size(), rows).data_ptr<float>(), scores);
    }

  private:
    /** Larger batches no longer fit into the processor's cache. */
    static constexpr int64_t LARGEST_BATCH = 256;

    torch::Tensor Prepared(std::size_t count, const float* rows) const
    {
        const c10::InferenceMode inference;
        const torch::Tensor normalised = torch::empty(
            {static_cast<int64_t>(count), static_cast<int64_t>(m_normaliser.Mean().size())});
        m_normaliser.Apply(rows, normalised.data_ptr<float>(), count);
        return m_network.Prepare(normalised);
    }

    void Forward(const std::vector<uint32_t>& peers,
                 const float* windows,
                 Wanted wanted,
                 Scores* scores) override
    {
        const c10::InferenceMode inference;
        const std::size_t width = m_normaliser.Mean().size() + m_network.DerivedValues();
        const torch::Tensor all = torch::from_blob(const_cast<float*>(windows),
                                                   {std::ssize(peers),
                                                    static_cast<int64_t>(m_config.window),
                                                    static_cast<int64_t>(width)});
        for (const torch::Tensor& batch : all.split(LARGEST_BATCH))
        {
            const auto [logits, errors] =
                WithTorchErrors([&] { return m_network.Score(batch, wanted == Wanted::ALL); });
            const torch::Tensor probabilities = (ClassesOf(logits) + m_offsets).softmax(1);
            for (int64_t i = 0; i < batch.size(0); ++i, ++scores)
            {
                std::copy_n(probabilities.data_ptr<float>() + i * CLASS_COUNT,
                            CLASS_COUNT,
                            scores->probability.begin());
                const float* causes = logits.data_ptr<float>() + i * logits.size(1) + CLASS_COUNT;
                scores->cause = m_config.hasCauses ? LikeliestCause(causes) : FailureCause::NONE;
                scores->anomaly = errors.defined() ? errors.data_ptr<float>()[i] : 0;
            }
        }
    }

    Normaliser m_normaliser;
    Network m_network;
    torch::Tensor m_offsets; //!< on the logits
};

} // namespace

std::unique_ptr<PeerScorer>
MakeLstmScorer(const StoredModel& stored, const torch::Device& device)
{
    Network network(stored.config, device);
    RestoreParameters(network.Modules(), stored.tensors);
    network.Freeze();
    return std::make_unique<LstmScorer>(stored, std::move(network));
}

} // namespace ns3::neural
