// SPDX-License-Identifier: MIT
#ifndef FAULT_COSTS_H
#define FAULT_COSTS_H

#include "run-summary.h"

#include <vector>

namespace ns3
{

/** How the clients' requests fared during one fault. */
struct FaultCost
{
    uint64_t requests{0};
    uint64_t late{0}; //!< of them, those that failed or waited over the latency limit
    Nanos longestWait{};
};

/**
 * Counts each request for one fault at most. A request that waited during a failover, or while the
 * clients still looked for the new leader, belongs to the fault that removed the old one. Any other
 * one belongs to the fault that lasted for most of its wait, where a moment with several faults
 * counts for the one that began last.
 *
 * @param summary of the run
 * @param outages of a protocol with a leader, or null
 * @return the costs by the place in the log of faults
 */
std::vector<FaultCost> MeasureFaultCosts(const RunSummary& summary, const ClusterOutages* outages);

} // namespace ns3

#endif /* FAULT_COSTS_H */
