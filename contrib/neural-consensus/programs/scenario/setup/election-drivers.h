// SPDX-License-Identifier: MIT
#ifndef ELECTION_DRIVERS_H
#define ELECTION_DRIVERS_H

#include "cluster-observation.h"
#include "live-oracle.h"
#include "scenario-cluster.h"
#include "scenario-options.h"

namespace ns3
{

/**
 * Has each server act on what --act-on names.
 * @param options with a detector, the heap rule or the oracle in `actOn`
 * @param observation has the detectors
 * @param oracle null unless that is named
 * @param cluster has the servers
 * @throws std::invalid_argument for a key that would have no effect
 */
void ConnectElectionDrivers(const ScenarioOptions& options,
                            ClusterObservation& observation,
                            LiveOracle* oracle,
                            ScenarioCluster& cluster);

} // namespace ns3

#endif /* ELECTION_DRIVERS_H */
