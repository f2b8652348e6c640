// SPDX-License-Identifier: MIT
#ifndef REGISTERED_TOPOLOGIES_H
#define REGISTERED_TOPOLOGIES_H

#include "consensus-topology.h"

#include <string>

namespace ns3
{

/** @return whether RegisterTopology() has made this name known */
bool IsRegisteredTopology(const std::string& name);

/**
 * Calls the user's function for the options' name.
 * @throws std::invalid_argument if it makes other servers than were asked for
 */
ConsensusTopology BuildRegisteredTopology(const TopologyOptions& options);

} // namespace ns3

#endif /* REGISTERED_TOPOLOGIES_H */
