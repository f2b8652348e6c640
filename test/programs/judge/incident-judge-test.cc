// SPDX-License-Identifier: MIT
#include "faulty-run.h"

#include <gtest/gtest.h>

using namespace ns3::judge;
using ns3::Nanos;
using namespace std::chrono_literals;
using nctest::FaultyRun;
using ns3::neural::Incident;
using Cause = ns3::neural::FailureCause;
using Class = ns3::neural::FailureClass;

namespace
{

struct JudgeCase
{
    std::string plan;
    std::vector<Incident> incidents;
    std::string truth;
};

Incident
CutOff(TimeSpan span, uint32_t server, const std::vector<uint32_t>& peers)
{
    Incident cut{span, Class::PARTITIONED};
    for (const uint32_t peer : peers)
    {
        cut.paths.insert({{server, peer}, {peer, server}});
    }
    return cut;
}

/** Unless a case says otherwise, an incident has its words from its start. */
std::vector<JudgedIncident>
Judged(std::vector<Incident> incidents, const ClusterTruth& truth)
{
    for (Incident& incident : incidents)
    {
        incident.known = std::max(incident.known, incident.span.start);
    }
    return JudgeIncidents(incidents, truth).rows;
}

Incident
KnownAt(Nanos time, Incident incident)
{
    incident.known = time;
    return incident;
}

Incident
With(Incident::Detail detail, Incident incident)
{
    incident.detail = detail;
    return incident;
}

void
ExpectTruths(const std::vector<JudgeCase>& cases, const NaturalSilences& silences = {})
{
    for (const JudgeCase& c : cases)
    {
        std::string truth;
        for (const JudgedIncident& row : Judged(c.incidents, FaultyRun(c.plan, silences).truth))
        {
            truth += (truth.empty() ? "" : "; ") + row.truth;
            const bool isWrongWhenHealthy = c.plan.empty() && row.outcome == "wrong";
            EXPECT_EQ(row.isBaseless,
                      isWrongWhenHealthy || row.truth.find("no fault") != std::string::npos);
        }
        EXPECT_EQ(truth, c.truth) << c.plan;
    }
}

} // namespace

TEST(IncidentJudge, ComparesClassPlaceCauseAndTime)
{
    const std::string crash = "host-crash@10s+10s:node=2";
    const std::string disk = "slow-disk@10s+10s:node=2";
    ExpectTruths({
        {crash, {{{11s, 20s}, Class::CRASHED, 2}}, "right, after 1.0 s"},
        {crash, {KnownAt(14s, {{11s, 20s}, Class::CRASHED, 2})}, "right, after 4.0 s"},
        {crash, {{{11s, 20s}, Class::SLOW, 2}}, "wrong: 2 crashed"},
        {crash, {{{11s, 20s}, Class::CRASHED, 3}}, "missed: 2 crashed; wrong: no fault"},
        {crash, {{{25s, 30s}, Class::CRASHED, 2}}, "missed: 2 crashed; wrong: no fault"},
        {disk, {{{11s, 20s}, Class::SLOW, 2, {}, Cause::LINK}}, "partly right: 2 slow: disk"},
        {disk, {{{5s, 20s}, Class::SLOW, 2}}, "partly right: only from 10.0 s"},
        {disk, {{{11s, 50s}, Class::SLOW, 2}}, "partly right: only until 20.0 s"},
        {disk, {{{17s, 20s}, Class::PRE_FAILURE, 2}}, "wrong: only slow"},
        {"blackout@10s+10s:node=2",
         {CutOff({11s, 20s}, 2, {1})},
         "partly right: 2 cut off from 1, 3, 4, 5"},
        {"partition@10s+10s:cut=1>2",
         {CutOff({11s, 20s}, 2, {1})},
         "partly right: 2 does not hear 1"},
        {"omission@10s+10s:node=2,to=3",
         {{{11s, 20s}, Class::SLOW, 2}},
         "partly right: link 2-3 slow"},
        {"pause@10s+10s:node=2",
         {{{11s, 20s}, Class::CRASHED, 2}},
         "partly right: 2 paused (looks like another fault)"},
        {"clock-skew@10s+10s:node=2", {{{11s, 20s}, Class::SLOW, 2}}, "wrong: no fault"},
    });
}

TEST(IncidentJudge, AWarningCountsFromItsCrash)
{
    const FaultyRun run("degrade@10s+20s:node=2,resource=memory,outcome=crash");
    const Nanos crash = run.log.downs.at(0).span.start;
    for (const auto& [known, truth] : {std::pair(crash - 3s, "right, 3.0 s before the crash"),
                                       std::pair(crash, "wrong: too late")})
    {
        const Incident warning =
            KnownAt(known, {{known - 1s, crash + 1s}, Class::PRE_FAILURE, 2, {}, Cause::MEMORY});
        EXPECT_EQ(Judged({warning}, run.truth).at(0).truth, truth);
    }
}

TEST(IncidentJudge, GoesByTheStateOfTheClusterAndNotByOneFault)
{
    const std::string twoRules = "partition@10s+10s:cut=1-2 partition@10s+10s:cut=1-3";
    ExpectTruths({
        {twoRules, {CutOff({11s, 20s}, 1, {2, 3})}, "right, after 1.0 s"},
        {twoRules, {}, "missed: 1 cut off from 2, 3"},
        {"slow-link@10s+10s:cut=1-2/1-3/1-4/1-5",
         {{{11s, 20s}, Class::SLOW, 1, {}, Cause::LINK}},
         "right, after 1.0 s"},
        {"slow-cpu@10s:node=2 host-crash@20s:node=2",
         {{{11s, 20s}, Class::SLOW, 2}, {{22s, 60s}, Class::CRASHED, 2}},
         "right, after 1.0 s; right, after 2.0 s"},
        {"host-crash@5s:node=2 partition@10s:node=2", {}, "missed: 2 crashed"},
        {"flapping@5s:cut=1-2,period=30s,duty=0.1",
         {CutOff({6s, 8s}, 1, {2}), CutOff({37s, 38s}, 1, {2})},
         "right, after 1.0 s; right, after 2.0 s"},
        {"partition@10s+10s:node=1 partition@20s+10s:cut=1-2",
         {CutOff({11s, 20100ms}, 1, {2, 3, 4, 5})},
         "right, after 1.0 s; missed: 1 cut off from 2"},
        {"host-crash@5s:node=3 partition@10s:cut=1-2/1-3",
         {CutOff({11s, 20s}, 1, {2}), CutOff({30s, 40s}, 1, {2})},
         "missed: 3 crashed; right, after 1.0 s; the same fault again; missed: 1 cut off from 2"},
    });
}

TEST(IncidentJudge, AnIncidentTellsOfNoFaultOfAnotherServerOnTheirSharedLink)
{
    ExpectTruths({
        {"omission@5s+20s:node=2,loss=0.001 slow-link@10s+10s:node=3,delay=200ms",
         {{{11s, 20s}, Class::SLOW, 3, {}, Cause::LINK}},
         "missed: 2 slow: link (too faint); right, after 1.0 s"},
        {"slow-link@10s+30s:node=2,delay=200ms slow-link@19s+21s:node=3,delay=200ms",
         {{{21s, 40s}, Class::SLOW, 2, {}, Cause::LINK},
          {{30s, 40s}, Class::SLOW, 3, {}, Cause::LINK}},
         "right, after 11.0 s; right, after 11.0 s"},
        {"partition@10s+30s:node=2 partition@19s+21s:node=3",
         {CutOff({21s, 40s}, 2, {1, 3, 4, 5}), CutOff({30s, 40s}, 3, {1, 2, 4, 5})},
         "right, after 11.0 s; right, after 11.0 s"},
    });
}

TEST(IncidentJudge, EachSpellOfAReopenedIncidentIsJudgedByItself)
{
    const auto spell = [](Nanos start, Nanos end) {
        Incident slow{{start, end}, Class::SLOW, 2, {}, Cause::DISK};
        slow.number = 1;
        return slow;
    };
    const std::string one = "slow-disk@20s+5s:node=2";
    ExpectTruths({
        {one, {spell(21s, 25s), spell(31s, 33s)}, "right, after 1.0 s; no fault at 31.0 s"},
        {one, {spell(10s, 12s), spell(22s, 25s)}, "right, after 2.0 s; no fault at 10.0 s"},
        {"", {spell(10s, 12s), spell(22s, 25s)}, "wrong: no fault"},
        {"slow-disk@5s+5s:node=2 slow-disk@13s+2s:node=2 " + one,
         {spell(6s, 10s), spell(21s, 25s)},
         "right, after 1.0 s; missed: 2 slow: disk"},
        {one + " slow-cpu@30s+5s:node=2",
         {spell(21s, 25s), spell(31s, 35s)},
         "right, after 1.0 s; missed: 2 slow: processor"},
    });
}

TEST(IncidentJudge, AFaultExplainsOnlyWhatItCanHaveCaused)
{
    ExpectTruths({
        {"slow-disk@10s:node=2",
         {CutOff({20s, 25s}, 2, {1})},
         "missed: 2 slow: disk; wrong: no fault"},
        {"partition@10s:cut=1-2/1-3",
         {{{20s, 25s}, Class::SLOW, 3}},
         "missed: 1 cut off from 2, 3; wrong: no fault"},
        {"host-crash@30s:node=2",
         {{{10s, 35s}, Class::BYZANTINE, 2}},
         "wrong: no fault; missed: 2 crashed"},
    });
}

TEST(IncidentJudge, ALateRestartNamesNoLongCrashAndAWarningMayOutlastTheRun)
{
    ExpectTruths({
        {"host-crash@10s+1s:node=2", {{{11s, 11s}, Class::CRASHED, 2}}, "right, after 1.0 s"},
        {"host-crash@10s+9s:node=2",
         {{{19s, 19s}, Class::CRASHED, 2}},
         "partly right: 2 crashed, until 19.0 s"},
        {"degrade@55s+60s:node=2",
         {{{58s, 60s}, Class::PRE_FAILURE, 2}},
         "partly right: the run ends first"},
    });
}

TEST(IncidentJudge, WordsAboutAnOutageHaveToBeTrueWhenTheyAreSaid)
{
    const std::string crash = "host-crash@10s+25s:node=2";
    const Incident told{{11s, 35s}, Class::CRASHED, 2};
    const Incident restart = With(Incident::Detail::RESTARTED, told);
    ExpectTruths({
        {crash, {KnownAt(34s, told)}, "right, after 24.0 s"},
        {crash, {KnownAt(35100ms, told)}, "wrong: 2 ran again from 35.0 s"},
        {crash, {KnownAt(35100ms, restart)}, "wrong: 2 was down for 25.0 s"},
        {"host-crash@33s+2s:node=2",
         {KnownAt(35100ms, With(Incident::Detail::RESTARTED, {{34s, 35s}, Class::CRASHED, 2}))},
         "right, after 2.1 s"},
        {"pause@10s+25s:node=2", {told}, "partly right: 2 paused (looks like another fault)"},
        {"pause@10s+25s:node=2", {KnownAt(35100ms, told)}, "wrong: 2 ran again from 35.0 s"},
    });
}

TEST(IncidentJudge, AFaultThatTheEndOfTheRunCutsShortIsNotMissed)
{
    ExpectTruths({
        {"host-crash@55s:node=2", {}, "missed: 2 crashed"},
        {"host-crash@56s:node=2", {}, ""},
        {"host-crash@56s+9s:node=2", {}, ""},
        {"host-crash@56s+3s:node=2", {}, "missed: 2 crashed"},
        {"flapping@29s:cut=1-2,period=30s,duty=0.1", {}, "missed: 1 cut off from 2"},
    });
}

TEST(IncidentJudge, MissingVotesAreRightIfTheyAreWithheldOrLost)
{
    const std::vector<Incident> votes{
        With(Incident::Detail::VOTES_MISSING, {{13s, 20s}, Class::SLOW, 4})};
    ExpectTruths({
        {"byzantine-vote-withholding@10s+10s:node=4", votes, "right, after 3.0 s"},
        {"omission@10s+10s:node=4", votes, "right, after 3.0 s"},
        {"omission@10s+10s:node=4,to=1", votes, "right, after 3.0 s"},
        {"omission@10s+10s:node=4,direction=in", votes, "partly right: 4 slow: link"},
        {"disk-stall@10s+10s:node=4", votes, "partly right: 4 slow: disk"},
        {"host-crash@10s+10s:node=4", votes, "wrong: 4 crashed"},
        {"omission@10s+10s:node=3", votes, "missed: 3 slow: link; wrong: no fault"},
    });
}

TEST(IncidentJudge, AFaultOfARemovedServerIsNotMissed)
{
    const FaultyRun run("host-crash@10s:node=4 host-crash@30s:node=5 partition@40s+9s:node=1");
    const RemovedTimes removed{{4, TimeSet({20s, 60s})}, {5, TimeSet({20s, 60s})}};
    const ClusterTruth truth(run.labels,
                             {},
                             FaultyRun::AllPaths(),
                             ns3::neural::Profile::VITALS,
                             FaultyRun::SPAN,
                             removed);
    const std::vector<JudgedIncident> rows = Judged({CutOff({41s, 49s}, 1, {2, 3})}, truth);
    ASSERT_EQ(rows.size(), 2U);
    EXPECT_EQ(rows[0].truth, "missed: 4 crashed");
    EXPECT_EQ(rows[0].incident.span.end, 20s);
    EXPECT_EQ(rows[1].truth, "right, after 1.0 s");
}

TEST(IncidentJudge, ASilenceExplainsOnlyItsOwnPlaceAndTimeAndNoLie)
{
    NaturalSilences silences;
    silences.outages[{1, 2}] = silences.outages[{2, 1}] = TimeSet({10s, 13s});
    silences.pauses[4] = TimeSet({30s, 32s});
    ExpectTruths({{"", {}, ""},
                  {"", {CutOff({11s, 13s}, 1, {2})}, "right: an outage of the network"},
                  {"", {CutOff({11s, 13s}, 1, {3})}, "wrong: no fault"},
                  {"", {{{14s, 16s}, Class::SLOW, 2}}, "wrong: an outage of the network"},
                  {"", {{{15100ms, 16s}, Class::SLOW, 2}}, "wrong: no fault"},
                  {"", {{{5s, 16s}, Class::SLOW, 2}}, "wrong: no fault"},
                  {"", {{{11s, 13s}, Class::SLOW, 3}}, "wrong: no fault"},
                  {"", {{{11s, 13s}, Class::BYZANTINE, 2}}, "wrong: no fault"},
                  {"", {{{31s, 32s}, Class::CRASHED, 4}}, "partly right: 4 paused (not injected)"}},
                 silences);
}

TEST(NaturalSilences, LastASecondAndFivePeriodsAndHaveNoOtherCause)
{
    ns3::faults::FaultLog log;
    log.cuts.push_back({{30s, 35s}, {1, 2}});
    log.symptoms.push_back({{8s, 25s}, 1, {}, false, "cpu", 20ms, 0, {}, false, {}}); // too weak
    TimeSet gaps;
    for (const TimeSpan gap :
         {TimeSpan{5s, 5900ms}, {10s, 12s}, {20s, 23s}, {30s, 36200ms}, {40s, 44100ms}})
    {
        gaps.Add(gap);
    }
    for (const auto& [period, length] : {std::pair(100ms, 5s), std::pair(500ms, 3s)})
    {
        const NaturalSilences found = FindNaturalSilences({{{1, 2}, gaps}},
                                                          {{{40s, 44s}, 2}, {{50s, 50900ms}, 2}},
                                                          log,
                                                          {2, period, 600ms},
                                                          60s);
        EXPECT_EQ(found.outages.at({1, 2}).Length(), length);
        EXPECT_EQ(found.pauses.at(2).Length(), 4s);
    }
}

TEST(IncidentJudge, CountsTheTimeByWhichAnIncidentOutlastsItsCauses)
{
    const std::vector<std::tuple<const char*, Nanos, Nanos>> cases{
        {"slow-disk@5s+5s:node=2", 20s, 0s},
        {"slow-disk@5s+5s:node=2", 60s, 40s},
        {"slow-cpu@5s+5s:node=2", 60s, 40s},
        {"slow-disk@5s+5s:node=2 slow-disk@40s+15s:node=2", 60s, 18s},
        {"slow-disk@5s+5s:node=2 slow-disk@40s+15s:node=3", 60s, 40s},
    };
    for (const auto& [plan, end, overstay] : cases)
    {
        const Incident open{{6s, end}, Class::SLOW, 2, {}, Cause::DISK};
        const JudgedIncident spell = JudgeIncidents({open}, FaultyRun(plan).truth).spells.at(0);
        EXPECT_FALSE(spell.isBaseless) << plan;
        EXPECT_EQ(spell.overstay, overstay) << plan;
    }
}

TEST(IncidentJudge, LetsANaturalPauseExcuseOnlyItsClassAndTime)
{
    const NaturalSilences pause{{}, {{2, TimeSet({10s, 12s})}}};
    const auto judge = [&pause](const char* plan, const Incident& incident) {
        return JudgeIncidents({incident}, FaultyRun(plan, pause).truth).spells.at(0);
    };
    EXPECT_EQ(judge("", {{11s, 60s}, Class::SLOW, 2, {}, Cause::DISK}).overstay, 38s);
    const Incident cut = CutOff({11s, 13s}, 2, {1, 3, 4, 5});
    EXPECT_TRUE(judge("", cut).isBaseless);
    EXPECT_FALSE(judge("slow-cpu@5s+10s:node=2", cut).isBaseless);
}
