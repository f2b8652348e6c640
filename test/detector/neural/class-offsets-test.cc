#include "model/detector/learning/naming-offsets.h"
#include "model/detector/neural/class-offsets.h"

#include <cmath>
#include <gtest/gtest.h>

using namespace ns3::neural;

namespace
{

/** Rows that say A or B, right in nine of ten cases, as a network says that met both equally. */
std::vector<JudgedRow>
Rows(int ofA, int ofB, float weight)
{
    std::vector<JudgedRow> rows;
    for (int i = 0; i < ofA + ofB; ++i)
    {
        const bool isA = i < ofA;
        const bool says = isA == (i % 10 != 0);
        JudgedRow row;
        row.probability = {says ? 0.9F : 0.1F, says ? 0.1F : 0.9F};
        row.truth = {isA ? 1.0F : 0.0F, isA ? 0.0F : 1.0F};
        row.weight = weight;
        rows.push_back(row);
    }
    return rows;
}

} // namespace

TEST(NeuralClassOffsets, FollowFromHowFrequentTheClassesAre)
{
    const ClassOffsets offsets = FitClassOffsets(Rows(90000, 10000, 1));
    EXPECT_EQ(offsets[0], 0);
    EXPECT_NEAR(offsets[1], -std::log(9.0), 0.02);
}

TEST(NeuralClassOffsets, CountARowForAllThatItStandsFor)
{
    std::vector<JudgedRow> rows = Rows(10000, 0, 9);
    const auto others = Rows(0, 10000, 1);
    rows.insert(rows.end(), others.begin(), others.end());
    EXPECT_NEAR(FitClassOffsets(rows)[1], -std::log(9.0), 0.02);
}

TEST(NeuralClassShares, AreFoundWithoutLabelsWhereOnlyTheyDiffer)
{
    // The network met both classes equally often; here one row in ten is of B.
    ClassShares learnt;
    learnt.fill(1e-9);
    learnt[0] = learnt[1] = 0.5;
    const ClassShares shares = EstimateShares(Rows(90000, 10000, 1), learnt);
    EXPECT_NEAR(shares[0], 0.9, 0.01);
    EXPECT_NEAR(shares[1], 0.1, 0.01);
}

TEST(NeuralNamingOffsets, NameARareClassMoreOftenThanItIsTheMostProbable)
{
    // One row in twenty is of B. Of those that look like it, two in five are.
    std::vector<JudgedRow> rows;
    for (int i = 0; i < 1000; ++i)
    {
        const bool looksLikeB = i % 10 == 0;
        const bool isB = looksLikeB && i % 50 < 20;
        JudgedRow row;
        row.probability = {looksLikeB ? 0.95F : 0.999F, looksLikeB ? 0.05F : 0.001F};
        row.truth = {isB ? 0.0F : 1.0F, isB ? 1.0F : 0.0F};
        rows.push_back(row);
    }
    const ClassOffsets offsets = FitNamingOffsets(rows, {});
    EXPECT_EQ(NameClass({0.95F, 0.05F}, {}), FailureClass::HEALTHY);
    EXPECT_EQ(NameClass({0.95F, 0.05F}, offsets), FailureClass::PRE_FAILURE);
    EXPECT_EQ(NameClass({0.999F, 0.001F}, offsets), FailureClass::HEALTHY);
}

TEST(NeuralClassOffsets, StayFiniteForAClassThatIsMissing)
{
    const ClassOffsets offsets = FitClassOffsets(Rows(10000, 0, 1));
    EXPECT_LT(offsets[1], -2);
    for (const float offset : offsets)
    {
        EXPECT_TRUE(std::isfinite(offset));
    }
}
