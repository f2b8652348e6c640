// SPDX-License-Identifier: MIT
#ifndef HOST_ADOPTION_H
#define HOST_ADOPTION_H

#include "host-network.h"

#include "ns3/node-container.h"

/**
 * @file
 * Makes hosts of the nodes that a user's program has built. All helpers do so with their nodes.
 */
namespace ns3
{

/**
 * Gives each node a HostNetwork. Nodes that are no hosts yet join the cluster of the others, or
 * form a new one, and get its next ids in the order of the container. The nodes of a built topology
 * stay as they are.
 * @throws std::invalid_argument with the remedy, if a node has no IP address or the nodes belong to
 *         different clusters
 */
void AdoptHosts(const NodeContainer& nodes);

/**
 * Makes a node known to servers as a client's host. It may also be a host of other clusters.
 * @return the node's view of the servers' cluster
 * @throws std::invalid_argument as AdoptHosts()
 */
Ptr<HostNetwork> AdoptClient(Ptr<Node> node, const NodeContainer& servers);

/** As AdoptHosts(), but it also takes relays without an address, such as switches. */
void AdoptHostsOrRelays(const NodeContainer& nodes);

} // namespace ns3

#endif /* HOST_ADOPTION_H */
