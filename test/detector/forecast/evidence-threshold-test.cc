// SPDX-License-Identifier: MIT
#include "model/codec/draws.h"
#include "model/detector/forecast/evidence-threshold.h"

#include <cmath>
#include <gtest/gtest.h>

namespace ns3::forecast
{

TEST(EvidenceThreshold, MeetsItsTargetWhateverTheScaleOfThePeaks)
{
    using namespace std::chrono_literals;
    constexpr int HOURS = 40;
    for (const double target : {2.0, 20.0})
    {
        for (const double scale : {1.0, 2.5})
        {
            codec::Draws draws(1);
            EvidenceThreshold threshold({target, 100ms, 3, 3});
            int reached = 0;
            for (int i = 0; i < HOURS * 36000; ++i)
            {
                const int peak = static_cast<int>(-scale * std::log(1 - draws.Share()));
                reached += peak >= threshold.Get() ? 1 : 0;
                threshold.Add(100ms, peak);
            }
            EXPECT_NEAR(reached / (HOURS * target), 1, 0.4) << target << " at " << scale;
        }
    }
}

} // namespace ns3::forecast
