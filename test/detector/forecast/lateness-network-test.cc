// SPDX-License-Identifier: MIT
#include "model/detector/forecast/lateness-network.h"

#include <gtest/gtest.h>
#include <numeric>
#include <stdexcept>

namespace ns3::forecast
{

TEST(LatenessNetwork, WeightsForFewerInputsKeepTheirPlaces)
{
    std::vector<float> flat(3230);
    std::iota(flat.begin(), flat.end(), 0.0F);
    const LatenessNetwork::Weights wide = LatenessNetwork::Widened(flat, 31, 32);
    EXPECT_EQ(wide.mean[30], 30);
    EXPECT_EQ(wide.scale[0], 31);
    EXPECT_EQ(wide.first[1][0], 62 + 31);
    EXPECT_EQ(wide.firstBias[0], 62 + 32 * 31);
    EXPECT_EQ(wide.lastBias.back(), 3229 - 17 * 31);
    EXPECT_EQ(wide.past.back()[30], 3229);
    EXPECT_EQ(wide.second[31][32], 0) << "units that are added have no part";
    EXPECT_EQ(wide.last[0][32], 0);
    for (std::size_t added = 31; added < INPUTS; ++added)
    {
        EXPECT_EQ(wide.scale[added], 1);
        EXPECT_EQ(wide.first[31][added], 0);
        EXPECT_EQ(wide.past.back()[added], 0);
    }
    flat.pop_back();
    EXPECT_THROW(LatenessNetwork::Widened(flat, 31, 32), std::invalid_argument);
}

} // namespace ns3::forecast
