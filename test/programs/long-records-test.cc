// SPDX-License-Identifier: MIT
// What keeps the cost of a long run in proportion, each beside the plain way to do the same.
#include "programs/files/latency-record.h"
#include "programs/scenario/setup/soon-first-scheduler.h"
#include "programs/truth/recent-faults.h"
#include "programs/truth/span-index.h"

#include "ns3/map-scheduler.h"

#include <algorithm>
#include <cmath>
#include <gtest/gtest.h>
#include <random>
#include <vector>

using namespace ns3;

TEST(Spool, GivesBackWhatWasAddedAndSetInItsFileAndInMemory)
{
    Spool<int, 4> spool;
    for (int i = 0; i < 10; ++i)
    {
        spool.Add(i);
    }
    spool.Set(3, -3);
    spool.Set(8, -8);
    std::vector<int> items;
    Spool<int, 4> copy;
    copy = spool;
    spool.Set(0, 99);
    copy.ForEach([&](int item) { items.push_back(item); });
    EXPECT_EQ(items, (std::vector{0, 1, 2, -3, 4, 5, 6, 7, -8, 9}));
    EXPECT_EQ(spool.Size(), 10U);
}

TEST(LatencyRecord, HasThePercentilesOfASortedList)
{
    std::mt19937_64 random(1);
    LatencyRecord record;
    EXPECT_EQ(record.Percentile(0.5), std::nullopt);
    std::vector<Time> sorted;
    for (const std::size_t count : {1, 2, 1000, 100000})
    {
        while (sorted.size() < count)
        {
            const uint64_t bits = random() >> 1;
            sorted.push_back(NanoSeconds(bits >> random() % 64)); // of any magnitude, 0 too
            record.Add(sorted.back());
        }
        std::sort(sorted.begin(), sorted.end());
        for (const double share : {0.0, 0.5, 0.9, 0.99, 1.0})
        {
            EXPECT_EQ(record.Percentile(share),
                      sorted[std::lround(share * static_cast<double>(count - 1))]);
        }
    }
}

TEST(SpanIndex, FindsWhatASearchOfTheWholeListFinds)
{
    using namespace faults;
    std::mt19937 random(1);
    std::vector<SkewSpan> items;
    for (uint32_t i = 0; i < 200; ++i)
    {
        const Nanos start(random() % 300);
        const Nanos end = start + Nanos(random() % 12);
        items.push_back({{start, i % 50 == 0 ? std::nullopt : std::optional(end)}, i});
    }
    const SpanIndex<SkewSpan> index(items);
    for (Nanos t(-1); t < Nanos(320); ++t)
    {
        std::vector<uint32_t> expected;
        std::vector<uint32_t> found;
        for (const SkewSpan& item : items)
        {
            expected.insert(expected.end(), item.span.Contains(t) ? 1 : 0, item.node);
        }
        for (const SkewSpan& item : index.At(t))
        {
            found.push_back(item.node);
        }
        ASSERT_EQ(found, expected) << t.count();
    }
}

TEST(RecentFaults, ForgetsWhatHasEndedAndFollowsWhatHasNot)
{
    using namespace faults;
    FaultLog log;
    RecentFaults recent;
    log.cuts = {{{Nanos(1), std::nullopt}, {1, 2}}, {{Nanos(2), Nanos(5)}, {2, 3}}};
    EXPECT_EQ(recent.Update(log, Nanos(5)).cuts.size(), 2U);
    EXPECT_EQ(recent.Update(log, Nanos(6)).cuts.size(), 1U);
    log.cuts[0].span.end = Nanos(8);
    log.cuts.push_back({{Nanos(8), std::nullopt}, {3, 1}});
    EXPECT_EQ(recent.Update(log, Nanos(7)).cuts.at(0).span.end, Nanos(8));
    EXPECT_EQ(recent.Update(log, Nanos(9)).cuts.at(0).cut, (Cut{3, 1}));
}

TEST(SoonFirstScheduler, KeepsTheOrderOfTheSchedulerOfNs3)
{
    std::mt19937 random(1);
    const auto own = CreateObject<SoonFirstScheduler>();
    const auto reference = CreateObject<MapScheduler>();
    uint64_t now = 0;
    for (uint32_t uid = 0; uid < 20000; ++uid)
    {
        const uint64_t wait = random() % 8;
        const Scheduler::Event event{nullptr,
                                     {now + wait * (random() % 4 == 0 ? 1000 : 1), uid, 0}};
        own->Insert(event);
        reference->Insert(event);
        if (uid % 97 == 0)
        {
            own->Remove(event);
            reference->Remove(event);
        }
        for (int due = uid % 40 == 0 ? 40 : 0; due > 0 && !reference->IsEmpty(); --due)
        {
            const Scheduler::Event next = reference->RemoveNext();
            ASSERT_EQ(own->PeekNext().key.m_uid, next.key.m_uid);
            ASSERT_EQ(own->RemoveNext().key.m_uid, next.key.m_uid);
            now = next.key.m_ts;
        }
        ASSERT_EQ(own->IsEmpty(), reference->IsEmpty());
    }
}
