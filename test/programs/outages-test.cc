// SPDX-License-Identifier: MIT
// Failover, uptime and what clients lose, in runs of 100 s whose truth can be worked out on paper.
#include "model/codec/draws.h"
#include "programs/scenario/figures/client-figures.h"
#include "programs/scenario/figures/cluster-outages.h"

#include <algorithm>
#include <cmath>
#include <gtest/gtest.h>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{

namespace
{

using faults::FaultKind;

constexpr double FOR_GOOD = 1000;
const RunSpan RUN{Seconds(0), Seconds(100), Seconds(0)};

ns3::Nanos
After(double seconds)
{
    return ns3::Nanos(std::llround(seconds * 1e9));
}

/** Three servers, of which the first is elected after 1 s and commits after 2 s. */
class Timeline
{
  public:
    Timeline()
    {
        Elect(1, 0.9, 1, 2);
        record.firstCommit = Seconds(2);
    }

    void Elect(uint32_t server, double campaigns, double wins, double commits)
    {
        Become(server, "pre-candidate", campaigns);
        Become(server, "leader", wins);
        record.leaders.push_back({Seconds(commits), Seconds(commits), server});
    }

    void Become(uint32_t server, const std::string& role, double time)
    {
        record.standings.push_back({Seconds(time), server, {role, 1, role == "leader"}, true});
    }

    void Break(FaultKind kind, uint32_t server, double from, double to)
    {
        const faults::Span span{After(from), After(to)};
        log.faults.push_back({span, kind, std::to_string(server), "", server, {}});
        if (kind == FaultKind::HOST_CRASH)
        {
            log.downs.push_back({span, server, true, {}});
            record.standings.push_back({Seconds(from), server, {}, false});
        }
        else if (kind == FaultKind::PAUSE)
        {
            log.pauses.push_back({span, server});
        }
    }

    ClusterOutages Outages() const
    {
        return MeasureOutages(record, log, RUN, setting, 3);
    }

    /** @return each fault's failover as "detection+election" in ms, with > where it goes on */
    std::string Failovers() const
    {
        std::string told;
        for (const auto& each : Outages().failovers)
        {
            told += told.empty() ? "" : " ";
            told += !each ? "-"
                          : (each->isDone ? "" : ">") +
                                std::to_string(each->detection.count() / 1000000) + "+" +
                                std::to_string(each->election.count() / 1000000);
        }
        return told;
    }

    RunRecord record;
    faults::FaultLog log;
    RunSetting setting;
};

using Outages = std::vector<std::pair<double, double>>;

/**
 * A request comes every 0.1 s. It is answered 1 ms after the outages are over, the first of which
 * is the start-up, or given up after 5 s.
 */
ClientFigures
ClientsIn(Outages outages)
{
    outages.emplace_back(0, 2);
    std::sort(outages.begin(), outages.end());
    RunRecord record;
    for (int i = 0; i < 1000; ++i)
    {
        const double call = 0.05 + 0.1 * i;
        double served = call;
        for (const auto& [from, to] : outages)
        {
            served = served >= from && served < to ? to : served;
        }
        const double end = std::min({served + 0.001, call + 5, 100.0});
        record.requests.Add({After(call), After(end) - After(call), end == served + 0.001, true});
    }
    RunSetting setting;
    setting.latencyLimit = MilliSeconds(20);
    return MeasureClients(record, {}, RUN, setting);
}

/** @return the downtime where two of three servers pause in each outage */
Time
DowntimeIn(Outages outages)
{
    std::sort(outages.begin(), outages.end());
    Timeline run;
    for (const auto& [from, to] : outages)
    {
        run.Break(FaultKind::PAUSE, 2, from, to);
        run.Break(FaultKind::PAUSE, 3, from, to);
    }
    return run.Outages().downtime.Length();
}

} // namespace

TEST(Failover, LastsFromTheCrashToTheNextLeadersFirstCommit)
{
    Timeline run;
    run.Break(FaultKind::HOST_CRASH, 1, 10, FOR_GOOD);
    run.Become(3, "pre-candidate", 11); // in vain
    run.Elect(2, 11.25, 11.5, 11.75);
    EXPECT_EQ(run.Failovers(), "1000+750");
    EXPECT_EQ(run.Outages().downtime.Length(), Seconds(1.75));
    EXPECT_EQ(run.Outages().leaderless, Seconds(1 + 1.5));
    EXPECT_DOUBLE_EQ(run.Outages().uptime.value_or(0), 1 - 1.75 / 98);
}

TEST(Failover, IsNoneWhereTheLeaderStays)
{
    Timeline run;
    run.Break(FaultKind::HOST_CRASH, 2, 10, 20);
    run.Break(FaultKind::PAUSE, 1, 30, 30.5);
    run.Become(1, "follower", 50); // hands over, long after the pause
    run.Elect(3, 50, 50, 50.25);
    EXPECT_EQ(run.Failovers(), "- -");
    EXPECT_EQ(run.Outages().downtime.Length(), Seconds(0.5 + 0.25));
}

TEST(Failover, BelongsToTheFaultThatTookTheLeaderAway)
{
    Timeline run;
    run.Break(FaultKind::SLOW_DISK, 1, 5, 50);
    run.Break(FaultKind::PAUSE, 1, 10, 20);
    run.Break(FaultKind::SLOW_DISK, 1, 10.5, 50);
    run.Elect(2, 11, 11.25, 11.5);
    run.Become(1, "follower", 20);
    EXPECT_EQ(run.Failovers(), "- 1000+500 -");
}

TEST(Failover, BelongsToTheCrashThatTookTheMajorityAway)
{
    Timeline run;
    run.Break(FaultKind::HOST_CRASH, 2, 10, 40);
    run.Break(FaultKind::HOST_CRASH, 3, 20, 30);
    run.Become(1, "follower", 21);
    run.Elect(1, 22, 31, 31.5);
    EXPECT_EQ(run.Failovers(), "- 2000+9500");
}

TEST(Failover, ReachesToTheEndOfARunThatEndsFirst)
{
    Timeline run;
    run.Break(FaultKind::HOST_CRASH, 1, 97, FOR_GOOD);
    run.Become(2, "candidate", 98);
    EXPECT_EQ(run.Failovers(), ">1000+2000");
}

TEST(Uptime, CountsStallsOfHostsAsPauses)
{
    Timeline run;
    run.setting.stalls = {{{After(10), After(11)}, 1}, {{After(20), After(21)}, 2}};
    EXPECT_EQ(run.Outages().downtime.Length(), Seconds(1));
    EXPECT_EQ(run.Outages().leaderless, Seconds(1 + 1));
}

TEST(Uptime, NeedsTheLeadersDiskOnlyWhereItWaitsForIt)
{
    Timeline run;
    run.Break(FaultKind::DISK_STALL, 1, 10, 20);
    run.Break(FaultKind::DISK_STALL, 2, 17, 30);
    EXPECT_EQ(run.Outages().downtime.Length(), Seconds(3));
    run.setting.leaderWaitsForDisk = true;
    EXPECT_EQ(run.Outages().downtime.Length(), Seconds(10));
}

TEST(Failover, OfALeaderThatIsOnlySlowBeginsWithItsLastCommit)
{
    Timeline run;
    run.Break(FaultKind::CLOCK_SKEW, 1, 5, 50);
    run.Break(FaultKind::SLOW_DISK, 1, 19, 50);
    run.record.leaders.back().last = Seconds(20);
    run.Elect(2, 21.5, 21.75, 22);
    run.Become(1, "follower", 22);
    EXPECT_EQ(run.Failovers(), "- 1500+500");
    EXPECT_EQ(run.Outages().downtime.Length(), Seconds(2));
}

TEST(Failover, OfALeaderThatHandsOverBeginsThenUnlessAWriteHasWaited)
{
    Timeline run;
    run.Break(FaultKind::SLOW_CPU, 1, 10, 50);
    run.record.actions = {{Seconds(20), 1}};
    run.Elect(2, 20.25, 20.25, 20.5);
    run.Become(1, "follower", 20.25);
    EXPECT_EQ(run.Outages().downtime.Length(), Seconds(0.5));
    run.record.requests.Add({After(19), After(2), true, true});
    run.record.leaders.front().last = Seconds(18.5);
    EXPECT_EQ(run.Outages().downtime.Length(), Seconds(2));
}

TEST(Failover, OfASlowRealLeaderBeginsWithItsLastAnswer)
{
    // It is starved after 20 s, so the news of its last commit comes late. Its successor already
    // answers writes before it is seen to lead. Writes in between wait for it, or fail at once.
    for (const auto& [lateNews, failAtOnce] : {std::pair{22.5, false}, {24, false}, {24, true}})
    {
        Timeline run;
        run.setting.areServersReal = true;
        run.Break(FaultKind::SLOW_CPU, 1, 19, 50);
        run.record.leaders.back().last = Seconds(lateNews);
        run.Elect(2, 23, 23, 23);
        run.Become(1, "follower", 25);
        for (int tenth = 20; tenth < 1000; ++tenth)
        {
            const double call = tenth / 10.0;
            const bool isInOutage = call > 20 && call < 22.85;
            const double end = isInOutage && !failAtOnce ? 22.9 : call;
            const bool isAnswered = !isInOutage || !failAtOnce;
            run.record.requests.Add({After(call), After(end) - After(call), isAnswered, true});
        }
        EXPECT_EQ(run.Failovers(), "3000+0") << lateNews << ", " << failAtOnce;
    }
}

TEST(Failover, DoesNotBeginWithACampaignWhileTheLeaderStillCommits)
{
    Timeline run;
    run.Break(FaultKind::SLOW_DISK, 1, 5, 50);
    run.record.leaders.back().last = Seconds(20);
    run.Elect(2, 15, 20.25, 20.5);
    run.Become(1, "follower", 20.25);
    EXPECT_EQ(run.Outages().downtime.Length(), Seconds(0.5));
}

TEST(Failover, IsNotBlamedOnAHarmlessFaultWhereAStallExplainsIt)
{
    Timeline run;
    run.Break(FaultKind::CLOCK_SKEW, 1, 5, 50);
    run.setting.stalls = {{{After(20), After(23)}, 1}};
    run.Elect(2, 21.5, 21.75, 22);
    run.Become(1, "follower", 23);
    EXPECT_EQ(run.Failovers(), "-");
}

TEST(Uptime, HidesNoOutageInTheStartUp)
{
    Timeline run;
    run.setting.longestStartUp = Seconds(1.5);
    EXPECT_EQ(run.Outages().downtime.Length(), Seconds(0)) << "nothing but chance has made it long";
    run.setting.stalls = {{{After(0.5), After(0.75)}, 2}};
    EXPECT_EQ(run.Outages().downtime.Length(), Seconds(0.5));
}

TEST(ClientFigures, LeaveTheStartUpOut)
{
    const ClientFigures clients = ClientsIn({});
    EXPECT_EQ(clients.operations, 1000U);
    EXPECT_EQ(clients.latencies.Percentile(1), MilliSeconds(1));
    EXPECT_EQ(clients.lostShare, 0);
}

TEST(ClientFigures, CountRequestsInAnOutageAsLostAndThoseGivenUpAsUnanswered)
{
    const ClientFigures clients = ClientsIn({{10, 17}});
    EXPECT_DOUBLE_EQ(clients.lostShare.value_or(0), 70.0 / 980);
    EXPECT_DOUBLE_EQ(clients.availability.value_or(0), 960.0 / 980);
}

TEST(ClientFigures, DoNotCallARequestUnansweredThatIsStillUnderWay)
{
    const ClientFigures clients = ClientsIn({{97, FOR_GOOD}});
    EXPECT_EQ(clients.answered, 970U);
    EXPECT_EQ(clients.availability, 1);
    EXPECT_DOUBLE_EQ(clients.lostShare.value_or(0), 30.0 / 980) << "they have waited too long";
}

TEST(OutageFigures, NeverImproveByALongerOrAFurtherOutage)
{
    codec::Draws draws(1);
    for (int trial = 0; trial < 100; ++trial)
    {
        Outages outages;
        for (int step = 0; step < 6; ++step)
        {
            const ClientFigures before = ClientsIn(outages);
            const Time downBefore = DowntimeIn(outages);
            if (step % 2 == 0)
            {
                const double from = 3 + 97 * draws.Share();
                outages.emplace_back(from, from);
            }
            outages.back().second += 30 * std::pow(draws.Share(), 3);
            const ClientFigures after = ClientsIn(outages);
            SCOPED_TRACE(testing::PrintToString(outages));
            ASSERT_GE(DowntimeIn(outages), downBefore);
            ASSERT_LE(after.availability, before.availability);
            ASSERT_GE(after.lostShare, before.lostShare);
            for (const double share : {0.5, 0.9, 0.99, 1.0})
            {
                ASSERT_GE(after.latencies.Percentile(share), before.latencies.Percentile(share));
            }
        }
    }
}

} // namespace ns3
