// SPDX-License-Identifier: MIT
#include "incident-spells.h"

#include "model/environment/host/nanos.h"

#include <algorithm>
#include <map>

namespace ns3
{

namespace
{

/** The events of one spell, of which the first has opened it. */
using SpellEvents = std::vector<const IncidentEvent*>;

/**
 * A silence is first counted as one more crash. If it turns out to be a pause, the count goes back
 * and another incident takes the silence over, where it is judged.
 */
bool
IsHandedOver(const SpellEvents& events)
{
    return events.back()->incident.times < events.front()->incident.times;
}

/** @param previous spell of the same incident; null for its first one */
IncidentSpell
SpellOf(const SpellEvents& events, const IncidentSpell* previous, std::chrono::nanoseconds end)
{
    const IncidentEvent& last = *events.back();
    const bool isClosed = last.change == neural::IncidentChange::CLOSED;
    IncidentSpell spell{last.incident,
                        {ToNanos(events.front()->time), isClosed ? ToNanos(last.time) : end},
                        last.incident.times - (previous ? previous->incident.times : 0)};
    neural::Incident& incident = spell.incident;
    for (auto event = events.rbegin();
         event != events.rend() && HaveSameWords((*event)->incident, incident);
         ++event)
    {
        incident.known = ToNanos((*event)->time);
    }
    if (previous)
    {
        // A cut that was only hidden for a while has not begun again.
        const bool hasBegunAgain = incident.lastStart > previous->incident.lastStart;
        incident.span.start = hasBegunAgain ? incident.lastStart : spell.open.start;
    }
    incident.span.end = isClosed ? std::max(incident.span.end, incident.span.start) : end;
    return spell;
}

} // namespace

std::vector<IncidentSpell>
SpellsOf(const std::vector<IncidentEvent>& events, std::chrono::nanoseconds end)
{
    std::map<uint32_t, std::vector<SpellEvents>> byNumber;
    for (const IncidentEvent& event : events)
    {
        std::vector<SpellEvents>& own = byNumber[event.incident.number];
        if (event.change == neural::IncidentChange::OPENED)
        {
            own.emplace_back();
        }
        own.back().push_back(&event);
    }
    std::vector<IncidentSpell> spells;
    for (const auto& [number, own] : byNumber)
    {
        for (const SpellEvents& each : own)
        {
            const bool isFirst = spells.empty() || spells.back().incident.number != number;
            if (!IsHandedOver(each))
            {
                spells.push_back(SpellOf(each, isFirst ? nullptr : &spells.back(), end));
            }
        }
    }
    std::ranges::stable_sort(spells, [](const auto& a, const auto& b) {
        return a.incident.span.start < b.incident.span.start;
    });
    return spells;
}

} // namespace ns3
