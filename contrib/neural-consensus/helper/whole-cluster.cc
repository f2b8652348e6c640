// SPDX-License-Identifier: MIT
#include "whole-cluster.h"

#include "heartbeat-monitor-helper.h"
#include "model/environment/net/host-adoption.h"
#include "model/environment/net/host-id.h"

#include "ns3/consensus-server.h"
#include "ns3/heartbeat-monitor.h"
#include "ns3/node-list.h"

#include <algorithm>

namespace ns3
{

NodeContainer
WholeClusterOf(const NodeContainer& some)
{
    AdoptHosts(some);
    NodeContainer cluster = some;
    for (auto node = NodeList::Begin(); some.GetN() > 0 && node != NodeList::End(); ++node)
    {
        const auto network = (*node)->GetObject<HostNetwork>();
        if (network && std::find(some.Begin(), some.End(), *node) == some.End() &&
            (ConsensusServer::Of(*node) || HeartbeatMonitorHelper::MonitorOf(*node)) &&
            network->GetDirectory() == HostNetworkOf(some.Get(0))->GetDirectory())
        {
            cluster.Add(*node);
        }
    }
    return cluster;
}

} // namespace ns3
