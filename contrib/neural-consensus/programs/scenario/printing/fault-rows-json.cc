// SPDX-License-Identifier: MIT
#include "fault-rows-json.h"

#include "model/detector/diagnosis/cluster-view.h"
#include "model/environment/host/nanos.h"
#include "programs/files/short-words.h"

#include <nlohmann/json.hpp>

/**
 * @file
 * The key `brief` of summary.json has what a report shows first, in the words of `--brief`. These
 * words are for people, and may change. It is a list with an entry for the detector of the printed
 * table, and one for each other `detector` that diagnoses. An entry has the sentences `verdicts`
 * and `remarks`, and the `rows` of its table. A row lacks the keys that do not apply to its run:
 * - `number`, `fault`, `start_s`: the fault's row in `faults.csv`, its name and its start; `number`
 *   is null for an incident without an injected fault, which also has `end_s`, and `open_s`
 *   for the time that it was open
 * - `faults`: for such an incident, the numbers of the partitions that the network made and that it
 *   concerns
 * - `suspected_after`, `new_leader_after`: as printed
 * - `incidents`: for each printed line, its `diagnosis`, its `known_after`, and `why` it is missing
 *   or not right; `counted_from_s` if the fault could show only later than it began
 * - `outcome`: as in `incidents.csv`, or `false`, or `not scored` with `why_not_scored`
 * - `late_requests`, `longest_wait`: what the fault cost the clients
 */

namespace ns3
{

namespace
{

using Json = nlohmann::ordered_json;

/** @param outcomes of the faults that are scored, by their places */
void
AddDiagnosis(const FaultRow& row, const std::map<std::size_t, std::string>& outcomes, Json& cells)
{
    if (row.place)
    {
        const auto outcome = outcomes.find(*row.place);
        cells["outcome"] = outcome != outcomes.end() ? outcome->second : "not scored";
        if (outcome == outcomes.end())
        {
            cells["why_not_scored"] = row.whyNotScored;
        }
    }
    else
    {
        cells["end_s"] = InSeconds(row.incidents.front().span.end);
        cells["open_s"] = InSeconds(row.incidents.front().open);
        cells["outcome"] = row.incidents.front().outcome;
        for (const std::size_t place : row.incidents.front().concerns)
        {
            cells["faults"].push_back(place + 1);
        }
    }
    for (const IncidentCells& each : row.incidents)
    {
        cells["incidents"].push_back(
            {{"diagnosis", each.diagnosis}, {"known_after", KnownAfter(each)}, {"why", each.why}});
        if (row.place && each.delay &&
            each.known - *each.delay > row.start + neural::DIAGNOSIS_STEP)
        {
            cells["incidents"].back()["counted_from_s"] = InSeconds(each.known - *each.delay);
        }
    }
}

void
AddCost(const FaultCost& cost, Json& cells)
{
    cells["late_requests"] = OutOf(cost.late, cost.requests);
    cells["longest_wait"] = cost.requests > 0 ? RoundedSeconds(ToTime(cost.longestWait)) : "-";
}

} // namespace

Json
DescribeRows(const std::vector<FaultOutcome>& faults,
             const FaultColumns& columns,
             const std::vector<FaultCost>& costs)
{
    const auto outcomes = columns.diagnosis != nullptr ? OutcomesOfFaults(*columns.diagnosis)
                                                       : std::map<std::size_t, std::string>();
    Json rows = Json::array();
    for (const FaultRow& row : RowsOfFaults(faults, columns))
    {
        Json cells = {{"start_s", InSeconds(row.start)},
                      {"number", row.place ? Json(*row.place + 1) : Json()},
                      {"fault", row.fault}};
        if (!columns.detector.empty())
        {
            cells["suspected_after"] = row.suspected;
        }
        if (columns.diagnosis != nullptr)
        {
            AddDiagnosis(row, outcomes, cells);
        }
        if (columns.outages != nullptr)
        {
            cells["new_leader_after"] = row.newLeader;
        }
        if (row.place && !costs.empty())
        {
            AddCost(costs[*row.place], cells);
        }
        rows.push_back(std::move(cells));
    }
    return rows;
}

} // namespace ns3
