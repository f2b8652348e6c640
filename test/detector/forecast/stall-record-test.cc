// SPDX-License-Identifier: MIT
#include "model/detector/forecast/heap-record.h"
#include "model/detector/forecast/stall-record.h"
#include "support/forecast-support.h"

#include <cmath>
#include <gtest/gtest.h>

namespace ns3::forecast::test
{

using namespace std::chrono_literals;

TEST(StallRecord, ExpectsTheNextStallOfACycleOfMinutesToTheSecond)
{
    constexpr std::size_t NARROW_HAZARD = 6;
    StallRecord record(PERIOD);
    for (const int cycle : {2, 0, 1, 3}) // as when an earlier one is recalled
    {
        record.Add({cycle * 300s, 15, {}}, 0);
    }
    const auto hazardAt = [&](Nanos due) {
        return std::exp(record.Describe(due, {})[NARROW_HAZARD]);
    };
    EXPECT_GT(hazardAt(1200s), 1000 * hazardAt(1197s));
    EXPECT_EQ(hazardAt(1197s), hazardAt(1203s));
}

TEST(StallRecord, ForgetsStallsThatHaveBecomeShort)
{
    StallRecord record(PERIOD);
    record.Add({10s, 1, {}}, 0);
    record.Add({20s, 30, {}}, 5);
    EXPECT_NEAR(std::exp(record.Describe(21s, {})[1]), 30, 0.01) << "their typical lateness";
}

TEST(HeapRecord, TellsCollectionsFromNoiseAndCountsThePeriodsToTheNext)
{
    constexpr std::size_t UNTIL_FULL = 2;
    HeapRecord record;
    EXPECT_EQ(record.Describe(), (std::array<float, HeapRecord::INPUTS>{}));
    for (int period = 0; period < 1060; ++period) // collected at 0.8, each 100 periods
    {
        const float young =
            0.008F * static_cast<float>(period % 100) * (period % 7 == 3 ? 0.9F : 1);
        EXPECT_EQ(record.Add(detection::HeapReading{young, 0.5F}, 1, 0),
                  period > 0 && period % 100 == 0)
            << period;
    }
    EXPECT_NEAR(std::expm1(record.Describe()[UNTIL_FULL]), 40, 5);
}

} // namespace ns3::forecast::test
