// SPDX-License-Identifier: MIT
#ifndef SCENARIO_OBSERVATION_H
#define SCENARIO_OBSERVATION_H

#include "scenario-options.h"

#include "ns3/consensus-topology.h"

namespace ns3
{

/**
 * Installs the heartbeats and detectors that the options ask for on the topology's servers, to
 * start when the network is ready.
 * @throws std::invalid_argument where what the options ask for does not fit together
 */
void InstallObservation(const ScenarioOptions& options, const ConsensusTopology& topology);

} // namespace ns3

#endif /* SCENARIO_OBSERVATION_H */
