// SPDX-License-Identifier: MIT
#ifndef FAULT_TABLE_H
#define FAULT_TABLE_H

#include "incident-cells.h"
#include "programs/scenario/figures/run-summary.h"
#include "wrapped-text.h"

#include <span>

namespace ns3
{

/** What the table of faults shows beside the faults. A part that is missing has no columns. */
struct FaultColumns
{
    std::string detector;                       //!< label of the one whose suspicions are timed
    const IncidentTable* diagnosis{nullptr};    //!< of that detector
    const ClusterOutages* outages{nullptr};     //!< of a protocol with a leader
    Nanos end{};                                //!< of the run
    std::span<const FaultOutcome> partitions{}; //!< that the network has made by itself
};

/** A fault with what became of it, or an incident without a fault. A cell with nothing is "-". */
struct FaultRow
{
    Nanos start{};
    std::optional<std::size_t> place; //!< of the fault in the log
    std::string fault;
    std::string suspected;
    std::string newLeader;
    std::vector<IncidentCells> incidents; //!< at least one, which may say that none was expected
    std::string
        whyNotScored{}; //!< a sentence that holds if the diagnosis is not scored on the fault
};

/** @return the rows by their start. Errors of the detector are in capitals. */
std::vector<FaultRow> RowsOfFaults(const std::vector<FaultOutcome>& faults,
                                   const FaultColumns& columns);

/** @return the cell with the time from a fault until its incident was known */
std::string KnownAfter(const IncidentCells& cells);

/**
 * @return the main table of a run's brief form. It has a line for each fault, for each further
 *         incident of a fault, and for the first incidents without a fault.
 */
TextTable TableOfFaults(const std::vector<FaultOutcome>& faults, const FaultColumns& columns);

} // namespace ns3

#endif /* FAULT_TABLE_H */
