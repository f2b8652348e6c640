// SPDX-License-Identifier: MIT
#ifndef REGISTERED_TOPOLOGIES_H
#define REGISTERED_TOPOLOGIES_H

#include "consensus-topology.h"

#include <string>
#include <vector>

namespace ns3
{

/** @return whether RegisterTopology() has made this name known */
bool IsRegisteredTopology(const std::string& name);

/**
 * Calls the user's function for the options' name.
 * @throws std::invalid_argument if it makes other servers than were asked for
 */
ConsensusTopology BuildRegisteredTopology(const TopologyOptions& options);

/**
 * @param options from which BuildTopology() has just built a registered topology
 * @param topology that it has built
 * @return the options that the user's function has not applied, by their names on the command line
 */
std::vector<std::string> IgnoredOptions(const TopologyOptions& options,
                                        const ConsensusTopology& topology);

} // namespace ns3

#endif /* REGISTERED_TOPOLOGIES_H */
