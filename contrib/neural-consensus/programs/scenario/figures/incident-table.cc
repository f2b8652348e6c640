// SPDX-License-Identifier: MIT
#include "incident-table.h"

#include "incident-spells.h"
#include "model/environment/host/nanos.h"

#include <set>

namespace ns3
{

DiagnosisCounts
CountsOf(const IncidentTable& table)
{
    std::set<std::size_t> all;
    std::set<std::size_t> correct;
    for (const judge::JudgedIncident& judged : table.rows)
    {
        all.insert(judged.faults.begin(), judged.faults.end());
        if (judged.outcome == "right")
        {
            correct.insert(judged.faults.begin(), judged.faults.end());
        }
    }
    DiagnosisCounts counts{all.size(), correct.size()};
    for (const JudgedSpell& spell : table.spells)
    {
        counts.congested += spell.isCongested ? 1 : 0;
        counts.falseIncidents += spell.isBaseless ? 1 : 0;
        counts.falseTime += spell.FalseTime();
        counts.overstay += spell.isBaseless ? faults::Nanos{} : spell.FalseTime();
        ++counts.openings;
    }
    return counts;
}

IncidentTable
TableOf(const std::string& detector,
        std::vector<IncidentEvent> events,
        const judge::ClusterTruth& truth,
        faults::Nanos end)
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
    IncidentTable table{detector, std::move(events), std::move(judgement.rows), {}};
    for (std::size_t i = 0; i < spells.size(); ++i)
    {
        table.spells.push_back(
            {std::move(judgement.spells[i]), spells[i].open, spells[i].addedTimes});
    }
    return table;
}

} // namespace ns3
