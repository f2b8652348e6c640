// SPDX-License-Identifier: MIT
#ifndef INCIDENT_TABLE_H
#define INCIDENT_TABLE_H

#include "programs/judge/incident-judge.h"

#include "ns3/cluster-diagnosis.h"

#include <ostream>

namespace ns3
{

/** The diagnosis of one detector, beside the truth. */
struct IncidentTable
{
    std::string detector;
    std::vector<IncidentEvent> events;
    std::vector<judge::JudgedIncident> rows; //!< in their final words
};

/**
 * @param detector its label
 * @param events of its incidents, in their order
 * @param truth of the run
 * @param end of the run, up to which open incidents last
 */
IncidentTable TableOf(const std::string& detector,
                      std::vector<IncidentEvent> events,
                      const judge::ClusterTruth& truth,
                      faults::Nanos end);

/** Prints the first rows, and counts the outcomes if there are more. */
void PrintIncidents(std::ostream& out, const IncidentTable& table);

/** Writes incidents.csv. */
void WriteIncidents(std::ostream& out, const std::vector<IncidentTable>& tables);

/** Writes incident-log.csv. */
void WriteIncidentLog(std::ostream& out, const std::vector<IncidentTable>& tables);

} // namespace ns3

#endif /* INCIDENT_TABLE_H */
