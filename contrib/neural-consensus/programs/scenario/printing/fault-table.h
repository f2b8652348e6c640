// SPDX-License-Identifier: MIT
#ifndef FAULT_TABLE_H
#define FAULT_TABLE_H

#include "programs/scenario/figures/run-summary.h"
#include "wrapped-text.h"

namespace ns3
{

/** What the table of faults shows beside the faults. A part that is missing has no columns. */
struct FaultColumns
{
    std::string detector;                    //!< label of the one whose suspicions are timed
    const IncidentTable* diagnosis{nullptr}; //!< of that detector
    const ClusterOutages* outages{nullptr};  //!< of a protocol with a leader
    faults::Nanos end{};                     //!< of the run
};

/**
 * @return the main table of a run's brief form. It has a row for each fault, for each further
 *         incident of a fault, and for the first incidents without a fault. Errors of the detector
 *         are in capitals.
 */
TextTable TableOfFaults(const std::vector<FaultOutcome>& faults, const FaultColumns& columns);

} // namespace ns3

#endif /* FAULT_TABLE_H */
