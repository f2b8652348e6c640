// SPDX-License-Identifier: MIT
// Timelines of five servers, and the events of their diagnosis.
#include "model/detector/diagnosis/incident-merge.h"
#include "model/detector/features/panel-columns.h"

#include "ns3/neural-features.h"

#include <algorithm>
#include <functional>
#include <gtest/gtest.h>
#include <sstream>
#include <string>
#include <vector>

namespace
{

using namespace ns3::neural;
using ns3::Nanos;
using namespace std::chrono_literals;

constexpr uint32_t SERVERS = 5;
constexpr Finding SLOW{FailureClass::SLOW, FailureCause::NONE};
constexpr Finding SLOW_LINK{FailureClass::SLOW, FailureCause::LINK};
constexpr Finding SLOW_PROCESSOR{FailureClass::SLOW, FailureCause::PROCESSOR};
constexpr Finding SLOW_DISK{FailureClass::SLOW, FailureCause::DISK};
constexpr Finding SLOW_MEMORY{FailureClass::SLOW, FailureCause::MEMORY};
constexpr Finding NO_MEMORY{FailureClass::PRE_FAILURE, FailureCause::MEMORY};
constexpr Finding LYING{FailureClass::BYZANTINE, FailureCause::NONE};

/** From one second up to another, something holds for the paths from some servers to others. */
struct Stretch
{
    double from;
    double to;
    std::string senders;
    std::string receivers{"12345"};

    bool Has(Nanos time, Path path) const
    {
        const double seconds = std::chrono::duration<double>(time).count();
        return seconds >= from && seconds < to &&
               senders.find(std::to_string(path.from)) != std::string::npos &&
               receivers.find(std::to_string(path.to)) != std::string::npos;
    }
};

/** What happens in a minute. Heartbeats go on all paths at each step. Replies need a Delay(). */
class Timeline
{
  public:
    /** The receivers report the senders. */
    Timeline& Report(const Stretch& stretch, Finding finding)
    {
        m_said.emplace_back(stretch, finding);
        return *this;
    }

    /** @param used gives the share of server 1's memory that is gone at a second */
    Timeline& Leak(std::function<double(double)> used)
    {
        m_used = std::move(used);
        return *this;
    }

    Timeline& Pause(const Stretch& stretch)
    {
        m_stopped.push_back(stretch);
        return *this;
    }

    Timeline& Crash(const Stretch& stretch)
    {
        m_crashed.push_back(stretch);
        return Pause(stretch);
    }

    Timeline& CutPaths(const Stretch& stretch)
    {
        m_cut.push_back(stretch);
        return *this;
    }

    /** Every fifth heartbeat is lost. */
    Timeline& Lose(const Stretch& stretch)
    {
        m_lossy.push_back(stretch);
        return *this;
    }

    /** Round trips between the senders and the receivers take 100 ms, and not 1 ms. */
    Timeline& Delay(const Stretch& stretch)
    {
        m_delayed.push_back(stretch);
        return *this;
    }

    /** @return for each event its second, the number of its incident, its change and its words */
    std::vector<std::string> Events() const
    {
        std::set<Path> paths;
        for (uint32_t pair = 0; pair < SERVERS * SERVERS; ++pair)
        {
            if (pair / SERVERS != pair % SERVERS)
            {
                paths.insert({1 + pair / SERVERS, 1 + pair % SERVERS});
            }
        }
        Contacts contacts(SERVERS, paths, DIAGNOSIS_STEP);
        IncidentMerge merge(contacts);
        std::vector<std::string> events;
        for (Nanos now{}; now < 60s; now += DIAGNOSIS_STEP)
        {
            Send(now, paths, contacts);
            for (const auto& [change, incident] : merge.Step({{}, now}))
            {
                std::ostringstream text;
                text << std::chrono::duration<double>(now).count() << " #" << incident.number << " "
                     << IncidentChangeName(change) << " " << Describe(incident)
                     << (incident.timeLeft ? " | " : "") << DescribeTimeLeft(incident);
                events.push_back(text.str());
            }
            for (const Path path : paths)
            {
                Say(now, path, merge.GetReports());
            }
        }
        return events;
    }

  private:
    static bool AnyHas(const std::vector<Stretch>& stretches, Nanos time, Path path)
    {
        return std::any_of(stretches.begin(), stretches.end(), [&](const Stretch& each) {
            return each.Has(time, path);
        });
    }

    void Send(Nanos now, const std::set<Path>& paths, Contacts& contacts) const
    {
        using Kind = SignOfLife::Kind;
        for (uint32_t server = 1; server <= SERVERS; ++server)
        {
            if (!AnyHas(m_stopped, now, {server, server}))
            {
                const bool starts = AnyHas(m_crashed, now - DIAGNOSIS_STEP, {server, server});
                contacts.Take({now, starts ? Kind::STARTED : Kind::SENT, server});
            }
        }
        for (const Path path : paths)
        {
            const bool isLost =
                AnyHas(m_cut, now, path) || (now % 500ms == 0ms && AnyHas(m_lossy, now, path));
            if (!isLost && !AnyHas(m_stopped, now, path) &&
                !AnyHas(m_stopped, now, path.Reversed()))
            {
                SignOfLife sign{now, Kind::GOT_HEARTBEAT, path.to, path.from};
                contacts.Take(sign);
                sign.kind = Kind::GOT_REPLY;
                const bool isDelayed =
                    AnyHas(m_delayed, now, path) || AnyHas(m_delayed, now, path.Reversed());
                sign.roundTrip = isDelayed ? 100ms : 1ms;
                if (!m_delayed.empty())
                {
                    contacts.Take(sign);
                }
            }
        }
    }

    void Say(Nanos now, Path path, Reports& reports) const
    {
        Finding last = NO_FINDING;
        for (const auto& [stretch, finding] : m_said)
        {
            last = stretch.Has(now, path) ? finding : last;
        }
        reports.Take(now, path, last);
        if (ResourceTrends& trends = reports.TrendsOf(1); m_used && trends.IsDue(now))
        {
            std::vector<float> row(VITALS_FEATURES);
            row[MEMORY_USED] =
                static_cast<float>(m_used(std::chrono::duration<double>(now).count()));
            trends.Take(now, row);
        }
    }

    std::vector<std::pair<Stretch, Finding>> m_said;
    std::function<double(double)> m_used;
    std::vector<Stretch> m_stopped;
    std::vector<Stretch> m_crashed;
    std::vector<Stretch> m_cut;
    std::vector<Stretch> m_lossy;
    std::vector<Stretch> m_delayed;
};

using Lines = std::vector<std::string>;

} // namespace

TEST(IncidentMerge, ACrashTakesBothTheReportsAndTheSilence)
{
    EXPECT_EQ(Timeline().Crash({5, 20, "3"}).Report({6, 20, "3"}, MISSING).Events(),
              Lines({"6.4 #1 opened 3 crashed", "20 #1 closed 3 crashed"}));
    EXPECT_EQ(Timeline().Report({6, 20, "3"}, MISSING).Events(), Lines());
    EXPECT_EQ(Timeline().Crash({5, 60, "3"}).Events(), Lines());
}

TEST(IncidentMerge, TheReturnOfAServerChangesTheWords)
{
    EXPECT_EQ(
        Timeline().Pause({5, 10, "3"}).Report({6, 10, "3"}, MISSING).Events(),
        Lines({"6.4 #1 opened 3 crashed", "10 #1 changed 3 paused", "10 #1 closed 3 paused"}));
    EXPECT_EQ(Timeline().Crash({5, 6.5, "3"}).Report({5.5, 6.5, "3"}, MISSING).Events(),
              Lines({"5.9 #1 opened 3 crashed",
                     "6.5 #1 changed 3 restarted",
                     "6.5 #1 closed 3 restarted"}));
    EXPECT_EQ(Timeline().Pause({5, 10, "12345"}).Events().at(1), "10 #1 changed 1 paused");
}

TEST(IncidentMerge, APauseAfterACrashIsNoSecondCrash)
{
    EXPECT_EQ(Timeline()
                  .Crash({5, 10, "3"})
                  .Pause({11, 15, "3"})
                  .Report({6, 10, "3"}, MISSING)
                  .Report({12, 15, "3"}, MISSING)
                  .Events(),
              Lines({"6.4 #1 opened 3 crashed",
                     "10 #1 closed 3 crashed",
                     "12.4 #1 opened 3 crashed, 2 times",
                     "15 #1 changed 3 crashed",
                     "15 #1 closed 3 crashed",
                     "15 #2 opened 3 paused",
                     "15 #2 closed 3 paused"}));
}

TEST(IncidentMerge, CrashesInARowAreRestartsOnlyIfAllAreShort)
{
    EXPECT_EQ(Timeline().Crash({5, 6, "3"}).Crash({7, 8, "3"}).Events().back(),
              "8 #1 closed 3 restarted, 2 times");
    EXPECT_EQ(Timeline()
                  .Crash({5, 6, "3"})
                  .Crash({7, 32, "3"})
                  .Report({8, 32, "3"}, MISSING)
                  .Events()
                  .back(),
              "32 #1 closed 3 crashed, 2 times");
    EXPECT_EQ(
        Timeline().Crash({5, 30, "3"}).Report({6, 30, "3"}, MISSING).Crash({31, 32, "3"}).Events(),
        Lines({"6.4 #1 opened 3 crashed",
               "30 #1 closed 3 crashed",
               "32 #2 opened 3 restarted",
               "32 #2 closed 3 restarted"}));
}

TEST(IncidentMerge, ACutGrowsByAServerThatComesBackBehindIt)
{
    EXPECT_EQ(Timeline()
                  .Crash({1, 20, "2"})
                  .CutPaths({5, 30, "12", "345"})
                  .CutPaths({5, 30, "345", "12"})
                  .Report({6, 30, "1", "345"}, MISSING)
                  .Events(),
              Lines({"6.4 #1 opened 1 cut off from 3, 4, 5",
                     "20 #2 opened 2 was down",
                     "20 #2 closed 2 was down",
                     "21.2 #1 changed 1, 2 cut off from 3, 4, 5",
                     "30 #1 closed 1, 2 cut off from 3, 4, 5"}));
}

TEST(IncidentMerge, AServerStaysCutOffWhenAPeerComesBack)
{
    EXPECT_EQ(Timeline()
                  .Crash({1, 20, "2"})
                  .CutPaths({5, 30, "3"})
                  .CutPaths({5, 30, "1245", "3"})
                  .Report({6, 30, "3"}, MISSING)
                  .Events(),
              Lines({"6.4 #1 opened 3 cut off from 1, 4, 5",
                     "20 #2 opened 2 was down",
                     "20 #2 closed 2 was down",
                     "21.2 #1 changed 3 cut off from 1, 2, 4, 5",
                     "30 #1 closed 3 cut off from 1, 2, 4, 5"}));
}

TEST(IncidentMerge, AllServersDownStandsForTheLastOneUntilThatIsTold)
{
    EXPECT_EQ(Timeline().Crash({5, 10, "1234"}).Crash({5, 60, "5"}).Events(),
              Lines({"5.9 #1 opened all servers down",
                     "11.1 #1 closed all servers down",
                     "11.1 #2 opened 5 crashed"}));
}

TEST(IncidentMerge, ACutThatComesBackIsOneIncidentWithACount)
{
    Timeline timeline;
    for (const double from : {5, 11, 50})
    {
        timeline.CutPaths({from, from + 3, "1", "2"})
            .Report({from + 1, from + 3, "1", "2"}, MISSING);
    }
    timeline.CutPaths({20, 23, "1", "3"}).Report({21, 23, "1", "3"}, MISSING);
    EXPECT_EQ(timeline.Events(),
              Lines({"6.4 #1 opened 2 does not hear 1",
                     "8 #1 closed 2 does not hear 1",
                     "12.4 #1 opened 2 does not hear 1 (2 times)",
                     "14 #1 closed 2 does not hear 1 (2 times)",
                     "21.4 #2 opened 3 does not hear 1",
                     "23 #2 closed 3 does not hear 1",
                     "51.4 #1 opened 2 does not hear 1 (3 times)",
                     "53 #1 closed 2 does not hear 1 (3 times)"}));
}

TEST(IncidentMerge, AFewLostHeartbeatsAreNoPartOfACut)
{
    EXPECT_EQ(Timeline()
                  .CutPaths({5, 10, "1", "23"})
                  .CutPaths({5, 5.5, "4", "5"})
                  .Report({6, 10, "1", "23"}, MISSING)
                  .Events(),
              Lines({"6.4 #1 opened 2, 3 do not hear 1", "10 #1 closed 2, 3 do not hear 1"}));
}

TEST(IncidentMerge, OneObserverNeedsAWhileForALinkOrALie)
{
    EXPECT_EQ(Timeline().Report({2, 3, "2", "1"}, SLOW_LINK).Events(), Lines());
    EXPECT_EQ(Timeline().Report({2, 5, "2", "1"}, SLOW_LINK).Events(),
              Lines({"3.5 #1 opened link 1-2 slow", "7.3 #1 closed link 1-2 slow"}));
    EXPECT_EQ(Timeline().Report({2, 8, "2", "1"}, SLOW_DISK).Events(), Lines());
    EXPECT_EQ(Timeline().Report({2, 3, "2", "1"}, LYING).Events(), Lines());
    EXPECT_EQ(Timeline().Report({2, 5, "2", "1"}, LYING).Events(),
              Lines({"4 #1 opened 2 byzantine", "7.1 #1 closed 2 byzantine"}));
}

TEST(IncidentMerge, OneObserverDoesNotSufficeForALinkThatLosesNoMoreThanTheOthers)
{
    Timeline alone = Timeline().Report({8, 12, "2", "1"}, SLOW_LINK);
    EXPECT_EQ(alone.Lose({0, 60, "12", "12"}).Events().at(0), "9.5 #1 opened link 1-2 slow");
    EXPECT_EQ(alone.Lose({0, 60, "12345"}).Events(), Lines());
}

TEST(IncidentMerge, SlownessTakesMostOfTheRunningObserversOrBothEndsOfALink)
{
    EXPECT_EQ(Timeline().Report({2, 8, "2345", "1"}, SLOW).Events(), Lines());
    EXPECT_EQ(Timeline().Report({2, 60, "3", "12"}, SLOW_DISK).Events(), Lines());
    EXPECT_EQ(Timeline().Report({2, 60, "3", "124"}, SLOW_DISK).Events(),
              Lines({"2.7 #1 opened 3 slow: disk"}));
    EXPECT_EQ(Timeline().Crash({1, 60, "2"}).Report({5, 60, "3", "12"}, SLOW).Events(), Lines());
    EXPECT_EQ(Timeline().Report({2, 60, "12", "12"}, SLOW).Events(),
              Lines({"3.5 #1 opened link 1-2 slow"}));
}

TEST(IncidentMerge, ABottleneckIsOneIncidentThatKeepsItsNumber)
{
    for (const Finding& finding : {SLOW_LINK, SLOW})
    {
        Timeline timeline;
        for (const double from : {5, 35})
        {
            timeline.Delay({from, from + 5, "135", "24"})
                .Report({from + 1, from + 5, "135", "24"}, finding);
        }
        EXPECT_EQ(timeline.Events(),
                  Lines({"7.5 #1 opened paths between 1, 3, 5 and 2, 4 slow",
                         "12.3 #1 closed paths between 1, 3, 5 and 2, 4 slow",
                         "37.5 #1 opened paths between 1, 3, 5 and 2, 4 slow (2 times)",
                         "42.3 #1 closed paths between 1, 3, 5 and 2, 4 slow (2 times)"}));
    }
}

TEST(IncidentMerge, AServersLinkIsBlamedOnlyIfAllOfItsPathsAreSlow)
{
    const Timeline reported = Timeline().Report({6, 60, "3", "124"}, SLOW_LINK);
    EXPECT_EQ(Timeline(reported).Delay({5, 60, "3"}).Events(),
              Lines({"6.7 #1 opened 3 slow: link"}));
    EXPECT_EQ(Timeline(reported).Delay({5, 60, "3", "124"}).Events(),
              Lines({"7.5 #1 opened links 1-3, 2-3, 3-4 slow"}));
}

TEST(IncidentMerge, LinksThatAreSlowTogetherAreOneIncidentIfTheyTouch)
{
    const Timeline one = Timeline().Report({2, 60, "12", "12"}, SLOW);
    EXPECT_EQ(Timeline(one).Report({3, 60, "13", "13"}, SLOW).Events().back().substr(4),
              "#1 changed links 1-2, 1-3 slow");
    EXPECT_EQ(Timeline(one).Report({3, 60, "34", "34"}, SLOW).Events().back(),
              "4.5 #2 opened link 3-4 slow");
    EXPECT_EQ(Timeline(one).Report({20, 60, "13", "13"}, SLOW).Events().back(),
              "21.5 #2 opened link 1-3 slow");
}

TEST(IncidentMerge, AShortSilenceIsPartOfTheSlownessThatExplainsIt)
{
    const auto paused = [](Finding finding, double until) {
        return Timeline()
            .Report({2, 60, "3"}, finding)
            .Pause({10, until, "3"})
            .Report({10.3, until, "3"}, MISSING)
            .Events()
            .size();
    };
    EXPECT_LT(paused(SLOW_PROCESSOR, 11.5), paused(SLOW_DISK, 11.5));
    EXPECT_EQ(paused(SLOW_PROCESSOR, 15), paused(SLOW_DISK, 15));
    const auto cut = [](Finding finding, double until) {
        return Timeline()
            .Report({2, 60, "3"}, finding)
            .CutPaths({10, until, "3", "1"})
            .Report({10.3, until, "3", "1"}, MISSING)
            .Events()
            .size();
    };
    EXPECT_LT(cut(SLOW_LINK, 11.5), cut(SLOW_DISK, 11.5));
    EXPECT_EQ(cut(SLOW_LINK, 15), cut(SLOW_DISK, 15));
}

TEST(IncidentMerge, SlownessThatBeginsWithACutDoesNotHideIt)
{
    const Lines events = Timeline()
                             .CutPaths({10, 11.5, "3", "1"})
                             .Report({10, 13, "3", "245"}, SLOW_LINK)
                             .Report({10.8, 11.5, "3", "1"}, MISSING)
                             .Events();
    ASSERT_GE(events.size(), 2U);
    EXPECT_TRUE(events[0].ends_with("opened 3 slow: link")) << events[0];
    EXPECT_TRUE(events[1].ends_with("opened 1 does not hear 3")) << events[1];
}

TEST(IncidentMerge, ASlowLinkThatComesBackKeepsItsNumber)
{
    EXPECT_EQ(
        Timeline().Report({2, 6, "3"}, SLOW_LINK).Report({40, 60, "3"}, SLOW_LINK).Events().back(),
        "40.4 #1 opened 3 slow: link, 2 times");
    EXPECT_EQ(Timeline()
                  .Report({2, 6, "12", "12"}, SLOW)
                  .Report({40, 60, "12", "12"}, SLOW)
                  .Events()
                  .back(),
              "41.5 #1 opened link 1-2 slow (2 times)");
}

TEST(IncidentMerge, ShortBreaksAreBridgedAndFlickersDropped)
{
    EXPECT_EQ(Timeline()
                  .Report({2, 4, "3"}, SLOW)
                  .Report({5, 8, "3"}, SLOW)
                  .Report({15, 15.2, "3"}, SLOW)
                  .Events(),
              Lines({"2.4 #1 opened 3 slow", "10.3 #1 closed 3 slow"}));
}

TEST(IncidentMerge, OnlyALastingChangeOfTheCauseIsANewIncident)
{
    const Timeline disk = Timeline().Report({2, 60, "3"}, SLOW_DISK);
    EXPECT_EQ(Timeline(disk).Report({6, 7, "3"}, SLOW_MEMORY).Events(),
              Lines({"2.4 #1 opened 3 slow: disk"}));
    EXPECT_EQ(Timeline(disk).Report({6, 60, "3"}, SLOW_MEMORY).Events(),
              Lines({"2.4 #1 opened 3 slow: disk",
                     "7.3 #2 opened 3 slow: memory",
                     "9.3 #1 closed 3 slow: disk"}));
}

TEST(IncidentMerge, ACauseKeepsItsIncidentUntilTheServerHasRecovered)
{
    const Timeline first = Timeline().Report({2, 10, "3"}, SLOW_DISK);
    EXPECT_EQ(Timeline(first).Report({24, 60, "3"}, SLOW_DISK).Events().back(),
              "24.4 #1 opened 3 slow: disk");
    EXPECT_EQ(Timeline(first).Report({26, 60, "3"}, SLOW_DISK).Events().back(),
              "26.4 #2 opened 3 slow: disk");
    EXPECT_EQ(Timeline(first).Crash({15, 16, "3"}).Report({20, 60, "3"}, SLOW_DISK).Events().back(),
              "20.4 #3 opened 3 slow: disk");
}

TEST(IncidentMerge, AWarningEndsTheSlownessBeforeIt)
{
    EXPECT_EQ(Timeline().Report({2, 6, "1"}, SLOW_MEMORY).Report({6, 60, "1"}, NO_MEMORY).Events(),
              Lines({"2.4 #1 opened 1 slow: memory",
                     "6.5 #1 closed 1 slow: memory",
                     "6.5 #2 opened 1 about to crash: memory"}));
}

TEST(IncidentMerge, TheTimeLeftIsThatOfAStraightLineAndIsRenewedWhenItDiffersMuch)
{
    Timeline slow = Timeline().Report({30, 60, "1"}, SLOW_MEMORY);
    EXPECT_EQ(slow.Leak([](double time) { return time / 100; }).Events(),
              Lines({"30.4 #1 opened 1 slow: memory | memory, empty in 70 s at this rate"}));
    EXPECT_EQ(slow.Leak([](double) { return 0.8; }).Events(),
              Lines({"30.4 #1 opened 1 slow: memory"}));
    EXPECT_EQ(slow.Leak([](double time) { return time < 40 ? time / 100 : 0; }).Events().at(1),
              "40.1 #1 changed 1 slow: memory");
    const Lines faster =
        slow.Leak([](double time) { return std::min(std::max(time / 100, (time - 32) / 20), 1.0); })
            .Events();
    ASSERT_GE(faster.size(), 2U);
    EXPECT_EQ(faster[1], "44.1 #1 changed 1 slow: memory | memory, empty in 26 s at this rate");
}
