// SPDX-License-Identifier: MIT
#include "held-incidents.h"

#include <algorithm>

namespace ns3::neural
{

HeldIncidents::HeldIncidents(const Holds& holds)
    : m_holds(holds)
{
}

std::vector<IncidentBook::Event>
HeldIncidents::Step(Nanos now, IncidentBook& found)
{
    for (const auto& [change, incident] : found.TakeEvents())
    {
        Offer(now, incident, change == IncidentChange::CLOSED);
    }
    for (const Incident& incident : found.OpenIncidents()) // which last longer without any event
    {
        Offer(now, incident, false);
    }
    return m_told.TakeEvents();
}

std::vector<Incident>
HeldIncidents::OpenIncidents() const
{
    return m_told.OpenIncidents();
}

/** Pauses and missing votes have the class `slow`, too, but no classifier finds them. */
Nanos
HeldIncidents::HoldOf(const Incident& incident) const
{
    if (!HasCause(incident.failureClass) || incident.detail != Incident::Detail::NONE)
    {
        return {};
    }
    const FailureCause cause = incident.server == 0 ? FailureCause::LINK : incident.cause;
    return m_holds.at(static_cast<std::size_t>(cause));
}

void
HeldIncidents::Offer(Nanos now, Incident incident, bool isClosed)
{
    Telling& telling = m_tellings[incident.number];
    const uint32_t times = incident.times;
    const Nanos spellStart = std::max(incident.span.start, incident.lastStart);
    const Nanos hold = HoldOf(incident);
    if (!telling.isSpellTold && (hold == Nanos{} || incident.span.end - spellStart >= hold))
    {
        telling.isSpellTold = true;
        const bool followsDroppedSpells = telling.number == 0 && telling.timesBefore > 0;
        telling.start = followsDroppedSpells ? spellStart : telling.start;
    }
    if (telling.isSpellTold)
    {
        incident.number = telling.number;
        incident.span.start = std::max(incident.span.start, telling.start);
        incident.times = times > telling.timesDropped ? times - telling.timesDropped : 1;
        isClosed ? m_told.Close(now, incident) : m_told.Tell(now, incident);
        telling.number = incident.number;
    }
    if (isClosed)
    {
        telling.timesDropped +=
            telling.isSpellTold ? 0 : times - std::min(times, telling.timesBefore);
        telling.timesBefore = times;
        telling.isSpellTold = false;
    }
}

} // namespace ns3::neural
