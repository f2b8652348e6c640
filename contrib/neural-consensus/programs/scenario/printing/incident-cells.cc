// SPDX-License-Identifier: MIT
#include "incident-cells.h"

#include "model/environment/host/nanos.h"
#include "plain-words.h"
#include "programs/judge/incident-claims.h"

#include <algorithm>

namespace ns3
{

namespace
{

using Spells = std::vector<const JudgedSpell*>;
using Misses = std::vector<neural::TimeSpan>;

std::string
MarkOf(const JudgedSpell& spell)
{
    if (spell.outcome == "wrong")
    {
        return spell.isBaseless ? "FALSE: " : "WRONG: ";
    }
    return spell.outcome == "partly right" ? "PARTLY RIGHT: " : "";
}

std::string
WordsOfSpell(const JudgedSpell& spell, uint32_t times)
{
    neural::Incident counted = spell.incident;
    counted.times = times;
    return MarkOf(spell) + WordsOfIncident(counted);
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

/** Without a fault, a healthy host may still pause, and a network may fail by itself. */
const char*
OriginOf(const JudgedSpell& spell)
{
    return spell.isBaseless ? "none" : spell.isCongested ? "congested" : "not injected";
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
    for (const JudgedSpell* spell : group)
    {
        times += first.isBaseless || first.isCongested ? 1 : spell->addedTimes;
    }
    return {first.incident.span.start,
            WordsOfSpell(first, std::max(times, 1U)) + RemarkOn(first),
            std::nullopt,
            OriginOf(first)};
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
        }
        for (const JudgedSpell* spell : group)
        {
            told.Add(spell->incident.span);
        }
    }
    // A wrong spell of a right incident leaves its fault missed, and has a row that says more.
    const auto isUntold = [&told](neural::TimeSpan miss) { return !told.Overlaps(miss); };
    const auto first = std::find_if(misses.begin(), misses.end(), isUntold);
    if (first != misses.end())
    {
        const auto count = std::count_if(first, misses.end(), isUntold);
        const std::string start = judge::InTenths(first->start) + " s";
        const std::string when = count > 1
                                     ? " " + std::to_string(count) + " times, first at " + start
                                 : first->start < told.Hull().end ? " once, at " + start
                                                                  : " from " + start + " on";
        rows.push_back({first->start, "MISSED" + (rows.empty() ? "" : when), std::nullopt});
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
            hasFault = hasFault || injected.count(place) > 0;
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
            cells.withoutFault.push_back(CellsOfGroup(group));
        }
    }
    std::map<std::size_t, Misses> missesOfFault;
    for (const judge::JudgedIncident& row : table.rows)
    {
        for (const std::size_t place : row.IsMissed() ? row.concerns : std::set<std::size_t>())
        {
            missesOfFault[place].push_back(row.incident.span);
            if (injected.count(place) == 0) // a partition that the network has made
            {
                cells.withoutFault.push_back({row.incident.span.start, "MISSED", std::nullopt});
            }
        }
    }
    std::stable_sort(cells.withoutFault.begin(),
                     cells.withoutFault.end(),
                     [](const auto& a, const auto& b) { return a.start < b.start; });
    for (const std::size_t place : injected)
    {
        cells.ofFault[place] = CellsOfOneFault(place, spellsOfFault[place], missesOfFault[place]);
    }
    return cells;
}

} // namespace ns3
