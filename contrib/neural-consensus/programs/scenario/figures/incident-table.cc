// SPDX-License-Identifier: MIT
#include "incident-table.h"

#include "incident-spells.h"
#include "model/environment/host/nanos.h"
#include "programs/files/short-words.h"

#include <algorithm>
#include <ranges>

namespace ns3
{

namespace
{

/** @return the number of faults whose rows all have this mark, which no right one has */
std::size_t
CountFaultsWithMark(const IncidentTable& table, std::string_view mark)
{
    std::map<std::size_t, bool> hasMark;
    for (const judge::JudgedIncident& judged : table.rows)
    {
        for (const std::size_t place : judged.faults)
        {
            bool& has = hasMark.try_emplace(place, true).first->second;
            has = has && judged.truth.contains(mark);
        }
    }
    return std::ranges::count(hasMark | std::views::values, true);
}

/** A row has the time at which its words were first known, and gets the reasons of that time. */
void
ExplainByFirstSpell(neural::Incident& row, const std::vector<neural::Incident>& spells)
{
    const auto first = std::ranges::find_if(spells, [&row](const neural::Incident& spell) {
        return spell.number == row.number && spell.known == row.known;
    });
    if (first != spells.end())
    {
        row.TakeExplanationsOf(*first);
    }
}

} // namespace

std::map<std::size_t, std::string>
OutcomesOfFaults(const IncidentTable& table)
{
    std::map<std::size_t, std::string> outcomes;
    for (const judge::JudgedIncident& judged : table.rows)
    {
        for (const std::size_t place : judged.faults)
        {
            outcomes[place] = BetterOutcome(outcomes[place], judged.outcome);
        }
    }
    return outcomes;
}

DiagnosisCounts
CountsOf(const IncidentTable& table)
{
    DiagnosisCounts counts;
    for (const auto& [place, outcome] : OutcomesOfFaults(table))
    {
        ++counts.faults;
        counts.correct += outcome == "right" ? 1 : 0;
    }
    counts.faint = CountFaultsWithMark(table, judge::TOO_FAINT);
    counts.lookAlike = CountFaultsWithMark(table, judge::LOOKS_ALIKE);
    for (const JudgedSpell& spell : table.spells)
    {
        counts.right += spell.outcome == "right" || spell.outcome == "repeated" ? 1 : 0;
        counts.partlyRight += spell.outcome == "partly right" ? 1 : 0;
        counts.congested += spell.isCongested ? 1 : 0;
        counts.falseIncidents += spell.isBaseless ? 1 : 0;
        counts.falseTime += spell.FalseTime();
        counts.overstay += spell.isBaseless ? Nanos{} : spell.FalseTime();
        ++counts.openings;
    }
    return counts;
}

IncidentTable
TableOf(const std::string& detector,
        std::vector<IncidentEvent> events,
        const judge::ClusterTruth& truth,
        Nanos end)
{
    while (!events.empty() && ToNanos(events.back().time) > end)
    {
        events.pop_back();
    }
    const std::vector<IncidentSpell> spells = SpellsOf(events, end);
    std::vector<neural::Incident> claimed;
    claimed.reserve(spells.size());
    for (const IncidentSpell& spell : spells)
    {
        claimed.push_back(spell.incident);
    }
    judge::Judgement judgement = judge::JudgeIncidents(claimed, truth);
    for (judge::JudgedIncident& row : judgement.rows)
    {
        ExplainByFirstSpell(row.incident, claimed);
    }
    IncidentTable table{detector, std::move(events), std::move(judgement.rows), {}};
    for (std::size_t i = 0; i < spells.size(); ++i)
    {
        table.spells.push_back(
            {std::move(judgement.spells[i]), spells[i].open, spells[i].addedTimes});
    }
    return table;
}

} // namespace ns3
