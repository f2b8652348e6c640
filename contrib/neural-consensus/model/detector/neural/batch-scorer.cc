// SPDX-License-Identifier: MIT
#include "batch-scorer.h"

#include "model/codec/format.h"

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

BatchScorer::BatchScorer(const std::vector<std::string>& features, std::size_t window, Sight sight)
    : WindowScorer(ConfigOfOwnModel(features, window)),
      m_ticks(window)
{
    m_config.isCentral = sight == Sight::CLUSTER;
}

void
BatchScorer::Introduce(uint32_t peer, PeerPair pair)
{
    m_pairs.resize(std::max<std::size_t>(m_pairs.size(), peer + 1));
    m_pairs[peer] = pair;
}

void
BatchScorer::Forward(const std::vector<uint32_t>& peers,
                     const float* windows,
                     Wanted /* wanted */,
                     Scores* scores)
{
    std::vector<PeerPair> pairs;
    for (std::size_t i = 0; m_config.isCentral && i < peers.size(); ++i)
    {
        pairs.push_back(m_pairs.at(peers[i]));
    }
    const std::vector<Scores> answer =
        ScoreBatch({peers.size(), m_ticks, m_config.features.size(), windows, pairs});
    if (answer.size() != peers.size())
    {
        throw std::runtime_error(
            Format("the model scored {} peers: expected all {}", answer.size(), peers.size()));
    }
    std::ranges::for_each(answer, RequireProbabilities);
    std::ranges::copy(answer, scores);
}

} // namespace ns3::neural
