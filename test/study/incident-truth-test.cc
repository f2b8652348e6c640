// SPDX-License-Identifier: MIT
#include "study/scenario/incident-truth.h"

#include <gtest/gtest.h>

TEST(IncidentTruth, ComparesClassPlaceCauseAndTime)
{
    using namespace ns3;
    using namespace std::chrono_literals;
    using faults::FaultKind;
    using Cause = neural::FailureCause;
    using Class = neural::FailureClass;

    struct Case
    {
        FaultKind kind; //!< of server 2 of three, from 10 to 20 s
        std::string detail;
        neural::Incident incident;
        std::string truth;
    };

    const std::vector<Case> cases{
        {FaultKind::HOST_CRASH, "", {11s, 20s, Class::CRASHED, 2, {}}, "right, after 1.0 s;"},
        {FaultKind::HOST_CRASH, "", {11s, 20s, Class::SLOW, 2, {}}, "wrong: 2 crashed;"},
        {FaultKind::HOST_CRASH,
         "",
         {11s, 20s, Class::CRASHED, 3, {}},
         "missed: 2 crashed;wrong: no fault;"},
        {FaultKind::HOST_CRASH,
         "",
         {25s, 30s, Class::CRASHED, 2, {}},
         "missed: 2 crashed;wrong: no fault;"},
        {FaultKind::SLOW_DISK,
         "",
         {11s, 20s, Class::SLOW, 2, {}, Cause::LINK},
         "partly right: 2 slow: disk;"},
        {FaultKind::SLOW_DISK,
         "",
         {5s, 20s, Class::SLOW, 2, {}},
         "partly right: only from 10.0 s;"},
        {FaultKind::BLACKOUT,
         "",
         {11s, 20s, Class::PARTITIONED, 0, {{1, 2}}},
         "partly right: 2 cut off from 1, 3;"},
        {FaultKind::DEGRADE,
         "resource=heap,ended=crash",
         {17s, 20s, Class::PRE_FAILURE, 2, {}, Cause::MEMORY},
         "right, 3.0 s before the crash;"},
        {FaultKind::DEGRADE,
         "resource=heap,ended=recovery",
         {17s, 20s, Class::PRE_FAILURE, 2, {}},
         "wrong: only slow;"},
        {FaultKind::SLOW_DISK,
         "",
         {11s, 50s, Class::SLOW, 2, {}},
         "partly right: only until 20.0 s;"},
        {FaultKind::PAUSE, "", {11s, 20s, Class::CRASHED, 2, {}}, "partly right: 2 paused;"},
        {FaultKind::CLOCK_SKEW, "", {11s, 20s, Class::SLOW, 2, {}}, "wrong: no fault;"},
    };
    for (const Case& c : cases)
    {
        faults::FaultLog log;
        log.faults.push_back({{10s, 20s}, c.kind, "2", c.detail, 2, {}});
        std::string truth;
        for (const JudgedIncident& judged :
             JudgeIncidents({c.incident}, log, {{1, 2}, {2, 3}}, 60s))
        {
            truth += judged.truth + ";";
        }
        EXPECT_EQ(truth, c.truth);
    }
}

TEST(IncidentTruth, ALongCutCountsOnceOnTheLinksThatShowItAndItsRestIsMissed)
{
    using namespace ns3;
    using namespace std::chrono_literals;
    faults::FaultLog log;
    log.faults.push_back(
        {{10s, 90s}, faults::FaultKind::PARTITION, "1", "", 1, {{1, 2}, {1, 3}, {1, 4}}});
    log.downs.push_back({{5s, std::nullopt}, 3, true, std::nullopt});
    constexpr auto CUT = neural::FailureClass::PARTITIONED;
    std::string truth;
    for (const JudgedIncident& judged :
         JudgeIncidents({{11s, 20s, CUT, 0, {{1, 2}}}, {30s, 40s, CUT, 0, {{1, 2}}}},
                        log,
                        {{1, 2}, {1, 3}},
                        100s))
    {
        truth += InTenths(judged.incident.start) + " " + judged.truth + ";";
    }
    EXPECT_EQ(truth,
              "11.0 right, after 1.0 s;30.0 the same fault again;40.0 missed: 1 cut off from 2;");
}
