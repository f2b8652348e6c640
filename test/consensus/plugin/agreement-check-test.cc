// SPDX-License-Identifier: MIT
#include "model/consensus/plugin/agreement-check.h"

#include <gtest/gtest.h>
#include <string>

namespace ns3
{

TEST(AgreementCheck, FindsAnotherCommandHoweverFarItsServerLags)
{
    for (const uint64_t lag : {0, 1, 16, 1000})
    {
        AgreementCheck check;
        for (uint64_t position = 0; position <= lag; ++position)
        {
            EXPECT_EQ(check.Add(1, position, std::to_string(position)), std::nullopt);
        }
        EXPECT_EQ(check.Add(2, 0, "0"), std::nullopt) << "with a lag of " << lag;
        EXPECT_EQ(check.Add(3, 0, "16"), 1U) << "with a lag of " << lag;
    }
}

} // namespace ns3
