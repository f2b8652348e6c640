// SPDX-License-Identifier: MIT
#ifndef WHOLE_CLUSTER_H
#define WHOLE_CLUSTER_H

#include "ns3/node-container.h"

namespace ns3
{

/**
 * @param some nodes with IP addresses, which become hosts if they are none yet
 * @return these nodes, and after them the other hosts of their cluster that run a server or send
 *         heartbeats
 * @throws std::invalid_argument as AdoptHosts()
 */
NodeContainer WholeClusterOf(const NodeContainer& some);

} // namespace ns3

#endif /* WHOLE_CLUSTER_H */
