// SPDX-License-Identifier: MIT
#include "model/environment/stalls/host-life.h"
#include "model/environment/stalls/random-life.h"

#include <algorithm>
#include <cmath>
#include <gtest/gtest.h>
#include <utility>
#include <vector>

namespace ns3::stalls
{

using namespace std::chrono_literals;

namespace
{

/** Collections at 10 s and 31 s, and a pause at 20 s that is none. */
HostLife
TwoCollections(std::vector<TimedReading> readings = {})
{
    return {{{10s, 1s, 1.0F, 0.3F}, {20s, 2s, {}, {}}, {31s, 1s, 0.8F, 0.4F}},
            std::move(readings),
            40s};
}

} // namespace

TEST(HostLife, BeginsAnewAfterItsLength)
{
    const HostLife life = TwoCollections();
    EXPECT_EQ(life.NextPause(0s)->start, 10s);
    EXPECT_EQ(life.NextPause(10s)->start, 10s);
    EXPECT_EQ(life.NextPause(10s + 1ns)->length, 2s);
    EXPECT_EQ(life.NextPause(32s)->start, 50s);
    EXPECT_EQ(life.NextPause(415s)->start, 420s);
    EXPECT_FALSE(HostLife({}, {}, 1s).NextPause(0s));
}

TEST(HostLife, FillsTheYoungHeapEvenlyFromOneCollectionToTheNext)
{
    const HostLife life = TwoCollections();
    EXPECT_EQ(life.HeapAt(11500ms)->young, 0);
    EXPECT_NEAR(life.HeapAt(16s)->young, 0.2, 0.04);
    EXPECT_NEAR(life.HeapAt(26s)->young, 0.6, 0.1) << "the pause between has emptied nothing";
    EXPECT_NEAR(life.HeapAt(41s)->young, 0.5, 0.1) << "from 32 s to 50 s";
    EXPECT_EQ(life.HeapAt(26s)->old, 0.3F);
    EXPECT_EQ(life.HeapAt(33s)->old, 0.4F);
}

TEST(HostLife, DoesNotGiveTheNextCollectionAway)
{
    const HostLife life({{0s, 0s, 0.5F, {}}, {1000s, 0s, 0.5F, {}}}, {}, 2000s);
    double squares = 0;
    for (int second = 1; second < 1000; ++second)
    {
        const float young = life.HeapAt(second * 1s)->young;
        EXPECT_EQ(life.HeapAt(second * 1s + 999ms)->young, young) << "it is read once a second";
        squares += std::pow(young / (0.0005 * second) - 1, 2);
    }
    EXPECT_NEAR(std::sqrt(squares / 999), 0.05, 0.005);
}

TEST(HostLife, TellsRealReadingsAsTheyAre)
{
    const HostLife life = TwoCollections({{1s, {0.1F, 0.5F}}, {9s, {0.7F, 0.6F}}});
    EXPECT_EQ(life.HeapAt(8999ms)->young, 0.1F);
    EXPECT_EQ(life.HeapAt(9s)->young, 0.7F);
    EXPECT_EQ(life.HeapAt(39s)->old, 0.6F);
    EXPECT_FALSE(HostLife({{1s, 1s, {}, {}}}, {}, 5s).HeapAt(3s)) << "a host without a collector";
}

TEST(RandomLife, DependsOnItsSeedsAlone)
{
    const auto starts = [](uint64_t seed) {
        const HostLife life = MakeRandomLife(3, seed, 1h, false);
        std::vector<Nanos> found;
        for (const Pause& pause : life.Pauses())
        {
            found.push_back(pause.start);
        }
        return found;
    };
    EXPECT_FALSE(starts(1).empty());
    EXPECT_EQ(starts(1), starts(1));
    EXPECT_NE(starts(1), starts(2));
}

TEST(RandomLife, HasPausesInOrderAndSharesInRange)
{
    int withHeap = 0;
    for (uint64_t kind = 0; kind < 60; ++kind)
    {
        const HostLife life = MakeRandomLife(kind, 1, 10min, kind % 2 == 0);
        Nanos last{0};
        for (const Pause& pause : life.Pauses())
        {
            ASSERT_TRUE(pause.start >= last && pause.start < 10min && pause.length > 0s) << kind;
            last = pause.start;
        }
        for (Nanos time{0}; life.HeapAt(time) && time < 10min; time += 370ms)
        {
            const HeapReading heap = *life.HeapAt(time);
            ASSERT_TRUE(std::min(heap.young, heap.old) >= 0 && std::max(heap.young, heap.old) <= 1);
        }
        withHeap += life.HeapAt(0s) ? 1 : 0;
    }
    EXPECT_GT(withHeap, 30);
    EXPECT_LT(withHeap, 60);
}

} // namespace ns3::stalls
