// SPDX-License-Identifier: MIT
// Merge and judge together, where each running observer reports its true label.

#include "faulty-run.h"
#include "model/detector/diagnosis/incident-merge.h"
#include "model/detector/observer/signs-of-life.h"
#include "programs/scenario/figures/incident-table.h"

#include <algorithm>
#include <cstdlib>
#include <gtest/gtest.h>
#include <random>

using namespace ns3::judge;
using namespace ns3::neural;
using ns3::Nanos;
using namespace std::chrono_literals;
using nctest::FaultyRun;

namespace
{

constexpr auto TICK = 100ms;

struct PerfectObservers
{
    explicit PerfectObservers(const std::string& plan)
        : run(plan, {}, [this](uint32_t, auto& monitor) {
              ListenToSignsOfLife(monitor,
                                  [this](const SignOfLife& sign) { signs.push_back(sign); });
          })
    {
        Contacts contacts(FaultyRun::SERVERS, paths, TICK);
        IncidentMerge merge(contacts);
        std::vector<ns3::IncidentEvent> events;
        auto sign = signs.begin();
        for (Nanos now = TICK; now < FaultyRun::SPAN.end; now += TICK)
        {
            for (; sign != signs.end() && sign->time < now; ++sign)
            {
                contacts.Take(*sign);
            }
            for (const auto& [change, incident] : merge.Step({{}, now}))
            {
                events.push_back({ns3::NanoSeconds(now.count()), "", change, incident});
            }
            for (const Path path : paths)
            {
                Report(now, path, merge.GetReports());
            }
        }
        rows = ns3::TableOf("", events, run.truth, FaultyRun::SPAN.end).rows;
        for (const JudgedIncident& row : rows)
        {
            if (!row.IsMissed())
            {
                incidents.push_back(row.incident);
            }
        }
    }

    void Report(Nanos time, Path path, Reports& reports)
    {
        const auto label = run.labels.At(time, path.to, path.from);
        if (run.labels.History().DownAt(time, path.to))
        {
            reports.TakeStart(time, path.to);
        }
        else if (!std::string(label.label).empty())
        {
            const Finding finding{ParseFailureClass(label.label), CauseOfSubtype(label.subtype)};
            reports.Take(time, path, finding);
            // A stopped server is told as that, and not as one behind a cut.
            const bool isPaused = run.labels.History().IsPaused(time, path.from);
            if (label.identifiableVitals && finding.first != FailureClass::HEALTHY && !isPaused)
            {
                identifiable[{path, finding}].Add({time, time + TICK});
            }
        }
    }

    std::string Table() const
    {
        std::string text;
        for (const JudgedIncident& row : rows)
        {
            text += "\n" + InTenths(row.incident.span.start) + "-" +
                    InTenths(row.incident.span.end) + " " + Describe(row.incident) + " | " +
                    row.truth;
        }
        return text;
    }

    std::set<Path> paths{FaultyRun::AllPaths()};
    std::vector<SignOfLife> signs;
    FaultyRun run;
    std::map<std::pair<Path, Finding>, TimeSet> identifiable;
    std::vector<JudgedIncident> rows;
    std::vector<Incident> incidents;
};

/** Six faults between 5 and 40 s, which may meet on any server. # is a server, and % a peer. */
std::string
OverlappingPlan(uint32_t seed)
{
    const std::vector<std::string> forms{"host-crash:node=#",
                                         "process-crash:node=#",
                                         "pause:node=#",
                                         "blackout:node=#",
                                         "partition:node=#,direction=in",
                                         "partition:node=#,direction=out",
                                         "partition:cut=#-%",
                                         "partition:cut=#>%",
                                         "partition:groups=1.2|3.4.5",
                                         "partition:groups=1.3|2.4|5",
                                         "flapping:node=#,period=4s",
                                         "slow-cpu:node=#",
                                         "slow-disk:node=#",
                                         "disk-stall:node=#",
                                         "slow-link:node=#",
                                         "slow-link:cut=#-%",
                                         "omission:node=#,loss=0.1",
                                         "omission:node=#,to=%,loss=0.1",
                                         "degrade:node=#,resource=memory,down=3s",
                                         "degrade:node=#,resource=disk,down=1s",
                                         "byzantine-lying:node=#",
                                         "byzantine-lying:node=#,to=%",
                                         "clock-skew:node=#"};
    std::mt19937 random(seed);
    std::string plan;
    for (int i = 0; i < 6; ++i)
    {
        std::string fault = forms[random() % forms.size()];
        const uint32_t server = random() % 5;
        std::replace(fault.begin(), fault.end(), '#', static_cast<char>('1' + server));
        std::replace(fault.begin(),
                     fault.end(),
                     '%',
                     static_cast<char>('1' + (server + 1 + random() % 4) % 5));
        const std::string start = "@" + std::to_string(5000 + random() % 20000) + "ms";
        plan += fault.insert(fault.find(':'),
                             start + "+" + std::to_string(1000 + random() % 14000) + "ms") +
                " ";
    }
    return plan;
}

bool
Names(const Incident& incident, Path path, Finding finding)
{
    const bool isLink = finding == Finding(FailureClass::SLOW, FailureCause::LINK);
    const bool hasPlace = incident.server == path.from || (isLink && incident.server == path.to) ||
                          incident.paths.count(path) + incident.paths.count(path.Reversed()) > 0;
    const bool isSlowLink = incident.server == 0 && incident.failureClass == FailureClass::SLOW;
    return hasPlace && Finding(incident.failureClass,
                               isSlowLink ? FailureCause::LINK : incident.cause) == finding;
}

/** @return the incident at other times, and on each server or in each class that the plan spares */
std::vector<Incident>
Falsified(const Incident& incident, const std::string& plan)
{
    std::vector<Incident> all(3, incident);
    all[0].span.start = 2s;
    all[1].span.end = 60s;
    all[2].span = {55s, 58s};
    for (uint32_t server = 1; incident.server != 0 && server <= FaultyRun::SERVERS; ++server)
    {
        const auto isNamedAfter = [&](const std::string& sign) {
            return plan.find(sign + std::to_string(server)) != std::string::npos;
        };
        if (!isNamedAfter("=") && !isNamedAfter("-"))
        {
            all.emplace_back(incident).server = server;
        }
    }
    if (incident.server != 0 && plan.find("byzantine") == std::string::npos)
    {
        all.push_back({incident.span, FailureClass::BYZANTINE, incident.server});
    }
    if (incident.server == 0 && plan.find("crash") == std::string::npos &&
        plan.find("degrade") == std::string::npos)
    {
        all.push_back({incident.span, FailureClass::CRASHED, incident.paths.begin()->from});
    }
    if (incident.cause != FailureCause::NONE && plan.find("memory") == std::string::npos)
    {
        all.emplace_back(incident).cause = FailureCause::MEMORY;
    }
    return all;
}

} // namespace

TEST(PerfectObservers, TellIncidentsAsAnOperatorWould)
{
    const std::vector<std::pair<std::string, std::string>> cases{
        {"partition@10s:cut=1-2 partition@50s:node=5",
         "10-60 1 cut off from 2. 50-60 5 cut off from 1, 2, 3, 4. "},
        {"partition@10s+10s:node=1 partition@21s+9s:node=2",
         "10-20 1 cut off from 2, 3, 4, 5. 21-30 2 cut off from 1, 3, 4, 5. "},
        {"partition@10s:node=1 partition@40s:node=2",
         "10-60 1 cut off from 2, 3, 4, 5. 40-60 2 cut off from 1, 3, 4, 5. "},
        {"partition@10s+30s:groups=1.2|3.4.5 host-crash@20s:node=2",
         "10-40 1, 2 cut off from 3, 4, 5. 20-60 2 crashed. "},
        {"blackout@10s+10s:node=1 blackout@10s+10s:node=4", "10-20 split into 1 | 4 | 2, 3, 5. "},
        {"partition@10s+10s:cut=2>1/3>1", "10-20 1 does not hear 2, 3. "},
        {"partition@10s+10s:cut=1>2/1>3", "10-20 2, 3 do not hear 1. "},
        {"partition@10s+10s:cut=1-2/4>3", "10-20 links 1-2, 4>3 cut. "},
        {"partition@10s+1.8s:cut=1>3 partition@10.3s+10s:node=5",
         "10-11 links 1>3, 1-5, 2-5, 3-5, 4-5 cut. 12-20 5 cut off from 1, 2, 3, 4. "},
        {"flapping@10s+10s:cut=1-2", "10-19 1 cut off from 2 (5 times). "},
        {"process-crash@10s+4s:node=3 process-crash@15s+4s:node=3", "10-19 3 crashed, 2 times. "},
        {"process-crash@10s+50ms:node=3", "10-10 3 restarted. "},
        {"pause@10s+5s:node=2", "10-15 2 paused. "},
        {"minority-crash@10s+20s:count=4 host-crash@10s+20s:node=random host-crash@20s:node=3",
         "10-30 all servers down. 10-60 3 crashed. "},
        {"slow-cpu@10s+10s:node=2 disk-stall@20s+30s:node=2",
         "10-21 2 slow: processor. 21-50 2 slow: disk. "},
    };
    for (const auto& [plan, expected] : cases)
    {
        const PerfectObservers observers(plan);
        std::string told;
        for (const JudgedIncident& row : observers.rows)
        {
            const auto [start, end] = row.incident.span;
            told += std::to_string(start / 1s) + "-" + std::to_string(end / 1s) + " " +
                    Describe(row.incident) + ". ";
            EXPECT_EQ(row.outcome, "right") << plan << observers.Table();
        }
        EXPECT_EQ(told, expected) << plan;
    }
}

TEST(PerfectObservers, AreRightAndCompleteInOverlappingFaultsAndTheJudgeNoticesForgeries)
{
    const char* asked = std::getenv("NC_PLANS");
    for (uint32_t seed = 1; seed <= (asked ? std::stoul(asked) : 40); ++seed)
    {
        const std::string plan = OverlappingPlan(seed);
        const PerfectObservers observers(plan);
        SCOPED_TRACE(plan + observers.Table());
        const std::vector<Incident>& incidents = observers.incidents;
        for (const JudgedIncident& row : observers.rows)
        {
            // One fault may hide another for a while, which is then told again.
            EXPECT_TRUE(row.outcome == "right" || row.outcome == "repeated" || row.IsMissed())
                << row.truth;
        }
        for (const auto& [fact, times] : observers.identifiable)
        {
            const TimeSet lasting = times.Lasting(2s + TICK); // from the first tick to the last
            for (const TimeSpan span : lasting.Spans())
            {
                const auto namesIt = [span, &seen = fact](const Incident& incident) {
                    return incident.span.Overlaps(span) && Names(incident, seen.first, seen.second);
                };
                EXPECT_TRUE(std::any_of(incidents.begin(), incidents.end(), namesIt))
                    << fact.first.to << " saw " << fact.first.from << " at "
                    << InTenths(span.start);
            }
        }
        for (const Incident& incident : incidents)
        {
            for (const Incident& forged : Falsified(incident, plan))
            {
                for (const JudgedIncident& row : JudgeIncidents({forged}, observers.run.truth).rows)
                {
                    EXPECT_NE(row.outcome, "right") << Describe(forged);
                }
            }
        }
    }
}
