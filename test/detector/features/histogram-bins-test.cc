// SPDX-License-Identifier: MIT
#include "model/detector/features/histogram-bins.h"

#include <gtest/gtest.h>
#include <vector>

namespace ns3::neural
{
namespace
{

std::vector<int>
FirstEightOf(const HistogramBins<int>& bins)
{
    return {bins[0], bins[1], bins[2], bins[3], bins[4], bins[5], bins[6], bins[7]};
}

TEST(HistogramBins, AreEmptyBeforeTheirUse)
{
    const HistogramBins<int> bins;
    EXPECT_EQ(bins.First(), bins.End());
    EXPECT_EQ(FirstEightOf(bins), std::vector<int>(8, 0));
}

TEST(HistogramBins, KeepTheirCountsWhileTheyGrowBothWays)
{
    HistogramBins<int> bins;
    bins.Use(4) += 40;
    bins.Use(6) += 60;
    bins.Use(1) += 10;
    bins.Use(4) += 1;
    EXPECT_EQ(FirstEightOf(bins), (std::vector<int>{0, 10, 0, 0, 41, 0, 60, 0}));

    bins.ChangeEach([](int& count) { count /= 10; });
    EXPECT_EQ(FirstEightOf(bins), (std::vector<int>{0, 1, 0, 0, 4, 0, 6, 0}));
}

TEST(HistogramBins, HoldOnlyTheUsedRange)
{
    HistogramBins<int> bins;
    bins.Use(200) += 1;
    bins.Use(198) += 1;
    EXPECT_EQ(bins.First(), 198U);
    EXPECT_EQ(bins.End(), 201U);
}

} // namespace
} // namespace ns3::neural
