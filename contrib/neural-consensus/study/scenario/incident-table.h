// SPDX-License-Identifier: MIT
#ifndef INCIDENT_TABLE_H
#define INCIDENT_TABLE_H

#include "study/judge/incident-judge.h"

#include <ostream>

namespace ns3
{

/** The diagnosis of one detector, beside the truth. */
struct IncidentTable
{
    std::string detector;
    std::vector<judge::JudgedIncident> rows;
};

/** Prints the first rows, and counts the outcomes if there are more. */
void PrintIncidents(std::ostream& out, const IncidentTable& table);

/** Writes incidents.csv. */
void WriteIncidents(std::ostream& out, const std::vector<IncidentTable>& tables);

} // namespace ns3

#endif /* INCIDENT_TABLE_H */
