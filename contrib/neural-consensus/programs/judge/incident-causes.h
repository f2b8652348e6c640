// SPDX-License-Identifier: MIT
#ifndef INCIDENT_CAUSES_H
#define INCIDENT_CAUSES_H

#include "incident-claims.h"

namespace ns3::judge
{

/** @return whether a fact can be the cause of an incident: it has its place, and holds at its start
 */
bool Explains(const TrueFact& fact, const neural::Incident& incident);

/** @return whether an incident has the class of a fact, or one that looks alike at first */
bool HasClassOf(const neural::Incident& incident, const neural::Incident& truth);

/**
 * A fault excuses any words about its place, but a natural silence only those of its class.
 * @return for how long a spell has lasted over END_TOLERANCE before or after all that excuses it
 */
Nanos OverstayOf(const neural::Incident& spell, const ClusterTruth& truth);

} // namespace ns3::judge

#endif /* INCIDENT_CAUSES_H */
