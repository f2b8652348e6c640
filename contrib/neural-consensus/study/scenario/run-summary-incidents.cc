// SPDX-License-Identifier: MIT
// The diagnosis of a run, in the terminal and in incidents.csv.

#include "model/host/nanos.h"
#include "print-table.h"
#include "run-summary.h"
#include "study/files/row-writer.h"

#include <algorithm>

namespace ns3
{

namespace
{

/** @return the server, or the links as 1-2/1-3 */
std::string
TargetOf(const neural::Incident& incident)
{
    std::string target = incident.server != 0 ? std::to_string(incident.server) : "";
    for (const auto& [low, high] : incident.links)
    {
        target += (target.empty() ? "" : "/") + std::to_string(low) + "-" + std::to_string(high);
    }
    return target;
}

} // namespace

std::vector<JudgedIncident>
RunSummary::IncidentsOf(const std::string& detector) const
{
    std::set<neural::Link> watched;
    for (const auto& [observer, target] : m_qos.GetPairs())
    {
        watched.insert(std::minmax(observer, target));
    }
    std::vector<neural::Incident> incidents;
    if (const auto found = m_record.diagnoses.find(detector); found != m_record.diagnoses.end())
    {
        incidents = found->second.Incidents();
    }
    return JudgeIncidents(incidents, m_log, watched, ToNanos(m_qos.GetSpan().end));
}

void
RunSummary::PrintIncidents(std::ostream& out, const std::string& detector) const
{
    constexpr std::size_t MOST_ROWS = 15;
    const std::vector<JudgedIncident> all = IncidentsOf(detector);
    out << "\nDiagnosis by " << detector << (all.empty() ? ": no incident\n" : ":\n\n");
    if (all.empty())
    {
        return;
    }
    std::vector<std::vector<std::string>> table{{"time, s", "diagnosis", "truth"}};
    std::map<std::string, std::size_t> outcomes;
    for (const JudgedIncident& judged : all)
    {
        ++outcomes[judged.outcome];
        if (table.size() <= MOST_ROWS)
        {
            table.push_back({InTenths(judged.incident.start) + "-" + InTenths(judged.incident.end),
                             judged.IsMissed() ? "-" : neural::Describe(judged.incident),
                             judged.truth});
        }
    }
    PrintTable(out, table);
    if (all.size() > MOST_ROWS)
    {
        out << "and " << all.size() - MOST_ROWS
            << " more in incidents.csv. In all: " << outcomes["right"] << " right, "
            << outcomes["partly right"] << " partly right, " << outcomes["wrong"] << " wrong, "
            << outcomes["missed"] << " missed\n";
    }
}

void
RunSummary::WriteIncidents(std::ostream& out) const
{
    out << "start_s,end_s,detector,class,target,cause,proven,diagnosis,outcome,truth\n";
    for (const std::string& detector : m_classifiers)
    {
        for (const JudgedIncident& judged : IncidentsOf(detector))
        {
            const neural::Incident& incident = judged.incident;
            out << faults::FormatSeconds(incident.start) << ','
                << faults::FormatSeconds(incident.end) << ',' << FormatFileText(detector) << ','
                << detection::FailureClassName(incident.failureClass) << ',' << TargetOf(incident)
                << ',' << neural::FailureCauseName(incident.cause) << ',' << incident.isProven
                << ',' << (judged.IsMissed() ? "" : FormatFileText(neural::Describe(incident)))
                << ',' << judged.outcome << ',' << FormatFileText(judged.truth) << '\n';
        }
    }
}

} // namespace ns3
