// SPDX-License-Identifier: MIT
#include "python-scorer.h"

#include "batch-scorer.h"
#include "child-process.h"
#include "cluster-network.h"
#include "model-file.h"
#include "resolved-detector.h"
#include "shipped-file.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <cstring>
#include <nlohmann/json.hpp>
#include <span>

namespace ns3::neural
{

namespace
{

/** For the imports and the constructor of a model. */
constexpr ChildProcess::Seconds TIME_TO_LOAD{120};

/** Runs `work`, and names the model in front of any error. */
template <typename Work>
auto
Naming(const std::string& path, const Work& work)
{
    try
    {
        return work();
    }
    catch (const std::exception& error)
    {
        throw std::runtime_error("model " + NameOfShippedFile(path) + ": " + error.what());
    }
}

/** @return the next answer; throws what the model has reported in its place */
std::string
AnswerOf(ChildProcess& child, ChildProcess::Seconds limit)
{
    const std::string message = child.Receive(limit);
    if (!message.starts_with('+'))
    {
        throw std::runtime_error(message.substr(message.empty() ? 0 : 1));
    }
    return message.substr(1);
}

template <typename Range>
std::string_view
BytesOf(const Range& values)
{
    const auto bytes = std::as_bytes(std::span(values));
    return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}

/** A model with a state gets single rows, and gets them from a peer's first tick on. */
class PythonScorer : public BatchScorer
{
  public:
    PythonScorer(std::string path, std::unique_ptr<ChildProcess> child, const nlohmann::json& model)
        : BatchScorer(model.at("features").get<std::vector<std::string>>(),
                      model.at("ticks").get<std::size_t>(),
                      model.at("is_central").get<bool>() ? Sight::CLUSTER : Sight::PAIR),
          m_path(std::move(path)),
          m_child(std::move(child)),
          m_limit(model.at("timeout").get<double>()),
          m_stateSize(model.at("state_size").get<std::size_t>())
    {
        m_config.window = model.at("window").get<std::size_t>();
        if (const auto like = model.at("reports_like").get<std::string>(); !like.empty())
        {
            m_calibration = ReadModelFile(ModelFileIn(like)).calibration;
        }
        if (const auto like = model.at("diagnoses_like").get<std::string>(); !like.empty())
        {
            SetClusterNetwork(ClusterNetworkOf(ReadModelFile(ModelFileIn(like))));
            m_config.profile = GetClusterNetwork() ? Profile::VITALS : m_config.profile;
        }
        for (const nlohmann::json& hold : model.at("holds_s"))
        {
            SetHold(m_calibration.holds,
                    hold.at(0).get<std::string>(),
                    hold.at(1).get<std::string>());
        }
    }

    void SetPeerCount(std::size_t peers) override
    {
        BatchScorer::SetPeerCount(peers);
        m_states.resize(peers, std::vector<float>(m_stateSize));
        m_latest.resize(peers);
    }

    void Forget(uint32_t peer) override
    {
        BatchScorer::Forget(peer);
        std::ranges::fill(m_states[peer], 0);
    }

    void Take(const std::vector<uint32_t>& peers, const float* rows) override
    {
        BatchScorer::Take(peers, rows);
        if (m_stateSize > 0)
        {
            Ask(peers);
        }
    }

    void Score(const std::vector<uint32_t>& peers, Wanted /* wanted */, Scores* scores) override
    {
        if (m_stateSize == 0)
        {
            Ask(peers);
        }
        std::ranges::transform(peers, scores, [this](uint32_t peer) { return m_latest[peer]; });
    }

    std::vector<Scores> ScoreBatch(const FeatureBatch& batch) override
    {
        std::string request(
            BytesOf(std::span(batch.values, batch.peers * batch.ticks * batch.features)));
        for (const uint32_t peer : m_asked)
        {
            request += BytesOf(m_states[peer]);
        }
        m_child->Send(request.append(BytesOf(batch.pairs)), m_limit);
        const std::string answer = AnswerOf(*m_child, m_limit);
        std::vector<float> values(batch.peers * (CLASS_COUNT + CAUSE_COUNT + 1 + m_stateSize));
        std::memcpy(values.data(), answer.data(), std::min(answer.size(), BytesOf(values).size()));
        const float* next = values.data();
        const auto take = [&next](std::size_t count) {
            return std::span(std::exchange(next, next + count), count);
        };
        std::vector<Scores> scores(batch.peers);
        for (std::size_t i = 0; i < scores.size(); ++i)
        {
            std::ranges::copy(take(CLASS_COUNT), scores[i].probability.begin());
            const auto causes = take(CAUSE_COUNT);
            scores[i].cause =
                std::isnan(causes.front()) ? FailureCause::NONE : LikeliestCause(causes.data());
            scores[i].anomaly = take(1).front();
            std::ranges::copy(take(m_stateSize), m_states[m_asked[i]].begin());
        }
        return scores;
    }

  private:
    void Ask(const std::vector<uint32_t>& peers)
    {
        m_asked = peers;
        std::vector<Scores> scores(peers.size());
        Naming(m_path, [&] { BatchScorer::Score(peers, Wanted::ALL, scores.data()); });
        for (std::size_t i = 0; i < peers.size(); ++i)
        {
            m_latest[peers[i]] = scores[i];
        }
    }

    std::string m_path;
    std::unique_ptr<ChildProcess> m_child;
    ChildProcess::Seconds m_limit; //!< for a batch
    std::size_t m_stateSize;
    std::vector<std::vector<float>> m_states; //!< by peer
    std::vector<Scores> m_latest;             //!< likewise
    std::vector<uint32_t> m_asked;            //!< the peers of the present batch
};

} // namespace

std::unique_ptr<PeerScorer>
StartPythonScorer(const std::string& path)
{
    setenv("PYTHONHASHSEED", "0", 0); // or the order of sets would differ from run to run
    return Naming(path, [&] {
        auto child = std::make_unique<ChildProcess>(
            std::vector<std::string>{"python3", "-Bu", ShippedFile("model_host.py"), path});
        const auto model = nlohmann::json::parse(AnswerOf(*child, TIME_TO_LOAD));
        return std::make_unique<PythonScorer>(path, std::move(child), model);
    });
}

} // namespace ns3::neural
