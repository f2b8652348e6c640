// SPDX-License-Identifier: MIT
// What a ConsensusTopology does for a network that the user's program has built.

#include "consensus-topology.h"
#include "model/environment/net/host-adoption.h"
#include "model/environment/net/host-id.h"
#include "model/environment/net/node-addresses.h"

#include <algorithm>
#include <stdexcept>

namespace ns3
{

namespace
{

NetDeviceContainer
IpDevicesOf(Ptr<Node> node)
{
    NetDeviceContainer devices;
    for (const NodeAddress& own : AddressesOf(node))
    {
        if (std::find(devices.Begin(), devices.End(), own.device) == devices.End())
        {
            devices.Add(own.device);
        }
    }
    return devices;
}

} // namespace

ConsensusTopology
ConsensusTopology::Adopt(const NodeContainer& servers, const NodeContainer& clients)
{
    if (servers.GetN() == 0)
    {
        throw std::invalid_argument("a topology without servers: expected at least one");
    }
    AdoptHosts(servers);
    for (uint32_t id = 1; id <= servers.GetN(); ++id)
    {
        const Ptr<Node> server = servers.Get(id - 1);
        if (HostIdOf(server) != id)
        {
            throw std::invalid_argument(
                "node " + std::to_string(server->GetId()) + " is to be server " +
                std::to_string(id) + ", but is host " + std::to_string(HostIdOf(server)) +
                " already: expected the same servers in the same order as for the first helper, "
                "and the servers of all clusters before any client");
        }
    }
    ConsensusTopology topology;
    topology.m_name = "adopted";
    topology.m_isAdopted = true;
    topology.m_hasKnownDelay = false;
    topology.m_pathLatency = topology.m_usualLatency = MilliSeconds(10);
    topology.m_jitter = MilliSeconds(1);
    topology.m_servers = servers;
    topology.m_clients = clients;
    NodeContainer& hosts = topology.m_hosts = servers;
    for (auto client = clients.Begin(); client != clients.End(); ++client)
    {
        AdoptClient(*client, servers);
        if (std::find(hosts.Begin(), hosts.End(), *client) == hosts.End())
        {
            hosts.Add(*client);
        }
    }
    for (uint32_t id = 1; id <= hosts.GetN(); ++id)
    {
        topology.m_devices.push_back(IpDevicesOf(topology.Host(id)));
        topology.m_labels.push_back(topology.HostName(id));
    }
    return topology;
}

bool
ConsensusTopology::IsAdopted() const
{
    return m_isAdopted;
}

void
ConsensusTopology::SetWarmUp(Time warmUp)
{
    m_warmUp = warmUp;
}

void
ConsensusTopology::SetDelay(Time pathLatency, Time jitter)
{
    SetDelay(pathLatency, jitter, pathLatency);
}

void
ConsensusTopology::SetDelay(Time pathLatency, Time jitter, Time usualLatency)
{
    m_pathLatency = pathLatency;
    m_usualLatency = usualLatency;
    m_jitter = jitter;
    m_hasKnownDelay = true;
}

bool
ConsensusTopology::HasKnownDelay() const
{
    return m_hasKnownDelay;
}

} // namespace ns3
