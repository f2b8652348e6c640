#include "model/detector/neural/window-scorer.h"

#include <gtest/gtest.h>

using namespace ns3::neural;

namespace
{

constexpr std::size_t LENGTH = 3;

/** Says of a window the first features of its rows as a number, the oldest first: 1, 2, 3 is 123.
 */
class SpellingModel : public WindowScorer
{
  public:
    SpellingModel()
        : WindowScorer({.features = {}, .window = LENGTH})
    {
    }

    void Forward(const std::vector<uint32_t>& peers,
                 const float* windows,
                 Wanted wanted,
                 Scores* scores) override
    {
        for (std::size_t i = 0; i < peers.size(); ++i)
        {
            scores[i] = {.anomaly = wanted == Wanted::ALL ? 1.0F : 0.0F};
            for (std::size_t row = 0; row < LENGTH; ++row, windows += CORE_FEATURES)
            {
                scores[i].probability[0] = 10 * scores[i].probability[0] + windows[0];
            }
        }
    }
};

/** Two peers under watch. */
class NeuralWindowScorer : public ::testing::Test
{
  protected:
    NeuralWindowScorer()
    {
        m_scorer.SetPeerCount(2);
    }

    static std::vector<float> Rows(const std::vector<float>& first)
    {
        std::vector<float> rows(first.size() * CORE_FEATURES);
        for (std::size_t i = 0; i < first.size(); ++i)
        {
            rows[i * CORE_FEATURES] = first[i];
        }
        return rows;
    }

    /** @return what the model read of the peer's window */
    float Read(uint32_t peer)
    {
        Scores scores;
        m_scorer.Score({peer}, PeerScorer::Wanted::CLASSES, &scores);
        return scores.probability[0];
    }

    SpellingModel m_scorer;
};

} // namespace

TEST_F(NeuralWindowScorer, ShowsTheModelTheLastRowsOfEachPeer)
{
    for (const float row : {1, 2, 3, 4, 5})
    {
        m_scorer.Take({1, 0}, Rows({row, row + 4}).data());
    }
    EXPECT_EQ(Read(1), 345);
    EXPECT_EQ(Read(0), 789);
    std::vector<Scores> both(2);
    m_scorer.Score({0, 1}, PeerScorer::Wanted::ALL, both.data());
    EXPECT_EQ(both[0].probability[0], 789);
    EXPECT_EQ(both[1].probability[0], 345);
    EXPECT_EQ(both[1].anomaly, 1);
}

TEST_F(NeuralWindowScorer, PeeksWithAnotherLastRowAndForgetsIt)
{
    for (const float row : {1, 2, 3, 4})
    {
        m_scorer.Take({0}, Rows({row}).data());
    }
    Scores scores;
    m_scorer.Peek({0}, Rows({9}).data(), &scores);
    EXPECT_EQ(scores.probability[0], 239);
    EXPECT_EQ(scores.anomaly, 0) << "nobody asked for it";
    EXPECT_EQ(Read(0), 234);
}
