// SPDX-License-Identifier: MIT
#include "incident-table.h"

#include "print-table.h"
#include "study/files/row-writer.h"
#include "study/judge/incident-claims.h"

namespace ns3
{

namespace
{

/** @return the server, "all", or the links as 1-2/1-3 */
std::string
TargetOf(const neural::Incident& incident)
{
    if (incident.paths.empty())
    {
        return incident.server != 0 ? std::to_string(incident.server) : "all";
    }
    std::string target;
    for (const auto& [low, high] : neural::LinksOf(incident.paths))
    {
        target += (target.empty() ? "" : "/") + std::to_string(low) + "-" + std::to_string(high);
    }
    return target;
}

/** @return the rows of faults.csv, counted from 1, as 3/4 */
std::string
FaultRowsOf(const judge::JudgedIncident& judged)
{
    std::string rows;
    for (const std::size_t place : judged.faults)
    {
        rows += (rows.empty() ? "" : "/") + std::to_string(place + 1);
    }
    return rows;
}

} // namespace

void
PrintIncidents(std::ostream& out, const IncidentTable& table)
{
    constexpr std::size_t MOST_ROWS = 15;
    out << "\nDiagnosis by " << table.detector
        << (table.rows.empty() ? ": no incident\n" : ":\n\n");
    if (table.rows.empty())
    {
        return;
    }
    std::vector<std::vector<std::string>> cells{{"time, s", "diagnosis", "truth"}};
    std::map<std::string, std::size_t> outcomes;
    for (const judge::JudgedIncident& judged : table.rows)
    {
        ++outcomes[judged.outcome];
        if (const auto [start, end] = judged.incident.span; cells.size() <= MOST_ROWS)
        {
            cells.push_back({judge::InTenths(start) + "-" + judge::InTenths(end),
                             judged.IsMissed() ? "-" : neural::Describe(judged.incident),
                             judged.truth});
        }
    }
    PrintTable(out, cells);
    if (table.rows.size() > MOST_ROWS)
    {
        out << "and " << table.rows.size() - MOST_ROWS
            << " more in incidents.csv. In all: " << outcomes["right"] << " right, "
            << outcomes["repeated"] << " repeated, " << outcomes["partly right"]
            << " partly right, " << outcomes["wrong"] << " wrong, " << outcomes["missed"]
            << " missed\n";
    }
}

void
WriteIncidents(std::ostream& out, const std::vector<IncidentTable>& tables)
{
    out << "start_s,end_s,detector,class,target,cause,proven,diagnosis,outcome,truth,baseless,"
           "faults\n";
    for (const auto& [detector, rows] : tables)
    {
        for (const judge::JudgedIncident& judged : rows)
        {
            const neural::Incident& incident = judged.incident;
            out << faults::FormatSeconds(incident.span.start) << ','
                << faults::FormatSeconds(incident.span.end) << ',' << FormatFileText(detector)
                << ',' << detection::FailureClassName(incident.failureClass) << ','
                << TargetOf(incident) << ',' << neural::FailureCauseName(incident.cause) << ','
                << (incident.detail == neural::Incident::Detail::PROVEN) << ','
                << (judged.IsMissed() ? "" : FormatFileText(neural::Describe(incident))) << ','
                << judged.outcome << ',' << FormatFileText(judged.truth) << ',' << judged.isBaseless
                << ',' << FaultRowsOf(judged) << '\n';
        }
    }
}

} // namespace ns3
