// SPDX-License-Identifier: MIT
#include "fault-table.h"

#include "model/environment/host/nanos.h"
#include "plain-words.h"
#include "programs/judge/incident-claims.h"

#include <algorithm>
#include <map>
#include <utility>

namespace ns3
{

namespace
{

using judge::JudgedIncident;

constexpr const char* NOTHING = "-";
constexpr std::size_t MOST_ROWS_WITHOUT_FAULT = 10;

struct Row
{
    std::string time;
    std::string fault;
    std::string suspected;
    std::string diagnosis;
    std::string known;
    std::string newLeader;
};

/** Rows by their time. Those of one fault stay together, since they have the same key. */
using Rows = std::multimap<faults::Nanos, Row>;

/** To suspect a slow, paused or byzantine server is a false positive, which is not timed. */
std::string
SuspectedAfter(const FaultOutcome& outcome, const std::string& detector)
{
    const bool isCrash = outcome.expectedClass == "crashed";
    if (detector.empty() || outcome.pairs.empty() ||
        (!isCrash && outcome.expectedClass != "partitioned"))
    {
        return NOTHING;
    }
    const FaultNotice& notice = outcome.suspected.at(detector);
    if (!notice.median)
    {
        return "MISSED";
    }
    // The median of a few early observers would flatter. Of a cut, many have nothing to notice.
    const bool isMostlyMissed = isCrash && 2 * notice.noticed < notice.observers;
    return RoundedSeconds(*notice.median) +
           (isMostlyMissed ? " (" + OutOf(notice.noticed, notice.observers) + ")" : "");
}

/** Counts from the fault's start, also where the leader went on for a while. */
std::string
NewLeaderAfter(const FaultOutcome& outcome, const ClusterOutages* outages)
{
    const auto failover = outages != nullptr ? outages->failovers[outcome.place] : std::nullopt;
    if (!failover)
    {
        return NOTHING;
    }
    const faults::Nanos delay = failover->start + failover->Length() - outcome.fault.span.start;
    return (failover->isDone ? "" : "none in ") + RoundedSeconds(ToTime(delay));
}

std::string
DiagnosisOf(const JudgedIncident& judged)
{
    if (judged.IsMissed())
    {
        return "MISSED";
    }
    const std::string words = WordsOfIncident(judged.incident);
    if (judged.outcome == "wrong")
    {
        return (judged.isBaseless ? "FALSE: " : "WRONG: ") + words;
    }
    const std::string lead =
        judged.lead ? " (" + RoundedSeconds(ToTime(*judged.lead)) + " before it did)" : "";
    return (judged.outcome == "partly right" ? "PARTLY RIGHT: " : "") + words + lead +
           (judged.isBaseless ? ", once FALSE" : "");
}

void
AddFault(Rows& rows,
         const FaultOutcome& outcome,
         const FaultColumns& columns,
         const std::vector<const JudgedIncident*>& incidents)
{
    const faults::Nanos start = outcome.fault.span.start;
    Row row{judge::InTenths(start),
            WordsOfFault(outcome.fault),
            SuspectedAfter(outcome, columns.detector),
            "none expected",
            NOTHING,
            NewLeaderAfter(outcome, columns.outages)};
    if (incidents.empty())
    {
        rows.emplace(start, row);
    }
    for (const JudgedIncident* judged : incidents)
    {
        const bool isFirst = judged == incidents.front();
        if (judged->outcome == "repeated" && !isFirst && !judged->isBaseless)
        {
            continue;
        }
        row.diagnosis = DiagnosisOf(*judged);
        if (judged->IsMissed() && !isFirst)
        {
            row.diagnosis += " from " + judge::InTenths(judged->incident.span.start) + " s on";
        }
        const bool isTimed = judged->delay && *judged->concerns.begin() == outcome.place;
        row.known = isTimed ? RoundedSeconds(ToTime(*judged->delay)) : NOTHING;
        rows.emplace(start, std::exchange(row, {}));
    }
}

void
AddIncidentsWithoutFault(Rows& rows, const std::vector<const JudgedIncident*>& incidents)
{
    for (std::size_t i = 0; i < std::min(incidents.size(), MOST_ROWS_WITHOUT_FAULT); ++i)
    {
        const JudgedIncident& judged = *incidents[i];
        const faults::Nanos start = judged.incident.span.start;
        // A healthy host may pause, and a network may fail by itself.
        const char* fault = judged.truth == "wrong: no fault" ? "none" : "not injected";
        rows.emplace(
            start,
            Row{judge::InTenths(start), fault, NOTHING, DiagnosisOf(judged), NOTHING, NOTHING});
    }
    if (incidents.size() > MOST_ROWS_WITHOUT_FAULT)
    {
        const std::size_t more = incidents.size() - MOST_ROWS_WITHOUT_FAULT;
        rows.emplace(faults::Nanos::max(),
                     Row{"", "not injected", "", "and " + std::to_string(more) + " more", "", ""});
    }
}

std::vector<std::string>
CellsOf(const Row& row, const FaultColumns& columns)
{
    std::vector<std::string> cells{row.time, row.fault};
    if (!columns.detector.empty())
    {
        cells.push_back(row.suspected);
    }
    if (columns.diagnosis != nullptr)
    {
        cells.insert(cells.end(), {row.diagnosis, row.known});
    }
    if (columns.outages != nullptr)
    {
        cells.push_back(row.newLeader);
    }
    return cells;
}

} // namespace

TextTable
TableOfFaults(const std::vector<FaultOutcome>& faults, const FaultColumns& columns)
{
    std::map<std::size_t, std::vector<const JudgedIncident*>> ofFault; // by its place in the log
    for (const FaultOutcome& outcome : faults)
    {
        ofFault.try_emplace(outcome.place);
    }
    std::vector<const JudgedIncident*> withoutFault;
    const std::vector<JudgedIncident> none;
    for (const JudgedIncident& judged : columns.diagnosis ? columns.diagnosis->rows : none)
    {
        bool hasFault = false;
        for (const std::size_t place : judged.concerns)
        {
            if (const auto own = ofFault.find(place); own != ofFault.end())
            {
                own->second.push_back(&judged);
                hasFault = true;
            }
        }
        if (!hasFault)
        {
            withoutFault.push_back(&judged);
        }
    }

    Rows rows;
    for (const FaultOutcome& outcome : faults)
    {
        AddFault(rows, outcome, columns, ofFault.at(outcome.place));
    }
    AddIncidentsWithoutFault(rows, withoutFault);
    TextTable table{CellsOf(
        {"time, s", "fault", "suspected after", "diagnosis", "known after", "new leader after"},
        columns)};
    for (const auto& [time, row] : rows)
    {
        table.push_back(CellsOf(row, columns));
    }
    return table;
}

} // namespace ns3
