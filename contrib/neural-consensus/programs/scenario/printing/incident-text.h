// SPDX-License-Identifier: MIT
#ifndef INCIDENT_TEXT_H
#define INCIDENT_TEXT_H

#include "programs/scenario/figures/incident-table.h"

#include <ostream>

namespace ns3
{

/** @return such as "7 right, 2 partly right, 1 wrong" */
std::string TellOutcomes(const DiagnosisCounts& counts);

/** @return such as "2 faults were too faint", of those without a right incident; or nothing */
std::string TellUnidentifiable(const DiagnosisCounts& counts);

/** Prints the first rows with their explanations, and counts the outcomes if there are more. */
void PrintIncidents(std::ostream& out, const IncidentTable& table);

/** Writes incidents.csv, its spells and its log, and the files that explain them. */
void WriteIncidentFiles(const std::string& folder, const std::vector<IncidentTable>& tables);

} // namespace ns3

#endif /* INCIDENT_TEXT_H */
