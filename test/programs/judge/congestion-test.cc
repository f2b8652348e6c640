// SPDX-License-Identifier: MIT
#include "faulty-run.h"

#include <gtest/gtest.h>

namespace
{

using namespace ns3::judge;
using ns3::Nanos;
using namespace std::chrono_literals;
using ns3::neural::FailureCause;
using ns3::neural::FailureClass;
using ns3::neural::Incident;
using Ids = std::vector<uint32_t>;

/** @return a queue in which the packets from some servers to others wait from 10 s to 20 s */
Congestion
BusyLink(const Ids& senders, const Ids& receivers)
{
    Congestion link{"a link", 0, TimeSet({10s, 20s})};
    for (const uint32_t from : senders)
    {
        for (const uint32_t to : receivers)
        {
            link.paths[{from, to}] = link.times;
        }
    }
    return link;
}

Incident
SlowPaths(TimeSpan span, const Ids& near, const Ids& far)
{
    Incident slow{span, FailureClass::SLOW};
    for (const auto& [path, times] : BusyLink(near, far).paths)
    {
        slow.paths.insert({path, path.Reversed()});
    }
    return slow;
}

Incident
SlowServer(uint32_t server, FailureCause cause)
{
    return {{11s, 20s}, FailureClass::SLOW, server, {}, cause};
}

/** @return the seconds that count as congested, if a queue is overdue for a part of each 100 ms */
double
CongestedSeconds(Nanos length, Nanos part)
{
    TimeSet overdue;
    for (Nanos start = 5s; start < 5s + length; start += 100ms)
    {
        overdue.Add({start, start + part});
    }
    return std::chrono::duration<double>(CongestedTimes(overdue).Length()).count();
}

} // namespace

TEST(Congestion, NeedsLongWaitsForMostOfASecond)
{
    EXPECT_EQ(CongestedSeconds(10s, 100ms), 10);
    EXPECT_EQ(CongestedSeconds(10s, 70ms), 10);
    EXPECT_EQ(CongestedSeconds(10s, 30ms), 0);
    EXPECT_EQ(CongestedSeconds(1s, 100ms), 1);
    EXPECT_EQ(CongestedSeconds(700ms, 100ms), 0);
}

TEST(Congestion, ExplainsOnlyAnIncidentThatNamesItsPlaceResourceAndTime)
{
    const Congestion bottleneck = BusyLink({1, 3, 5}, {2, 4});
    const Congestion uplink = BusyLink({2}, {1, 3, 4, 5});
    const Congestion processor{"a processor", 2, TimeSet({10s, 20s})};
    Incident cut = SlowPaths({11s, 20s}, {1, 3, 5}, {2, 4});
    cut.failureClass = FailureClass::PARTITIONED;
    Incident votes = SlowServer(2, FailureCause::NONE);
    votes.detail = Incident::Detail::VOTES_MISSING;
    Congestion loaded = uplink;
    loaded.cause = Congestion::Cause::LOAD;
    Congestion disk = processor;
    disk.cause = Congestion::Cause::DISK;
    const std::vector<std::tuple<Congestion, Incident, bool>> cases{
        {uplink, votes, true},
        {bottleneck, votes, false},
        {loaded, votes, false},
        {disk, votes, false},
        {disk, SlowServer(2, FailureCause::DISK), true},
        {disk, SlowServer(3, FailureCause::DISK), false},
        {disk, SlowServer(2, FailureCause::PROCESSOR), false},
        {processor, SlowServer(2, FailureCause::DISK), false},
        {bottleneck, SlowPaths({11s, 20s}, {1, 3, 5}, {2, 4}), true},
        {bottleneck, SlowPaths({11s, 20s}, {1}, {2}), true},
        {bottleneck, SlowPaths({11s, 20s}, {1, 2}, {3, 4}), false},
        {bottleneck, SlowPaths({5s, 20s}, {1}, {2}), false},
        {bottleneck, SlowPaths({23s, 25s}, {1}, {2}), false},
        {bottleneck, SlowPaths({11s, 35s}, {1}, {2}), false},
        {bottleneck, SlowServer(3, FailureCause::LINK), false},
        {bottleneck, SlowServer(2, FailureCause::LINK), false},
        {BusyLink({3}, {2}), SlowServer(3, FailureCause::LINK), false},
        {bottleneck, cut, false},
        {uplink, SlowServer(2, FailureCause::LINK), true},
        {uplink, SlowServer(2, FailureCause::PROCESSOR), false},
        {uplink, SlowServer(2, FailureCause::NONE), false},
        {uplink, SlowServer(1, FailureCause::LINK), false},
        {processor, SlowServer(2, FailureCause::PROCESSOR), true},
        {processor, SlowServer(2, FailureCause::LINK), false},
        {processor, SlowServer(3, FailureCause::PROCESSOR), false},
    };
    for (const auto& [congestion, incident, isExplained] : cases)
    {
        SCOPED_TRACE(Describe(incident) + " from " + InTenths(incident.span.start));
        const nctest::FaultyRun run("", {}, {}, {congestion});
        const std::vector<JudgedIncident> rows = JudgeIncidents({incident}, run.truth).rows;
        ASSERT_EQ(rows.size(), 1U);
        EXPECT_EQ(rows[0].isCongested, isExplained);
        EXPECT_EQ(rows[0].isBaseless, !isExplained);
    }
}

TEST(Congestion, NeedNotBeReportedAndDiagnosesNoFault)
{
    const nctest::FaultyRun run("slow-disk@10s+10s:node=2", {}, {}, {BusyLink({2}, {1, 3, 4, 5})});
    for (const std::vector<Incident>& spells :
         {std::vector<Incident>(), {SlowServer(2, FailureCause::LINK)}})
    {
        const std::vector<JudgedIncident> rows = JudgeIncidents(spells, run.truth).rows;
        ASSERT_EQ(rows.size(), 1 + spells.size());
        EXPECT_EQ(rows[0].truth, "missed: 2 slow: disk");
        EXPECT_TRUE(rows.back().faults.empty() || spells.empty());
    }
}

TEST(Congestion, OfAQueueExplainsASilenceOnItsPaths)
{
    Incident cut{{12s, 15s}, FailureClass::PARTITIONED, 0, {{1, 2}}};
    cut.known = cut.span.start;
    Congestion slowPath = BusyLink({1}, {2});
    slowPath.cause = Congestion::Cause::NETWORK;
    const NaturalSilences silences{{{{1, 2}, TimeSet({11s, 15s})}}, {}};
    for (const auto& [congestion, truth] : {std::pair(BusyLink({1}, {2}), "right: a full queue"),
                                            {BusyLink({1}, {3}), "right: an outage of the network"},
                                            {slowPath, "right: an outage of the network"}})
    {
        const nctest::FaultyRun run("", silences, {}, {congestion});
        const JudgedIncident row = JudgeIncidents({cut}, run.truth).rows.at(0);
        EXPECT_EQ(row.truth, truth);
        EXPECT_EQ(row.isCongested, row.truth == "right: a full queue");
    }
}
