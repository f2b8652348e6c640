// SPDX-License-Identifier: MIT
#include "model/leadership/change-record.h"

#include <gtest/gtest.h>
#include <vector>

namespace ns3::leadership
{

namespace
{

using namespace std::chrono_literals;

/** A cluster that changes its leader as soon as it may. */
struct Cluster
{
    /**
     * @param leastTerm for which the next leader stays anyway
     * @param lateShare of the requests under it
     * @return for how many seconds it leads
     */
    int Lead(Nanos leastTerm, double lateShare)
    {
        const Nanos start = now;
        TrackRecord leader;
        changes.OnChange(now);
        while (now - start < leastTerm || !changes.MayChange(now, urgency))
        {
            now += 1s;
            leader.Add(now, lateShare);
            changes.Review(now, leader, isSlow);
        }
        return static_cast<int>((now - start) / 1s);
    }

    /** @return the lengths of so many terms */
    std::vector<int> Terms(int count, double lateShare)
    {
        std::vector<int> terms;
        for (int term = 0; term < count; ++term)
        {
            terms.push_back(Lead(3s, lateShare));
        }
        return terms;
    }

    ChangeRecord changes{0s};
    Nanos now{};
    bool isSlow{false}; //!< each leader
    Urgency urgency{Urgency::DOWNTIME};
};

} // namespace

TEST(ChangeRecord, UndoesOneFutileChangeAtOnceAndThenWaitsLongerEachTime)
{
    EXPECT_EQ(Cluster().Terms(5, 1), (std::vector{3, 8, 32, 128, 128}));
}

TEST(ChangeRecord, DelaysNoChangesThatCostClientsLittle)
{
    EXPECT_EQ(Cluster().Terms(20, 0.3), std::vector(20, 3));
}

TEST(ChangeRecord, SlowLeadersDelayOnlyTheChangesForSlowness)
{
    Cluster cluster{.isSlow = true, .urgency = Urgency::SLOWNESS};
    EXPECT_EQ(cluster.Terms(7, 0), (std::vector{3, 3, 8, 32, 128, 512, 512}));
    cluster.urgency = Urgency::DOWNTIME;
    EXPECT_EQ(cluster.Terms(2, 0), (std::vector{3, 3}));
}

TEST(ChangeRecord, OnlyTheLeastIntervalDelaysAChangeBeforeACrash)
{
    Cluster cluster{.changes = ChangeRecord(5s), .isSlow = true, .urgency = Urgency::CRASH};
    EXPECT_EQ(cluster.Terms(5, 1), std::vector(5, 5));
}

TEST(ChangeRecord, ShortensTheWaitAfterEachGoodLeader)
{
    Cluster cluster;
    cluster.Terms(4, 1);
    EXPECT_EQ(cluster.Terms(4, 0), (std::vector{32, 20, 8, 8}));
}

TEST(ChangeRecord, ForgetsFutileChangesAfterALongTerm)
{
    Cluster cluster;
    cluster.Terms(3, 1);
    cluster.Lead(10min, 1);
    EXPECT_EQ(cluster.Terms(2, 1), (std::vector{3, 8}));
}

} // namespace ns3::leadership
