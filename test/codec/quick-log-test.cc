// SPDX-License-Identifier: MIT
#include "model/codec/quick-log.h"

#include <cmath>
#include <gtest/gtest.h>

namespace ns3::codec
{

TEST(QuickLog, IsTheLogarithmToSixDigits)
{
    for (int step = -3000; step <= 3000; ++step)
    {
        const float x = std::pow(1.01F, static_cast<float>(step));
        const double exact = std::log(static_cast<double>(x));
        ASSERT_NEAR(QuickLog(x), exact, 1e-6 * std::max(1.0, std::abs(exact))) << x;
    }
    EXPECT_EQ(QuickLog(1), 0);
}

} // namespace ns3::codec
