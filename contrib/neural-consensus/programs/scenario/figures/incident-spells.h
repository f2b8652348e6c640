// SPDX-License-Identifier: MIT
#ifndef INCIDENT_SPELLS_H
#define INCIDENT_SPELLS_H

#include "ns3/cluster-diagnosis.h"

#include <vector>

namespace ns3
{

/** An incident from one opening until it was closed again. */
struct IncidentSpell
{
    neural::Incident incident; //!< with the last words of this spell, their time, and its span
    neural::TimeSpan open;     //!< from the event that opened it to the one that closed it
    uint32_t addedTimes{0};    //!< by how much the incident's count has grown
};

/**
 * @param events of one detector's incidents, in their order
 * @param end of the run, up to which open incidents last
 * @return the spells of all incidents, by their start
 */
std::vector<IncidentSpell> SpellsOf(const std::vector<IncidentEvent>& events,
                                    std::chrono::nanoseconds end);

} // namespace ns3

#endif /* INCIDENT_SPELLS_H */
