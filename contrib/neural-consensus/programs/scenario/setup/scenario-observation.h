// SPDX-License-Identifier: MIT
#ifndef SCENARIO_OBSERVATION_H
#define SCENARIO_OBSERVATION_H

#include "scenario-options.h"

#include "ns3/consensus-topology.h"

#include <cstdint>
#include <iosfwd>

namespace ns3
{

/** @return whether detectors, evidence or a file that was asked for need heartbeats */
bool NeedsHeartbeats(const ScenarioOptions& options);

/**
 * Installs the heartbeats and detectors that the options ask for on the topology's servers, to
 * start when the network is ready.
 * @throws std::invalid_argument where what the options ask for does not fit together
 */
void InstallObservation(const ScenarioOptions& options, const ConsensusTopology& topology);

/** Names --watch in one line, if over 20 servers all exchange heartbeats. */
void NoteCostOfWatchingAll(const ScenarioOptions& options, uint32_t servers, std::ostream& out);

} // namespace ns3

#endif /* SCENARIO_OBSERVATION_H */
