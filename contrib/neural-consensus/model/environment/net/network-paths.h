// SPDX-License-Identifier: MIT
#ifndef NETWORK_PATHS_H
#define NETWORK_PATHS_H

#include "host-network.h"
#include "node-addresses.h"
#include "radio-links.h"

#include "ns3/arp-cache.h"
#include "ns3/ipv4-routing-protocol.h"
#include "ns3/ipv6-routing-protocol.h"

#include <deque>
#include <map>
#include <set>
#include <vector>

namespace ns3
{

/** @return whether a node routes by DSR, which works above IP and leaves its tables empty */
bool RoutesByDsr(Ptr<Node> node);

/**
 * Whether the network has a path from one host to another now. The answer comes from routing
 * tables, interfaces, ARP caches, radios and bridges, never from packets, and asking changes
 * none of them.
 *
 * Where a node has a routing table, the path follows it. Where a node looks for routes on demand,
 * as with AODV, or by an unknown protocol, any chain of working links is a path.
 */
class NetworkPaths
{
  public:
    /** Looks at all nodes of the simulation. */
    NetworkPaths();

    /** Reads what may have changed. Call it at each new time, before HasPath(). */
    void Refresh();

    /** @param from a host; @param to another host of its cluster, by id */
    bool HasPath(HostNetwork& from, uint32_t to);

  private:
    struct Router;

    /** An address of a router. */
    struct Port : NodeAddress
    {
        Router* router{nullptr};
        Ptr<ArpCache> neighbours;  //!< null without ARP
        const Port* peer{nullptr}; //!< the other end of a point-to-point link
    };

    /** A node with an IP stack. */
    struct Router
    {
        Ptr<HostNetwork> host; //!< null unless the node is one
        std::vector<const Port*> ports;
        Ptr<Ipv4RoutingProtocol> table4; //!< null where asking for a route is not harmless
        Ptr<Ipv6RoutingProtocol> table6; //!< likewise
        std::set<const Router*> reached; //!< by a search at the present time; empty before it
    };

    /** Where a routing table sends a packet. */
    struct Hop
    {
        Ptr<NetDevice> device; //!< null without a route
        Address next;
    };

    void Survey();
    void AddRouter(Ptr<Node> node);
    Hop LookUp(const Router& router, const Address& destination, const Port* in) const;
    bool Works(const Port& from, const Port& to) const;
    const std::set<const Router*>& Search(Router& start) const;

    RadioLinks m_radios;
    std::vector<Ptr<NetDevice>> m_bridges;
    std::deque<Port> m_ports;
    std::map<uint32_t, Router> m_routers; //!< by the node's id
    std::map<Address, const Port*> m_portAt;
    std::map<Address, std::vector<const Port*>> m_subnets;
    Ptr<Packet> m_probe; //!< for routing protocols, which expect a packet
};

} // namespace ns3

#endif /* NETWORK_PATHS_H */
