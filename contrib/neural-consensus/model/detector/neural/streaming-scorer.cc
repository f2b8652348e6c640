// SPDX-License-Identifier: MIT
#include "streaming-scorer.h"

#include "layers.h"
#include "model/codec/quick-exp.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <numeric>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

namespace ns3::neural
{

namespace
{

/** @return the inverse of a Cholesky factor, without the errors of rounding above its diagonal */
Matrix
LowerTriangle(Values square, std::size_t width)
{
    for (std::size_t row = 0; row < width; ++row)
    {
        std::fill_n(square.data() + row * width + row + 1, width - row - 1, 0.0F);
    }
    return {square, width, width};
}

class StreamingScorer : public PeerScorer
{
  public:
    explicit StreamingScorer(const StoredModel& stored)
        : PeerScorer(stored.config, stored.calibration),
          m_normaliser(stored.normaliser),
          m_width(m_normaliser.Mean().size()),
          m_hidden(m_config.hidden),
          m_input(stored.tensors, "input", m_width, m_hidden),
          m_gru(stored.tensors, m_hidden),
          m_healthy(FindTensor(stored.tensors, "healthy", {m_width})),
          m_whitening(
              LowerTriangle(FindTensor(stored.tensors, "whitening", {m_width, m_width}), m_width))
    {
        std::size_t inputs = m_hidden;
        std::vector<std::size_t> sizes = m_config.classifier;
        sizes.push_back(m_config.Outputs());
        for (std::size_t layer = 0; layer < sizes.size(); ++layer)
        {
            // In training, a hidden layer is three modules: linear, ReLU, dropout.
            m_classifier.emplace_back(stored.tensors,
                                      "classifier." + std::to_string(3 * layer),
                                      inputs,
                                      sizes[layer]);
            inputs = sizes[layer];
        }
        m_classifier.back().Shift(m_calibration.classOffsets);
        constexpr std::size_t OTHERS = 8; // input, gates, recurrence, healthy, whitening
        if (stored.tensors.size() != OTHERS + 2 * m_classifier.size())
        {
            throw std::invalid_argument("expected the tensors of the model's sizes alone");
        }
    }

    void SetPeerCount(std::size_t peers) override
    {
        m_rows.resize(peers * m_width);
        m_states.resize(peers * m_hidden);
        m_earlier.resize(peers * m_hidden);
    }

    void Forget(uint32_t peer) override
    {
        std::fill_n(m_states.data() + peer * m_hidden, m_hidden, 0.0F);
    }

    void Take(const std::vector<uint32_t>& peers, const float* rows) override
    {
        for (const uint32_t peer : peers)
        {
            float* row = m_rows.data() + peer * m_width;
            float* state = m_states.data() + peer * m_hidden;
            m_normaliser.Apply(rows, row, 1);
            std::copy_n(state, m_hidden, m_earlier.data() + peer * m_hidden);
            Advance(row, state, state);
            rows += m_width;
        }
    }

    void Score(const std::vector<uint32_t>& peers, Wanted wanted, Scores* scores) override
    {
        for (const uint32_t peer : peers)
        {
            Classify(m_states.data() + peer * m_hidden, *scores);
            scores->anomaly =
                wanted == Wanted::ALL ? AnomalyOf(m_rows.data() + peer * m_width) : 0.0F;
            ++scores;
        }
    }

    bool CanPeek() const override
    {
        return true;
    }

    void Peek(const std::vector<uint32_t>& peers, const float* rows, Scores* scores) override
    {
        Values row(m_width);
        Values state(m_hidden);
        for (const uint32_t peer : peers)
        {
            m_normaliser.Apply(rows, row.data(), 1);
            Advance(row.data(), m_earlier.data() + peer * m_hidden, state.data());
            Classify(state.data(), *scores);
            scores->anomaly = 0;
            rows += m_width;
            ++scores;
        }
    }

  private:
    /** Computes the state that follows from a normalised row. */
    void Advance(const float* row, const float* before, float* after)
    {
        m_input.Run(row, m_seen);
        Rectify(m_seen);
        m_gru.Advance(m_seen.data(), before, after);
    }

    void Classify(const float* state, Scores& scores)
    {
        const float* values = state;
        for (std::size_t layer = 0; layer < m_classifier.size(); ++layer)
        {
            Values& outputs = m_layers[layer % m_layers.size()];
            m_classifier[layer].Run(values, outputs);
            if (layer + 1 < m_classifier.size())
            {
                Rectify(outputs);
            }
            values = outputs.data();
        }
        scores.cause =
            m_config.hasCauses ? LikeliestCause(values + CLASS_COUNT) : FailureCause::NONE;
        const float most = *std::max_element(values, values + CLASS_COUNT);
        float sum = 0;
        for (std::size_t i = 0; i < CLASS_COUNT; ++i)
        {
            scores.probability[i] = codec::QuickExp(values[i] - most);
            sum += scores.probability[i];
        }
        for (float& probability : scores.probability)
        {
            probability /= sum;
        }
    }

    /** @return the squared distance from healthy rows in standard deviations, by feature */
    float AnomalyOf(const float* row)
    {
        m_distance.resize(m_width);
        std::transform(row, row + m_width, m_healthy.begin(), m_distance.begin(), std::minus<>());
        m_whitened.assign(m_width, 0);
        m_whitening.AddProduct(m_distance.data(), m_whitened.data());
        const float squares =
            std::inner_product(m_whitened.begin(), m_whitened.end(), m_whitened.begin(), 0.0F);
        return squares / static_cast<float>(m_width);
    }

    Normaliser m_normaliser;
    std::size_t m_width;  //!< features of a row
    std::size_t m_hidden; //!< size of a state
    Dense m_input;
    Gru m_gru;
    std::vector<Dense> m_classifier;
    Values m_healthy;   //!< mean of healthy rows, normalised
    Matrix m_whitening; //!< brings their covariance to 1

    Values m_rows;    //!< the last row of each peer, normalised
    Values m_states;  //!< after it
    Values m_earlier; //!< before it

    // Of one row.
    Values m_seen;
    std::array<Values, 2> m_layers;
    Values m_distance;
    Values m_whitened;
};

} // namespace

std::unique_ptr<PeerScorer>
MakeStreamingScorer(const StoredModel& stored)
{
    return std::make_unique<StreamingScorer>(stored);
}

} // namespace ns3::neural
