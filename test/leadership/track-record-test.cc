// SPDX-License-Identifier: MIT
#include "model/leadership/track-record.h"

#include <gtest/gtest.h>
#include <vector>

namespace ns3::leadership
{

namespace
{

using namespace std::chrono_literals;

TrackRecord
RecordOf(const std::vector<double>& lateShares)
{
    TrackRecord record;
    for (const double share : lateShares)
    {
        record.Add(0s, share);
    }
    return record;
}

} // namespace

TEST(TrackRecord, BlamesAServerOnlyForWhatAnotherOneAvoided)
{
    const TrackRecord good = RecordOf({0, 0, 0});
    EXPECT_GT(RecordOf({0, 1, 1}).ExcessOver(good, 1s), 0.2);
    EXPECT_EQ(RecordOf({0, 1, 0}).ExcessOver(good, 1s), 0) << "as in any election";
    EXPECT_EQ(RecordOf({1, 1, 1}).ExcessOver(RecordOf({0.7, 0.7, 0.7}), 1s), 0) << "a common cause";
    EXPECT_GT(RecordOf({1, 1, 1}).ExcessOver({}, 1s), 0) << "a new leader does not go back to it";
}

TEST(TrackRecord, IsHeldAgainstAServerForAQuarterOfAnHourAfterEachBadChance)
{
    const TrackRecord good = RecordOf({0, 0, 0});
    TrackRecord bad = RecordOf({1, 1});
    Nanos now = 0s;
    for (const Nanos backOff : {15min, 15min})
    {
        now += backOff;
        EXPECT_GT(bad.ExcessOver(good, now - 1s), 0);
        EXPECT_EQ(bad.ExcessOver(good, now), 0);
        bad.Add(now, 1);
    }
}

} // namespace ns3::leadership
