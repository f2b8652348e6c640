// SPDX-License-Identifier: MIT
#ifndef EXPLANATION_TEXT_H
#define EXPLANATION_TEXT_H

#include "programs/scenario/figures/incident-table.h"

#include <ostream>

namespace ns3
{

/** Prints why the incidents of the first rows were opened. */
void PrintExplanations(std::ostream& out, const IncidentTable& table, std::size_t rows);

/** Writes explanations.csv. */
void WriteExplanations(std::ostream& out, const std::vector<IncidentTable>& tables);

/** Writes spell-explanations.csv. */
void WriteSpellExplanations(std::ostream& out, const std::vector<IncidentTable>& tables);

/** Writes cluster-scores.csv. */
void WriteClusterScores(std::ostream& out, const std::vector<IncidentTable>& tables);

/** @return five digits of a figure; nothing for NaN */
std::string FormatFigure(double figure);

} // namespace ns3

#endif /* EXPLANATION_TEXT_H */
