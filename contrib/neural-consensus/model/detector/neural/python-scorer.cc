// SPDX-License-Identifier: MIT
#include "python-scorer.h"

#include "batch-scorer.h"
#include "child-process.h"
#include "shipped-file.h"

#include <cstdlib>
#include <cstring>
#include <sstream>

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

class PythonScorer : public BatchScorer
{
  public:
    PythonScorer(std::string path,
                 std::unique_ptr<ChildProcess> child,
                 ChildProcess::Seconds limit,
                 const std::vector<std::string>& features,
                 std::size_t window,
                 const Holds& holds)
        : BatchScorer(features, window),
          m_path(std::move(path)),
          m_child(std::move(child)),
          m_limit(limit)
    {
        m_calibration.holds = holds;
    }

    const Calibration& GetCalibration() const override
    {
        return m_calibration;
    }

    void Score(const std::vector<uint32_t>& peers, Wanted wanted, Scores* scores) override
    {
        Naming(m_path, [&] { BatchScorer::Score(peers, wanted, scores); });
    }

    std::vector<Scores> ScoreBatch(const FeatureBatch& batch) override
    {
        const std::size_t size = batch.peers * batch.ticks * batch.features * sizeof(float);
        m_child->Send({reinterpret_cast<const char*>(batch.values), size}, m_limit);
        const std::string answer = AnswerOf(*m_child, m_limit);
        constexpr std::size_t ROW = sizeof(Scores::probability);
        std::vector<Scores> scores(answer.size() / ROW);
        for (std::size_t i = 0; i < scores.size(); ++i)
        {
            std::memcpy(scores[i].probability.data(), &answer[i * ROW], ROW);
        }
        return scores;
    }

  private:
    std::string m_path;
    std::unique_ptr<ChildProcess> m_child;
    ChildProcess::Seconds m_limit; //!< for a batch
    Calibration m_calibration;
};

} // namespace

std::unique_ptr<PeerScorer>
StartPythonScorer(const std::string& path)
{
    setenv("PYTHONHASHSEED", "0", 0); // or the order of sets would differ from run to run
    return Naming(path, [&] {
        auto child = std::make_unique<ChildProcess>(
            std::vector<std::string>{"python3", "-Bu", ShippedFile("model_host.py"), path});
        std::istringstream description(AnswerOf(*child, TIME_TO_LOAD));
        double limit = 0;
        std::size_t window = 0;
        description >> limit >> window;
        std::vector<std::string> features;
        Holds holds{};
        for (std::string word; description >> word;)
        {
            const std::size_t equals = word.find('=');
            equals == std::string::npos
                ? features.push_back(word)
                : SetHold(holds, word.substr(0, equals), word.substr(equals + 1));
        }
        return std::make_unique<PythonScorer>(path,
                                              std::move(child),
                                              ChildProcess::Seconds(limit),
                                              features,
                                              window,
                                              holds);
    });
}

} // namespace ns3::neural
