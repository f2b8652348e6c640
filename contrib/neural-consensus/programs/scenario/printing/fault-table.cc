// SPDX-License-Identifier: MIT
#include "fault-table.h"

#include "model/environment/host/nanos.h"
#include "plain-words.h"
#include "programs/judge/incident-claims.h"

#include <algorithm>
#include <set>

namespace ns3
{

namespace
{

constexpr const char* NOTHING = "-";
constexpr std::size_t MOST_ROWS_WITHOUT_FAULT = 10;

/** The cells of one printed line. */
struct Line
{
    std::string time;
    std::string fault;
    std::string suspected;
    std::string diagnosis;
    std::string known;
    std::string newLeader;
};

/** Any fault may raise a suspicion, but only a crash or a cut has to. */
std::string
SuspectedAfter(const FaultOutcome& outcome, const std::string& detector)
{
    if (detector.empty() || outcome.suspected.at(detector).observers == 0)
    {
        return NOTHING;
    }
    const FaultNotice& notice = outcome.suspected.at(detector);
    const bool isCut = outcome.expectedClass == "partitioned";
    if (!notice.median)
    {
        return isCut || outcome.expectedClass == "crashed" ? "MISSED" : NOTHING;
    }
    // The median of a few early observers would flatter. Of a cut, many have nothing to notice.
    const bool isMostlyMissed = !isCut && 2 * notice.noticed < notice.observers;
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
    const Nanos delay = failover->start + failover->Length() - outcome.fault.span.start;
    return (failover->isDone ? "" : "none in ") + RoundedSeconds(ToTime(delay));
}

IncidentCells
CellsWithoutIncident(const FaultOutcome& outcome, Nanos end)
{
    const Nanos start = outcome.fault.span.start;
    if (!outcome.expectedClass.empty() && judge::IsCutShort(outcome.fault, start, end))
    {
        return {{start, start}, "the run ended first", "", "It began in the last 5 s of the run."};
    }
    return {{start, start},
            "none expected",
            "",
            outcome.expectedClass.empty()
                ? "A fault of this kind has no class."
                : "It was too brief, other faults hid it, or its server was removed."};
}

std::vector<std::string>
CellsOf(const Line& line, const FaultColumns& columns)
{
    std::vector<std::string> cells{line.time, line.fault};
    if (!columns.detector.empty())
    {
        cells.push_back(line.suspected);
    }
    if (columns.diagnosis != nullptr)
    {
        cells.insert(cells.end(), {line.diagnosis, line.known});
    }
    if (columns.outages != nullptr)
    {
        cells.push_back(line.newLeader);
    }
    return cells;
}

} // namespace

std::vector<FaultRow>
RowsOfFaults(const std::vector<FaultOutcome>& faults, const FaultColumns& columns)
{
    std::set<std::size_t> injected;
    for (const FaultOutcome& outcome : faults)
    {
        injected.insert(outcome.place);
    }
    DiagnosisCells cells =
        columns.diagnosis ? CellsOfDiagnosis(*columns.diagnosis, injected) : DiagnosisCells();
    std::vector<FaultRow> rows;
    for (const FaultOutcome& outcome : faults)
    {
        std::vector<IncidentCells>& incidents = cells.ofFault[outcome.place];
        const IncidentCells unscored = CellsWithoutIncident(outcome, columns.end);
        if (incidents.empty())
        {
            incidents.push_back(unscored);
        }
        rows.push_back(
            {outcome.fault.span.start,
             outcome.place,
             WordsOfFault(faults::FaultKindName(outcome.fault.kind), outcome.fault.target),
             SuspectedAfter(outcome, columns.detector),
             NewLeaderAfter(outcome, columns.outages),
             incidents,
             unscored.why});
    }
    for (IncidentCells& each : cells.withoutFault)
    {
        FaultRow row{each.span.start, std::nullopt, each.origin, NOTHING, NOTHING, {}};
        const auto partition = std::ranges::find_if(columns.partitions, [&](const auto& outcome) {
            return each.concerns.contains(outcome.place);
        });
        if (partition != columns.partitions.end())
        {
            row.suspected = SuspectedAfter(*partition, columns.detector);
            row.newLeader = NewLeaderAfter(*partition, columns.outages);
        }
        row.incidents.push_back(std::move(each));
        rows.push_back(std::move(row));
    }
    std::ranges::stable_sort(rows, [](const FaultRow& a, const FaultRow& b) {
        return a.start < b.start;
    });
    return rows;
}

std::string
KnownAfter(const IncidentCells& cells)
{
    return cells.delay ? RoundedSeconds(ToTime(*cells.delay)) : NOTHING;
}

TextTable
TableOfFaults(const std::vector<FaultOutcome>& faults, const FaultColumns& columns)
{
    TextTable table{CellsOf(
        {"time, s", "fault", "suspected after", "diagnosis", "known after", "new leader after"},
        columns)};
    std::size_t withoutFault = 0;
    for (const FaultRow& row : RowsOfFaults(faults, columns))
    {
        if (!row.place && ++withoutFault > MOST_ROWS_WITHOUT_FAULT)
        {
            continue;
        }
        Line line{judge::InTenths(row.start), row.fault, row.suspected, "", "", row.newLeader};
        for (const IncidentCells& cells : row.incidents)
        {
            line.diagnosis = cells.diagnosis;
            line.known = KnownAfter(cells);
            table.push_back(CellsOf(line, columns));
            line = {};
        }
    }
    if (withoutFault > MOST_ROWS_WITHOUT_FAULT)
    {
        const std::string more = std::to_string(withoutFault - MOST_ROWS_WITHOUT_FAULT);
        table.push_back(CellsOf({"", "", "", "and " + more + " more", "", ""}, columns));
    }
    return table;
}

} // namespace ns3
