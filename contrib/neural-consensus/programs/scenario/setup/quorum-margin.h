// SPDX-License-Identifier: MIT
#ifndef QUORUM_MARGIN_H
#define QUORUM_MARGIN_H

#include "scenario-options.h"

#include "ns3/application.h"

#include <cstdint>

namespace ns3
{

/** @return the fewest voters that the cluster has during a run, by --voters and --operation */
uint32_t FewestVoters(const ScenarioOptions& options);

/**
 * @param options of the run
 * @param server any one of the cluster
 * @return how many servers may fail at one time, whichever they are, while the others are a quorum
 */
uint32_t QuorumMargin(const ScenarioOptions& options, Ptr<Application> server);

} // namespace ns3

#endif /* QUORUM_MARGIN_H */
