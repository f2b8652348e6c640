// SPDX-License-Identifier: MIT
#ifndef HOST_ID_H
#define HOST_ID_H

#include "host-network.h"

#include "ns3/abort.h"
#include "ns3/node.h"

namespace ns3
{

/** @return the HostNetwork of a node; aborts where it has none */
inline Ptr<HostNetwork>
HostNetworkOf(Ptr<Node> node)
{
    const Ptr<HostNetwork> network = node->GetObject<HostNetwork>();
    NS_ABORT_MSG_UNLESS(network, "node " << node->GetId() << " has no HostNetwork");
    return network;
}

/** @return the id of the host that a node is; aborts where it is none */
inline uint32_t
HostIdOf(Ptr<Node> node)
{
    return HostNetworkOf(node)->GetHostId();
}

} // namespace ns3

#endif /* HOST_ID_H */
