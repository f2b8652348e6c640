// SPDX-License-Identifier: MIT
#ifndef INCIDENT_CELLS_H
#define INCIDENT_CELLS_H

#include "programs/scenario/figures/incident-table.h"

namespace ns3
{

/** What one row of the brief form says of the diagnosis. Errors are in capitals. */
struct IncidentCells
{
    neural::TimeSpan span;              //!< from the first spell to the last
    std::string diagnosis;              //!< with a count, if the row stands for several spells
    std::string outcome;                //!< of the first spell, or "false"
    std::string why;                    //!< it is not right, in sentences
    std::optional<Nanos> delay{};       //!< from the fault until the first spell was known
    const char* origin{"not injected"}; //!< for the column of faults, if no fault has the row
    std::set<std::size_t> concerns{};   //!< the places of its faults in the log
    Nanos known{};                      //!< when the first spell was
    Nanos open{};                       //!< for how long all spells were
};

/** The spells and misses of a diagnosis, in rows that say nothing twice. */
struct DiagnosisCells
{
    std::map<std::size_t, std::vector<IncidentCells>> ofFault; //!< by its place in the log
    std::vector<IncidentCells> withoutFault;
};

/**
 * @param table of one detector
 * @param injected the places of the faults that the brief form shows
 */
DiagnosisCells CellsOfDiagnosis(const IncidentTable& table, const std::set<std::size_t>& injected);

} // namespace ns3

#endif /* INCIDENT_CELLS_H */
