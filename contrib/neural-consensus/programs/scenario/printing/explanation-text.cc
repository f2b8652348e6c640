// SPDX-License-Identifier: MIT
#include "explanation-text.h"

#include "model/codec/format.h"
#include "model/codec/text-values.h"
#include "programs/files/row-writer.h"
#include "programs/judge/incident-claims.h"

#include <cmath>
#include <ranges>
#include <utility>

namespace ns3
{

namespace
{

constexpr const char* COLUMNS_OF_EXPLANATIONS =
    "detector,incident,rank,measurement,value,usual,unit,share,usual_low,usual_high,server,"
    "observers,time_s,score,score_without,score_without_others,text\n";

void
WriteExplanationsOf(std::ostream& out,
                    const std::string& detector,
                    const neural::Incident& incident)
{
    constexpr double NONE = neural::Explanation::NONE;
    const auto scores = incident.scores.value_or({NONE, NONE, NONE});
    for (const auto [index, each] : std::views::enumerate(incident.explanations))
    {
        const auto observers = each.observers |
                               std::views::transform([](auto id) { return std::to_string(id); }) |
                               std::ranges::to<std::vector>();
        out << codec::Join(std::array{FormatFileText(detector),
                                      std::to_string(incident.number),
                                      std::to_string(index + 1),
                                      each.measurement,
                                      FormatFigure(each.value),
                                      FormatFigure(each.usual),
                                      each.unit,
                                      FormatFigure(each.share),
                                      FormatFigure(each.usualLow),
                                      FormatFigure(each.usualHigh),
                                      each.server == 0 ? "" : std::to_string(each.server),
                                      codec::Join(observers, "/"),
                                      faults::FormatSeconds(incident.known),
                                      FormatFigure(scores.actual),
                                      FormatFigure(scores.without),
                                      FormatFigure(scores.withoutOthers),
                                      FormatFileText(neural::Describe(each))},
                           ",")
            << '\n';
    }
}

} // namespace

std::string
FormatFigure(double figure)
{
    return std::isnan(figure) ? "" : Format("{:.5g}", figure);
}

void
PrintExplanations(std::ostream& out, const IncidentTable& table, std::size_t rows)
{
    const char* title = "\nWhy they were opened:\n";
    for (const judge::JudgedIncident& judged : table.rows | std::views::take(rows))
    {
        const neural::Incident& incident = judged.incident;
        if (!incident.explanations.empty())
        {
            out << Format("{}  {} s, {} (confidence {:.0f} %)\n",
                          std::exchange(title, ""),
                          judge::InTenths(incident.known),
                          neural::Describe(incident),
                          100 * incident.confidence);
        }
        for (const neural::Explanation& each : incident.explanations)
        {
            out << "    " << neural::Describe(each) << '\n';
        }
    }
}

void
WriteExplanations(std::ostream& out, const std::vector<IncidentTable>& tables)
{
    out << COLUMNS_OF_EXPLANATIONS;
    for (const IncidentTable& table : tables)
    {
        for (const judge::JudgedIncident& judged : table.rows)
        {
            WriteExplanationsOf(out, table.detector, judged.incident);
        }
    }
}

void
WriteSpellExplanations(std::ostream& out, const std::vector<IncidentTable>& tables)
{
    out << COLUMNS_OF_EXPLANATIONS;
    for (const IncidentTable& table : tables)
    {
        for (const JudgedSpell& spell : table.spells)
        {
            WriteExplanationsOf(out, table.detector, spell.incident);
        }
    }
}

void
WriteClusterScores(std::ostream& out, const std::vector<IncidentTable>& tables)
{
    out << "time_s,detector,class,target,cause,score,threshold\n";
    for (const IncidentTable& table : tables)
    {
        for (const ScoreEvent& each : table.scores)
        {
            out << Format("{},{},{},{}{},{},{:.4g},{:.4g}\n",
                          FormatFileTime(each.time),
                          FormatFileText(table.detector),
                          each.isOfLie ? "byzantine" : "slow",
                          each.server,
                          each.peer == 0 ? "" : Format("-{}", each.peer),
                          neural::FailureCauseName(each.cause),
                          each.score,
                          each.threshold);
        }
    }
}

} // namespace ns3
