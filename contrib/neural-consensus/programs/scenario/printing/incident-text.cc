// SPDX-License-Identifier: MIT
#include "incident-text.h"

#include "explanation-text.h"
#include "model/codec/format.h"
#include "model/detector/diagnosis/incident-confidence.h"
#include "model/environment/host/nanos.h"
#include "programs/files/print-table.h"
#include "programs/files/row-writer.h"
#include "programs/files/short-words.h"
#include "programs/judge/incident-claims.h"

#include <map>
#include <set>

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
        target += Format("{}{}-{}", target.empty() ? "" : "/", low, high);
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

/** Prints when a resource was first seen to run out, for the first incidents of that kind. */
void
PrintTimesLeft(std::ostream& out, const IncidentTable& table)
{
    constexpr std::size_t MOST_LINES = 3;
    std::set<uint32_t> told;
    for (const IncidentEvent& event : table.events)
    {
        const neural::Incident& incident = event.incident;
        if (incident.timeLeft && told.size() < MOST_LINES && told.insert(incident.number).second)
        {
            out << "Server " << incident.server << " at " << judge::InTenths(ToNanos(event.time))
                << " s: " << neural::DescribeTimeLeft(incident) << '\n';
        }
    }
}

/** Writes the columns class, target, cause and proven. */
void
WriteFact(std::ostream& out, const neural::Incident& incident)
{
    out << detection::FailureClassName(incident.failureClass) << ',' << TargetOf(incident) << ','
        << neural::FailureCauseName(incident.cause) << ','
        << (incident.detail == neural::Incident::Detail::PROVEN);
}

constexpr const char* COLUMNS_OF_INCIDENTS =
    "start_s,end_s,detector,class,target,cause,proven,diagnosis,outcome,truth,baseless,faults,"
    "known_s,incident";

void
WriteJudged(std::ostream& out, const std::string& detector, const judge::JudgedIncident& judged)
{
    const neural::Incident& incident = judged.incident;
    const bool isTold = !judged.IsMissed();
    out << faults::FormatSeconds(incident.span.start) << ','
        << faults::FormatSeconds(incident.span.end) << ',' << FormatFileText(detector) << ',';
    WriteFact(out, incident);
    out << ',' << (isTold ? FormatFileText(neural::Describe(incident)) : "") << ','
        << judged.outcome << ',' << FormatFileText(judged.truth) << ',' << judged.isBaseless << ','
        << FaultRowsOf(judged) << ',' << (isTold ? faults::FormatSeconds(incident.known) : "")
        << ',' << (isTold ? std::to_string(incident.number) : "");
}

void
WriteIncidents(std::ostream& out, const std::vector<IncidentTable>& tables)
{
    out << COLUMNS_OF_INCIDENTS << ",congested,confidence\n";
    for (const IncidentTable& table : tables)
    {
        for (const judge::JudgedIncident& judged : table.rows)
        {
            WriteJudged(out, table.detector, judged);
            out << ',' << judged.isCongested << ','
                << (judged.IsMissed() ? "" : FormatFigure(judged.incident.confidence)) << '\n';
        }
    }
}

void
WriteIncidentSpells(std::ostream& out, const std::vector<IncidentTable>& tables)
{
    out << COLUMNS_OF_INCIDENTS
        << ",opened_s,closed_s,congested,false_s,confidence,kind,overlaps\n";
    for (const IncidentTable& table : tables)
    {
        for (const JudgedSpell& spell : table.spells)
        {
            WriteJudged(out, table.detector, spell);
            out << ',' << faults::FormatSeconds(spell.open.start) << ','
                << faults::FormatSeconds(spell.open.end) << ',' << spell.isCongested << ','
                << faults::FormatSeconds(spell.FalseTime()) << ','
                << FormatFigure(spell.incident.confidence) << ',' << neural::KindOf(spell.incident)
                << ',' << spell.incident.overlaps << '\n';
        }
    }
}

void
WriteIncidentLog(std::ostream& out, const std::vector<IncidentTable>& tables)
{
    std::multimap<Time, const IncidentEvent*> events;
    for (const IncidentTable& table : tables)
    {
        for (const IncidentEvent& event : table.events)
        {
            events.emplace(event.time, &event);
        }
    }
    out << "time_s,detector,incident,change,diagnosis,time_left_s,class,target,cause,proven\n";
    for (const auto& [time, event] : events)
    {
        const neural::Incident& incident = event->incident;
        out << faults::FormatSeconds(ToNanos(time)) << ',' << FormatFileText(event->detector) << ','
            << incident.number << ',' << neural::IncidentChangeName(event->change) << ','
            << FormatFileText(neural::Describe(incident)) << ','
            << (incident.timeLeft ? faults::FormatSeconds(*incident.timeLeft) : "") << ',';
        WriteFact(out, incident);
        out << '\n';
    }
}

} // namespace

std::string
TellOutcomes(const DiagnosisCounts& counts)
{
    const std::size_t wrong = counts.openings - counts.right - counts.partlyRight;
    return Format("{} right", counts.right) +
           (counts.partlyRight > 0 ? Format(", {} partly right", counts.partlyRight) : "") +
           (wrong > 0 ? Format(", {} wrong", wrong) : "");
}

std::string
TellUnidentifiable(const DiagnosisCounts& counts)
{
    const std::string faint = Counted(counts.faint, "fault was", "faults were") + " too faint";
    const std::string alike =
        Counted(counts.lookAlike, "fault looks", "faults look") + " like another one";
    return counts.lookAlike == 0 ? (counts.faint == 0 ? "" : faint)
           : counts.faint == 0   ? alike
                                 : faint + ", and " + alike;
}

void
PrintIncidents(std::ostream& out, const IncidentTable& table)
{
    constexpr std::size_t MOST_ROWS = 15;
    const std::string notInjected = "no injected fault";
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
        const bool hasNoFault = judged.truth == "wrong: no fault";
        ++outcomes[hasNoFault ? notInjected : judged.outcome];
        if (const auto [start, end] = judged.incident.span; cells.size() <= MOST_ROWS)
        {
            cells.push_back({judge::InTenths(start) + "-" + judge::InTenths(end),
                             judged.IsMissed() ? "-" : neural::Describe(judged.incident),
                             hasNoFault ? notInjected : judged.truth});
        }
    }
    PrintTable(out, cells);
    if (table.rows.size() > MOST_ROWS)
    {
        out << "and " << table.rows.size() - MOST_ROWS
            << " more in incidents.csv. In all: " << outcomes["right"] << " right, "
            << outcomes["repeated"] << " repeated, " << outcomes["partly right"]
            << " partly right, " << outcomes["wrong"] << " wrong, " << outcomes[notInjected]
            << " with " << notInjected << ", " << outcomes["missed"] << " missed\n";
    }
    const DiagnosisCounts counts = CountsOf(table);
    if (counts.right < counts.openings)
    {
        out << "Spells: " << TellOutcomes(counts) << '\n';
    }
    if (counts.congested > 0)
    {
        out << "Spells that congestion explains: " << counts.congested << '\n';
    }
    if (counts.falseTime > Nanos{} || counts.falseIncidents > 0)
    {
        out << "False spells: " << counts.falseIncidents << " of " << counts.openings
            << ". False time: " << judge::InTenths(counts.falseTime) << " s in all\n";
    }
    PrintTimesLeft(out, table);
    PrintExplanations(out, table, MOST_ROWS);
}

void
WriteIncidentFiles(const std::string& folder, const std::vector<IncidentTable>& tables)
{
    for (const auto& [name, write] : {std::pair("/incidents.csv", &WriteIncidents),
                                      {"/incident-spells.csv", &WriteIncidentSpells},
                                      {"/incident-log.csv", &WriteIncidentLog},
                                      {"/explanations.csv", &WriteExplanations},
                                      {"/spell-explanations.csv", &WriteSpellExplanations},
                                      {"/cluster-scores.csv", &WriteClusterScores}})
    {
        AtomicFile file(folder + name);
        write(file.Stream(), tables);
        file.Commit();
    }
}

} // namespace ns3
