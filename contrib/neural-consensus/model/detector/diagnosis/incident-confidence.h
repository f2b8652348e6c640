// SPDX-License-Identifier: MIT
#ifndef INCIDENT_CONFIDENCE_H
#define INCIDENT_CONFIDENCE_H

#include "incident.h"

namespace ns3::neural
{

/** @return such as "paused" or "slow disk": incidents of one kind are right equally often */
std::string KindOf(const Incident& incident);

/** @return the chance that an incident is right, by its kind, its overlaps and its score */
double ConfidenceIn(const Incident& incident);

} // namespace ns3::neural

#endif /* INCIDENT_CONFIDENCE_H */
