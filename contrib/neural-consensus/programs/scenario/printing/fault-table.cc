// SPDX-License-Identifier: MIT
#include "fault-table.h"

#include "incident-cells.h"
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
    const faults::Nanos delay = failover->start + failover->Length() - outcome.fault.span.start;
    return (failover->isDone ? "" : "none in ") + RoundedSeconds(ToTime(delay));
}

void
AddFault(Rows& rows,
         const FaultOutcome& outcome,
         const FaultColumns& columns,
         const std::vector<IncidentCells>& incidents)
{
    const faults::Nanos start = outcome.fault.span.start;
    const bool isCutShort =
        !outcome.expectedClass.empty() && judge::IsCutShort(outcome.fault, start, columns.end);
    Row row{judge::InTenths(start),
            WordsOfFault(outcome.fault),
            SuspectedAfter(outcome, columns.detector),
            isCutShort ? "the run ended first" : "none expected",
            NOTHING,
            NewLeaderAfter(outcome, columns.outages)};
    if (incidents.empty())
    {
        rows.emplace(start, row);
    }
    for (const IncidentCells& cells : incidents)
    {
        row.diagnosis = cells.diagnosis;
        row.known = cells.delay ? RoundedSeconds(ToTime(*cells.delay)) : NOTHING;
        rows.emplace(start, std::exchange(row, {}));
    }
}

void
AddIncidentsWithoutFault(Rows& rows, const std::vector<IncidentCells>& incidents)
{
    for (std::size_t i = 0; i < std::min(incidents.size(), MOST_ROWS_WITHOUT_FAULT); ++i)
    {
        const auto& [start, diagnosis, delay, origin] = incidents[i];
        rows.emplace(start,
                     Row{judge::InTenths(start), origin, NOTHING, diagnosis, NOTHING, NOTHING});
    }
    if (incidents.size() > MOST_ROWS_WITHOUT_FAULT)
    {
        const std::size_t more = incidents.size() - MOST_ROWS_WITHOUT_FAULT;
        rows.emplace(faults::Nanos::max(),
                     Row{"", "", "", "and " + std::to_string(more) + " more", "", ""});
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
    std::set<std::size_t> injected;
    for (const FaultOutcome& outcome : faults)
    {
        injected.insert(outcome.place);
    }
    DiagnosisCells cells =
        columns.diagnosis ? CellsOfDiagnosis(*columns.diagnosis, injected) : DiagnosisCells();
    Rows rows;
    for (const FaultOutcome& outcome : faults)
    {
        AddFault(rows, outcome, columns, cells.ofFault[outcome.place]);
    }
    AddIncidentsWithoutFault(rows, cells.withoutFault);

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
