// SPDX-License-Identifier: MIT
#include "incident-cells.h"

#include "model/codec/format.h"
#include "model/environment/host/nanos.h"
#include "plain-words.h"
#include "programs/judge/incident-claims.h"

#include <algorithm>

namespace ns3
{

namespace
{

using Spells = std::vector<const JudgedSpell*>;
using Misses = std::vector<const judge::JudgedIncident*>;

std::string
WordsOfSpell(const JudgedSpell& spell, uint32_t times)
{
    neural::Incident counted = spell.incident;
    counted.times = times;
    return WordsOfIncident(neural::Describe(counted), spell.outcome, spell.isBaseless);
}

/** @return the spells with equal words and marks together, in the order of their first ones */
std::vector<Spells>
GroupByWords(const Spells& spells)
{
    std::vector<Spells> groups;
    std::map<std::pair<std::string, bool>, std::size_t> places;
    for (const JudgedSpell* spell : spells)
    {
        const auto [place, isNew] =
            places.emplace(std::pair(WordsOfSpell(*spell, 1), spell->isCongested), groups.size());
        (isNew ? groups.emplace_back() : groups[place->second]).push_back(spell);
    }
    return groups;
}

/** @return in brackets, how early a warning was, or what is true in place of a spell's words */
std::string
RemarkOn(const JudgedSpell& spell)
{
    if (spell.outcome == "partly right")
    {
        return " (" + spell.truth.substr(spell.truth.find(": ") + 2) + ")";
    }
    return spell.lead ? " (" + RoundedSeconds(ToTime(*spell.lead)) + " before it did)" : "";
}

/** False and congested incidents count their openings, as the sums below the table do. */
IncidentCells
CellsOfGroup(const Spells& group)
{
    const JudgedSpell& first = *group.front();
    uint32_t times = 0;
    std::set<std::size_t> concerns;
    Nanos open{};
    for (const JudgedSpell* spell : group)
    {
        times += first.isBaseless || first.isCongested ? 1 : spell->addedTimes;
        concerns.insert(spell->concerns.begin(), spell->concerns.end());
        open += spell->open.Length();
    }
    return {{first.incident.span.start, group.back()->incident.span.end},
            WordsOfSpell(first, std::max(times, 1U)) + RemarkOn(first),
            first.isBaseless ? "false" : first.outcome,
            ExplainTruth(first.truth),
            std::nullopt,
            OriginOfIncident(first.isBaseless, first.isCongested),
            concerns,
            first.incident.known,
            open};
}

IncidentCells
CellsOfMiss(const judge::JudgedIncident& miss, const std::string& when)
{
    return {miss.incident.span, "MISSED" + when, miss.outcome, ExplainTruth(miss.truth)};
}

std::vector<IncidentCells>
CellsOfOneFault(std::size_t place, const Spells& spells, const Misses& misses)
{
    std::vector<IncidentCells> rows;
    judge::TimeSet told;
    for (const Spells& group : GroupByWords(spells))
    {
        const JudgedSpell& first = *group.front();
        if (first.outcome != "repeated" || rows.empty())
        {
            rows.push_back(CellsOfGroup(group));
        }
        if (const auto delay = first.delays.find(place); delay != first.delays.end())
        {
            rows.back().delay = delay->second;
            rows.back().known = first.incident.known;
        }
        for (const JudgedSpell* spell : group)
        {
            told.Add(spell->incident.span);
        }
    }
    // A wrong spell of a right incident leaves its fault missed, and has a row that says more.
    const auto isUntold = [&told](const judge::JudgedIncident* miss) {
        return !told.Overlaps(miss->incident.span);
    };
    const auto first = std::ranges::find_if(misses, isUntold);
    if (first != misses.end())
    {
        const auto count = std::count_if(first, misses.end(), isUntold);
        const Nanos from = (*first)->incident.span.start;
        const std::string start = judge::InTenths(from) + " s";
        const std::string when = count > 1 ? Format(" {} times, first at {}", count, start)
                                 : from < told.Hull().end ? " once, at " + start
                                                          : " from " + start + " on";
        rows.push_back(CellsOfMiss(**first, rows.empty() ? "" : when));
    }
    return rows;
}

} // namespace

DiagnosisCells
CellsOfDiagnosis(const IncidentTable& table, const std::set<std::size_t>& injected)
{
    std::map<std::size_t, Spells> spellsOfFault;
    std::map<uint32_t, Spells> withoutFault; // by the number of their incident
    for (const JudgedSpell& spell : table.spells)
    {
        bool hasFault = false;
        for (const std::size_t place : spell.concerns)
        {
            spellsOfFault[place].push_back(&spell);
            hasFault = hasFault || injected.contains(place);
        }
        if (!hasFault)
        {
            withoutFault[spell.incident.number].push_back(&spell);
        }
    }
    DiagnosisCells cells;
    for (const auto& [number, spells] : withoutFault)
    {
        for (const Spells& group : GroupByWords(spells))
        {
            IncidentCells& row = cells.withoutFault.emplace_back(CellsOfGroup(group));
            if (const auto& delays = group.front()->delays; !delays.empty())
            {
                row.delay = delays.begin()->second; // after a partition that the network has made
            }
        }
    }
    std::map<std::size_t, Misses> missesOfFault;
    for (const judge::JudgedIncident& row : table.rows)
    {
        for (const std::size_t place : row.IsMissed() ? row.concerns : std::set<std::size_t>())
        {
            missesOfFault[place].push_back(&row);
            if (!injected.contains(place)) // a partition that the network has made
            {
                cells.withoutFault.emplace_back(CellsOfMiss(row, "")).concerns = {place};
            }
        }
    }
    std::ranges::stable_sort(cells.withoutFault, [](const auto& a, const auto& b) {
        return a.span.start < b.span.start;
    });
    for (const std::size_t place : injected)
    {
        cells.ofFault[place] = CellsOfOneFault(place, spellsOfFault[place], missesOfFault[place]);
    }
    return cells;
}

} // namespace ns3
