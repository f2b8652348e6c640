// The network against the textbook: the same model file, computed in plain loops and in double.

#include "model/detector/neural/model-file.h"
#include "model/detector/neural/neural-backend.h"
#include "model/detector/neural/scorer-factory.h"
#include "synthetic-runs.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <gtest/gtest.h>
#include <map>
#include <numeric>

using namespace ns3::neural;
using namespace ns3::neural::test;

namespace
{

using Vector = std::vector<double>;

double
Sigmoid(double x)
{
    return 1.0 / (1.0 + std::exp(-x));
}

class Reference
{
  public:
    explicit Reference(const StoredModel& model)
        : m_model(model)
    {
        for (const StoredTensor& tensor : model.tensors)
        {
            m_tensors[tensor.name] = &tensor;
        }
    }

    Scores Score(const float* window) const
    {
        const std::size_t rows = m_model.config.window;
        std::vector<float> normalised(rows * CORE_FEATURES);
        m_model.normaliser.Apply(window, normalised.data(), rows);
        std::vector<Vector> inputs;
        for (std::size_t row = 0; row < rows; ++row)
        {
            const auto first =
                normalised.begin() + static_cast<std::ptrdiff_t>(row * CORE_FEATURES);
            inputs.emplace_back(first, first + static_cast<std::ptrdiff_t>(CORE_FEATURES));
        }
        const Vector latent = Linear("to_latent", Lstm("encoder", inputs).back());

        Scores scores;
        scores.probability = Classify(latent);
        double squares = 0;
        const auto decoded = Lstm("decoder", std::vector<Vector>(rows, latent));
        for (std::size_t row = 0; row < rows; ++row)
        {
            const Vector features = Linear("to_features", decoded[row]);
            for (std::size_t i = 0; i < CORE_FEATURES; ++i)
            {
                squares += std::pow(features[i] - inputs[row][i], 2);
            }
        }
        scores.anomaly = static_cast<float>(squares / static_cast<double>(rows * CORE_FEATURES));
        return scores;
    }

    /** @return the classes after the last of these rows */
    std::array<float, CLASS_COUNT> ScoreStream(const std::vector<const float*>& rows) const
    {
        Vector state(m_model.config.hidden, 0.0);
        for (const float* row : rows)
        {
            std::vector<float> normalised(CORE_FEATURES);
            m_model.normaliser.Apply(row, normalised.data(), 1);
            Vector seen = Linear("input", {normalised.begin(), normalised.end()});
            for (double& value : seen)
            {
                value = std::max(value, 0.0);
            }
            state = Gru(Linear("gates", seen), Linear("recurrence", state), state);
        }
        return Classify(state);
    }

  private:
    /** Cho et al. 2014, with the reset gate after the matrix product. */
    static Vector Gru(const Vector& input, const Vector& recurrent, const Vector& state)
    {
        const std::size_t hidden = state.size();
        Vector next(hidden);
        for (std::size_t k = 0; k < hidden; ++k)
        {
            const double reset = Sigmoid(input[k] + recurrent[k]);
            const double update = Sigmoid(input[hidden + k] + recurrent[hidden + k]);
            const double candidate =
                std::tanh(input[2 * hidden + k] + reset * recurrent[2 * hidden + k]);
            next[k] = (1 - update) * candidate + update * state[k];
        }
        return next;
    }

    Vector Multiply(const std::string& name, const Vector& x) const
    {
        const StoredTensor& weight = *m_tensors.at(name);
        Vector y(static_cast<std::size_t>(weight.shape[0]), 0.0);
        for (std::size_t row = 0; row < y.size(); ++row)
        {
            for (std::size_t column = 0; column < x.size(); ++column)
            {
                y[row] += static_cast<double>(weight.values[row * x.size() + column]) * x[column];
            }
        }
        return y;
    }

    void Add(Vector& y, const std::string& name) const
    {
        const auto& values = m_tensors.at(name)->values;
        std::transform(y.begin(), y.end(), values.begin(), y.begin(), std::plus<>());
    }

    Vector Linear(const std::string& name, const Vector& x) const
    {
        Vector y = Multiply(name + ".weight", x);
        Add(y, name + ".bias");
        return y;
    }

    /** Hochreiter & Schmidhuber 1997 with the forget gate of Gers et al. 2000. */
    std::vector<Vector> Lstm(const std::string& name, std::vector<Vector> inputs) const
    {
        const std::size_t hidden = m_model.config.hidden;
        for (std::size_t layer = 0; layer < m_model.config.layers; ++layer)
        {
            const auto part = [&](const std::string& kind) {
                return name + "." + kind + "_l" + std::to_string(layer);
            };
            Vector h(hidden, 0.0);
            Vector c(hidden, 0.0);
            for (Vector& input : inputs)
            {
                Vector gates = Multiply(part("weight_ih"), input);
                const Vector recurrent = Multiply(part("weight_hh"), h);
                std::transform(gates.begin(),
                               gates.end(),
                               recurrent.begin(),
                               gates.begin(),
                               std::plus<>());
                Add(gates, part("bias_ih"));
                Add(gates, part("bias_hh"));
                for (std::size_t k = 0; k < hidden; ++k)
                {
                    const double in = Sigmoid(gates[k]);
                    const double forget = Sigmoid(gates[hidden + k]);
                    const double cell = std::tanh(gates[2 * hidden + k]);
                    const double out = Sigmoid(gates[3 * hidden + k]);
                    c[k] = forget * c[k] + in * cell;
                    h[k] = out * std::tanh(c[k]);
                }
                input = h;
            }
        }
        return inputs;
    }

    std::array<float, CLASS_COUNT> Classify(const Vector& latent) const
    {
        Vector x = latent;
        const std::size_t layers = m_model.config.classifier.size();
        for (std::size_t layer = 0; layer <= layers; ++layer)
        {
            // A hidden layer is three modules: linear, ReLU, dropout.
            x = Linear("classifier." + std::to_string(3 * layer), x);
            for (std::size_t i = 0; i < x.size(); ++i)
            {
                x[i] = layer < layers ? std::max(x[i], 0.0)
                                      : std::exp(x[i] + m_model.calibration.classOffsets.at(i));
            }
        }
        const double sum = std::accumulate(x.begin(), x.end(), 0.0);
        std::array<float, CLASS_COUNT> probability{};
        std::transform(x.begin(), x.end(), probability.begin(), [sum](double value) {
            return static_cast<float>(value / sum);
        });
        return probability;
    }

    const StoredModel& m_model;
    std::map<std::string, const StoredTensor*> m_tensors;
};

} // namespace

TEST(NeuralReference, TheNetworkGivesTheScoresOfPlainLoops)
{
    const TestFolder folder;
    WriteSeparableRuns(folder.Path("runs"), 2, 30);
    for (const std::size_t layers : {1U, 3U})
    {
        ModelConfig config = SmallModel();
        config.layers = layers;
        config.classifier = {12, 9};
        TrainingConfig training = ShortTraining();
        training.epochs = 3;
        std::string bytes;
        TrainOn(folder.Path("runs"), config, training, bytes);
        WriteFile(folder.Path("model"), bytes);

        const StoredModel stored = ReadModelFile(folder.Path("model"));
        const Reference reference(stored);
        const auto model = LoadScorer(folder.Path("model"), "cpu");
        const WindowDataset dataset = ReadRuns(folder.Path("runs"), config.window);
        for (std::size_t i = 0; i < dataset.Windows().size(); i += 7)
        {
            const float* window = dataset.Features(dataset.Windows()[i]);
            const Scores expected = reference.Score(window);
            const Scores scores = ScoreEach(*model, window, 1).front();
            EXPECT_NEAR(scores.anomaly, expected.anomaly, 1e-5 * (1 + expected.anomaly));
            for (std::size_t c = 0; c < CLASS_COUNT; ++c)
            {
                EXPECT_NEAR(scores.probability[c], expected.probability[c], 1e-5) << layers;
            }
        }
    }
}

TEST(NeuralReference, AStreamingModelGivesTheScoresOfPlainLoopsAtEveryTick)
{
    const TestFolder folder;
    WriteSeparableRuns(folder.Path("runs"), 2, 30);
    std::string bytes;
    TrainingConfig training = ShortTraining();
    training.epochs = 3;
    TrainOn(folder.Path("runs"), SmallStreamingModel(), training, bytes);
    WriteFile(folder.Path("model"), bytes);

    const StoredModel stored = ReadModelFile(folder.Path("model"));
    const Reference reference(stored);
    const auto scorer = LoadScorer(folder.Path("model"), "cpu");
    scorer->SetPeerCount(1);
    const WindowDataset dataset = ReadRuns(folder.Path("runs"), 1);
    std::vector<const float*> rows;
    for (std::size_t row = 0; row < 60; ++row)
    {
        rows.push_back(dataset.Row(0, row));
        scorer->Take({0}, rows.back());
        Scores scores;
        scorer->Score({0}, PeerScorer::Wanted::CLASSES, &scores);
        const auto expected = reference.ScoreStream(rows);
        for (std::size_t c = 0; c < CLASS_COUNT; ++c)
        {
            EXPECT_NEAR(scores.probability[c], expected[c], 1e-5) << row;
        }
    }
}
