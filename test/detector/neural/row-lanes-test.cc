#include "model/detector/learning/row-lanes.h"
#include "synthetic-runs.h"

#include <algorithm>
#include <gtest/gtest.h>
#include <map>
#include <numeric>

using namespace ns3::neural;
using namespace ns3::neural::test;

namespace
{

constexpr std::size_t WINDOW = 4;

/** The first feature names the pair, the second counts its rows. */
std::vector<SyntheticRow>
Pair(uint32_t observer, uint32_t target, double start, std::size_t rows)
{
    return MakePair(observer, target, start, rows, [&](SyntheticRow& row, std::size_t i) {
        row.features[0] = static_cast<float>(10 * observer + target);
        row.features[1] = static_cast<float>(i);
    });
}

/** Two runs; in the first a pair of 12 rows, one of 5, and one of 6 and 4 with a gap between. */
class NeuralRowLanes : public ::testing::Test
{
  protected:
    NeuralRowLanes()
        : m_dataset(Dataset(m_folder))
    {
    }

    static WindowDataset Dataset(const TestFolder& folder)
    {
        auto rows = Pair(1, 2, 0, 12);
        for (const auto& more : {Pair(1, 3, 0, 5), Pair(2, 1, 0, 6), Pair(2, 1, 9, 4)})
        {
            rows.insert(rows.end(), more.begin(), more.end());
        }
        WriteRun(folder.Path("runs/a"), rows);
        WriteRun(folder.Path("runs/b"), Pair(3, 1, 0, 7));
        return ReadRuns(folder.Path("runs"), WINDOW);
    }

    const TestFolder m_folder;
    const WindowDataset m_dataset;
};

} // namespace

TEST_F(NeuralRowLanes, TakeThePairsOfTheirRunsInTheOrderOfTime)
{
    RowLanes lanes(m_dataset, {0}, 2);
    EXPECT_EQ(lanes.RowCount(), 27U);
    std::vector<LaneRow> tick(2);
    std::vector<std::vector<float>> seen(2);
    while (lanes.Next(tick.data()))
    {
        for (std::size_t lane = 0; lane < 2; ++lane)
        {
            if (tick[lane].features)
            {
                const float pair = tick[lane].features[0];
                EXPECT_EQ(tick[lane].fresh, seen[lane].empty() || seen[lane].back() != pair);
                seen[lane].push_back(pair);
            }
        }
    }
    // The longest pairs begin; the short one follows where a lane is free first.
    const std::vector<float> first(12, 12.0F);
    std::vector<float> second(10, 21.0F);
    second.insert(second.end(), 5, 13.0F);
    EXPECT_EQ(seen[0], first);
    EXPECT_EQ(seen[1], second);
}

TEST_F(NeuralRowLanes, BringEveryWindowWithTheRowThatItEndsWith)
{
    RowLanes lanes(m_dataset, {0, 1}, 3);
    std::vector<LaneRow> tick(3);
    std::map<const LabelledWindow*, int> seen;
    while (lanes.Next(tick.data()))
    {
        for (const LaneRow& row : tick)
        {
            if (row.window)
            {
                ++seen[row.window];
                const float* last = m_dataset.Features(*row.window) + (WINDOW - 1) * CORE_FEATURES;
                EXPECT_EQ(row.features, last);
            }
        }
    }
    EXPECT_EQ(seen.size(), m_dataset.Windows().size());
    EXPECT_TRUE(
        std::all_of(seen.begin(), seen.end(), [](const auto& each) { return each.second == 1; }));
}

TEST_F(NeuralRowLanes, WithASeedGoOnForeverAndTakeEveryPairEquallyOften)
{
    constexpr std::size_t ROUNDS = 20;
    RowLanes lanes(m_dataset, {0, 1}, 1, 7);
    std::map<float, std::size_t> rows;
    std::vector<float> order;
    LaneRow row;
    for (std::size_t i = 0; i < ROUNDS * lanes.RowCount(); ++i)
    {
        ASSERT_TRUE(lanes.Next(&row));
        ++rows[row.features[0]];
        if (row.fresh)
        {
            order.push_back(row.features[0]);
        }
    }
    EXPECT_EQ(rows[12], ROUNDS * 12);
    EXPECT_EQ(rows[13], ROUNDS * 5);
    EXPECT_EQ(rows[21], ROUNDS * 10);
    EXPECT_EQ(rows[31], ROUNDS * 7);
    EXPECT_FALSE(std::equal(order.begin(), order.begin() + 4, order.begin() + 4)) << "shuffled";
}

TEST_F(NeuralRowLanes, GroupsTakeTurnsAndEachGoesOnWhereItStopped)
{
    RowLanes lanes(m_dataset, {0, 1}, 1, 7);
    ASSERT_EQ(lanes.GroupCount(), 2U);
    std::map<std::size_t, LaneRow> lastRows;
    for (std::size_t i = 0; i < 200; ++i)
    {
        const std::size_t group = lanes.ChangeGroup();
        LaneRow row;
        ASSERT_TRUE(lanes.Next(&row));
        if (!row.fresh)
        {
            EXPECT_EQ(row.features, lastRows.at(group).features + CORE_FEATURES);
        }
        lastRows[group] = row;
    }
    EXPECT_EQ(lastRows.size(), 2U);
}
