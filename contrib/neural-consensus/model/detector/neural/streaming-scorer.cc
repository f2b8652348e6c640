// SPDX-License-Identifier: MIT
#include "streaming-scorer.h"

#include "model/codec/quick-exp.h"
#include "model/codec/wide-vectors.h"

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

using Values = std::vector<float>;

/** Sums that the processor keeps in its registers while it goes through the inputs. */
constexpr std::size_t BLOCK = 32;

/** A matrix, laid out so that its product with a vector becomes vector instructions. */
class Matrix
{
  public:
    /** @param given [outputs, inputs] */
    Matrix(const Values& given, std::size_t outputs, std::size_t inputs)
        : m_inputs(inputs),
          m_outputs(outputs),
          m_weights((m_outputs + BLOCK - 1) / BLOCK * BLOCK * inputs)
    {
        for (std::size_t out = 0; out < m_outputs; ++out)
        {
            for (std::size_t in = 0; in < inputs; ++in)
            {
                m_weights[(out / BLOCK * inputs + in) * BLOCK + out % BLOCK] =
                    given[out * inputs + in];
            }
        }
    }

    /** Adds the product with the inputs to the outputs. */
    NC_WIDE_VECTORS void AddProduct(const float* inputs, float* outputs) const
    {
        const float* weights = m_weights.data();
        for (std::size_t first = 0; first < m_outputs; first += BLOCK)
        {
            const std::size_t count = std::min(BLOCK, m_outputs - first);
            std::array<float, BLOCK> sums{};
            std::copy_n(outputs + first, count, sums.begin());
            for (std::size_t in = 0; in < m_inputs; ++in, weights += BLOCK)
            {
                for (std::size_t i = 0; i < BLOCK; ++i)
                {
                    sums[i] += inputs[in] * weights[i];
                }
            }
            std::copy_n(sums.begin(), count, outputs + first);
        }
    }

  private:
    std::size_t m_inputs;
    std::size_t m_outputs;
    Values m_weights; //!< by block of outputs, then input, then output
};

/** @return the values of a tensor of this shape */
const Values&
Find(const StoredModel& model, const std::string& name, const std::vector<std::size_t>& shape)
{
    const auto found = std::find_if(model.tensors.begin(),
                                    model.tensors.end(),
                                    [&](const auto& tensor) { return tensor.name == name; });
    if (found == model.tensors.end() ||
        found->shape != std::vector<int64_t>(shape.begin(), shape.end()))
    {
        throw std::invalid_argument("tensor " + name + ": expected a tensor of the model's sizes");
    }
    return found->values;
}

/** A linear layer. */
class Dense
{
  public:
    /** Takes `name`.weight, [outputs, inputs], and `name`.bias. */
    Dense(const StoredModel& model,
          const std::string& name,
          std::size_t inputs,
          std::size_t outputs)
        : m_bias(Find(model, name + ".bias", {outputs})),
          m_weights(Find(model, name + ".weight", {outputs, inputs}), outputs, inputs)
    {
    }

    void Run(const float* inputs, Values& outputs) const
    {
        outputs = m_bias;
        m_weights.AddProduct(inputs, outputs.data());
    }

    void Shift(const ClassOffsets& offsets)
    {
        std::transform(offsets.begin(),
                       offsets.end(),
                       m_bias.begin(),
                       m_bias.begin(),
                       std::plus<>());
    }

  private:
    Values m_bias;
    Matrix m_weights;
};

void
Rectify(Values& values)
{
    for (float& value : values)
    {
        value = std::max(value, 0.0F);
    }
}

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
          m_input(stored, "input", m_width, m_hidden),
          m_gates(stored, "gates", m_hidden, 3 * m_hidden),
          m_recurrence(stored, "recurrence", m_hidden, 3 * m_hidden),
          m_healthy(Find(stored, "healthy", {m_width})),
          m_whitening(LowerTriangle(Find(stored, "whitening", {m_width, m_width}), m_width))
    {
        std::size_t inputs = m_hidden;
        std::vector<std::size_t> sizes = m_config.classifier;
        sizes.push_back(m_config.Outputs());
        for (std::size_t layer = 0; layer < sizes.size(); ++layer)
        {
            // In training, a hidden layer is three modules: linear, ReLU, dropout.
            m_classifier.emplace_back(stored,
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
            Advance(row, state);
            std::copy(m_after.begin(), m_after.end(), state);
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
        for (const uint32_t peer : peers)
        {
            m_normaliser.Apply(rows, row.data(), 1);
            Advance(row.data(), m_earlier.data() + peer * m_hidden);
            Classify(m_after.data(), *scores);
            scores->anomaly = 0;
            rows += m_width;
            ++scores;
        }
    }

  private:
    /** Leaves in m_after the state that follows from a normalised row (Cho et al. 2014). */
    NC_WIDE_VECTORS void Advance(const float* row, const float* before)
    {
        m_input.Run(row, m_seen);
        Rectify(m_seen);
        m_gates.Run(m_seen.data(), m_fromInput);
        m_recurrence.Run(before, m_fromState);
        m_after.resize(m_hidden);
        for (std::size_t i = 0; i < m_hidden; ++i)
        {
            const std::size_t update = m_hidden + i;
            const std::size_t candidate = 2 * m_hidden + i;
            const float reset = codec::QuickSigmoid(m_fromInput[i] + m_fromState[i]);
            const float kept = codec::QuickSigmoid(m_fromInput[update] + m_fromState[update]);
            const float fresh =
                codec::QuickTanh(m_fromInput[candidate] + reset * m_fromState[candidate]);
            m_after[i] = fresh + kept * (before[i] - fresh);
        }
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
    Dense m_gates;      //!< what a row adds to reset, update and candidate
    Dense m_recurrence; //!< what the state adds to them
    std::vector<Dense> m_classifier;
    Values m_healthy;   //!< mean of healthy rows, normalised
    Matrix m_whitening; //!< brings their covariance to 1

    Values m_rows;    //!< the last row of each peer, normalised
    Values m_states;  //!< after it
    Values m_earlier; //!< before it

    // Of one row.
    Values m_seen;
    Values m_fromInput;
    Values m_fromState;
    Values m_after;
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
