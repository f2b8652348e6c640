// SPDX-License-Identifier: MIT
#include "batch-scorer.h"

#include "neural-backend.h"

#include <algorithm>
#include <cmath>
#include <sstream>
#include <stdexcept>

namespace ns3::neural
{

namespace
{

ModelConfig
ConfigOfOwnModel(const std::vector<std::string>& features, std::size_t window)
{
    if (features.empty())
    {
        throw std::invalid_argument("the model names no features: expected one or more");
    }
    for (const std::string& name : features)
    {
        if (!ProfileOf({name}))
        {
            throw std::invalid_argument("unknown feature '" + name +
                                        "': expected columns of observations.csv, such as " +
                                        FeatureNames().front());
        }
    }
    ModelConfig config;
    config.features = features;
    config.profile = ProfileOf(features).value_or(Profile::VITALS);
    config.window = window;
    config.Validate();
    return config;
}

void
RequireProbabilities(const Scores& scores)
{
    constexpr float ROUNDING = 0.01F; // of half precision, too
    float sum = 0;
    for (const float probability : scores.probability)
    {
        sum += probability >= 0 ? probability : NAN;
    }
    if (std::abs(sum - 1) <= ROUNDING && std::isfinite(scores.anomaly))
    {
        return;
    }
    std::ostringstream text;
    text << "the model gave a peer the scores";
    for (const float probability : scores.probability)
    {
        text << ' ' << probability;
    }
    text << (std::isfinite(scores.anomaly) ? "" : " and no finite anomaly")
         << ": expected probabilities that sum to 1, as a softmax makes them of logits";
    throw std::runtime_error(text.str());
}

} // namespace

/** Hands the windows that WindowScorer keeps to ScoreBatch(), and checks the answer. */
class BatchScorer::Adapter : public Model
{
  public:
    Adapter(BatchScorer* scorer, ModelConfig config)
        : m_scorer(scorer),
          m_config(std::move(config))
    {
    }

    std::size_t WindowLength() const override
    {
        return m_config.window;
    }

    const ModelConfig& Config() const override
    {
        return m_config;
    }

    const Calibration& GetCalibration() const override
    {
        return m_calibration;
    }

    void Forward(const float* windows, std::size_t count, Scores* scores) override
    {
        const std::vector<Scores> answer =
            m_scorer->ScoreBatch({count, m_config.window, m_config.features.size(), windows});
        if (answer.size() != count)
        {
            throw std::runtime_error("the model scored " + std::to_string(answer.size()) +
                                     " peers: expected all " + std::to_string(count));
        }
        std::for_each(answer.begin(), answer.end(), RequireProbabilities);
        std::copy(answer.begin(), answer.end(), scores);
    }

  private:
    BatchScorer* m_scorer; //!< which owns this
    ModelConfig m_config;
    Calibration m_calibration; //!< nothing was measured
};

BatchScorer::BatchScorer(const std::vector<std::string>& features, std::size_t window)
    : WindowScorer(std::make_unique<Adapter>(this, ConfigOfOwnModel(features, window)))
{
}

bool
BatchScorer::CanPeek() const
{
    return false;
}

} // namespace ns3::neural
