// SPDX-License-Identifier: MIT
#include "network-paths.h"

#include "bridged-links.h"

#include "ns3/boolean.h"
#include "ns3/bridge-net-device.h"
#include "ns3/channel.h"
#include "ns3/ipv4-interface.h"
#include "ns3/ipv4-l3-protocol.h"
#include "ns3/ipv4-list-routing.h"
#include "ns3/ipv4-route.h"
#include "ns3/ipv6-list-routing.h"
#include "ns3/ipv6-route.h"
#include "ns3/node-list.h"

#include <algorithm>
#include <string>

/**
 * @file
 * The search for paths does not know these things:
 * - Loss on a path: collisions, full queues, error models, and a bit rate that needs more power
 *   than the detection of a frame.
 * - Fading and other loss models that are random or your own, since asking them would change the
 *   run.
 * - The range of radios other than Wi-Fi and 802.15.4, or of nodes without an aggregated
 *   `MobilityModel`. It assumes the default power and sensitivity for 802.15.4.
 * - The search for a route. With AODV, DSDV, DSR, random ECMP or an unknown protocol, any chain of
 *   working hops counts as a path.
 * - The time until a station or phone notices that it is out of range, and failures inside a mobile
 *   core network.
 */

namespace ns3
{

namespace
{

/// ns-3's default time to live.
constexpr uint32_t MOST_HOPS = 64;

/** @return whether a routing protocol answers from a table, without any effect on the simulation */
template <typename List, typename Protocol>
bool
IsTable(Ptr<Protocol> protocol)
{
    if (const auto list = DynamicCast<List>(protocol))
    {
        int16_t priority = 0;
        for (uint32_t i = 0; i < list->GetNRoutingProtocols(); ++i)
        {
            if (!IsTable<List>(list->GetRoutingProtocol(i, priority)))
            {
                return false;
            }
        }
        return true;
    }
    static const std::set<std::string> tables{"ns3::HostRouting",
                                              "ns3::Ipv4GlobalRouting",
                                              "ns3::Ipv4StaticRouting",
                                              "ns3::Ipv6GlobalRouting",
                                              "ns3::Ipv6StaticRouting",
                                              "ns3::olsr::RoutingProtocol",
                                              "ns3::Rip",
                                              "ns3::RipNg"};
    BooleanValue draws(false);
    return protocol && tables.contains(protocol->GetInstanceTypeId().GetName()) &&
           !(protocol->GetAttributeFailSafe("RandomEcmpRouting", draws) && draws.Get());
}

template <typename Header, typename Ip, typename Protocol>
std::pair<Ptr<NetDevice>, Address>
AskTable(Protocol& table, Ptr<Packet> probe, const Address& destination)
{
    Header header;
    header.SetDestination(Ip::ConvertFrom(destination));
    Socket::SocketErrno error = Socket::ERROR_NOTERROR;
    const auto route = table.RouteOutput(probe, header, nullptr, error);
    if (!route)
    {
        return {};
    }
    return {route->GetOutputDevice(),
            route->GetGateway().IsAny() ? destination : Address(route->GetGateway())};
}

/** Asks as for a packet that arrives. RouteOutput() needs a global address, which a router may
 * lack. */
std::pair<Ptr<NetDevice>, Address>
AskRouter(Ipv6RoutingProtocol& table,
          Ptr<Packet> probe,
          const Address& destination,
          Ptr<NetDevice> in)
{
    Ipv6Header header;
    header.SetDestination(Ipv6Address::ConvertFrom(destination));
    std::pair<Ptr<NetDevice>, Address> hop;
    const Ipv6RoutingProtocol::UnicastForwardCallback forward(
        [&](Ptr<const NetDevice>, Ptr<Ipv6Route> route, Ptr<const Packet>, const Ipv6Header&) {
            hop = {route->GetOutputDevice(),
                   route->GetGateway().IsAny() ? destination : Address(route->GetGateway())};
        });
    const Ipv6RoutingProtocol::ErrorCallback ignore(
        [](Ptr<const Packet>, const Ipv6Header&, Socket::SocketErrno) {});
    table.RouteInput(probe, header, in, forward, {}, {}, ignore);
    return hop;
}

} // namespace

bool
RoutesByDsr(Ptr<Node> node)
{
    TypeId dsr;
    return TypeId::LookupByNameFailSafe("ns3::dsr::DsrRouting", &dsr) &&
           node->GetObject<Object>(dsr);
}

NetworkPaths::NetworkPaths()
    : m_probe(Create<Packet>())
{
    Survey();
}

void
NetworkPaths::Survey()
{
    m_ports.clear();
    m_routers.clear();
    m_portAt.clear();
    m_subnets.clear();
    m_bridges.clear();
    std::for_each(NodeList::Begin(), NodeList::End(), [this](Ptr<Node> node) { AddRouter(node); });
    for (Port& port : m_ports)
    {
        const Ptr<Channel> wire =
            port.device->IsPointToPoint() ? port.device->GetChannel() : nullptr;
        if (!wire || wire->GetNDevices() != 2)
        {
            continue;
        }
        const Ptr<NetDevice> far = wire->GetDevice(wire->GetDevice(0) == port.device ? 1 : 0);
        for (const Port* other : m_routers[far->GetNode()->GetId()].ports)
        {
            port.peer = other->device == far && !other->ipv4 == !port.ipv4 ? other : port.peer;
        }
    }
}

void
NetworkPaths::AddRouter(Ptr<Node> node)
{
    Router& router = m_routers[node->GetId()];
    router.host = node->GetObject<HostNetwork>();
    for (uint32_t i = 0; i < node->GetNDevices(); ++i)
    {
        if (DynamicCast<BridgeNetDevice>(node->GetDevice(i)))
        {
            m_bridges.push_back(node->GetDevice(i));
        }
    }
    for (const NodeAddress& address : AddressesOf(node))
    {
        Port& port = m_ports.emplace_back(Port{address, &router, nullptr, nullptr});
        if (const auto ipv4 = DynamicCast<Ipv4L3Protocol>(port.ipv4))
        {
            port.neighbours = ipv4->GetInterface(port.interface)->GetArpCache();
        }
        if (port.ipv4 && !RoutesByDsr(node) &&
            IsTable<Ipv4ListRouting>(port.ipv4->GetRoutingProtocol()))
        {
            router.table4 = port.ipv4->GetRoutingProtocol();
        }
        if (port.ipv6 && IsTable<Ipv6ListRouting>(port.ipv6->GetRoutingProtocol()))
        {
            router.table6 = port.ipv6->GetRoutingProtocol();
        }
        router.ports.push_back(&port);
        m_portAt[port.address] = &port;
        if (!port.isLinkLocal)
        {
            m_subnets[port.subnet].push_back(&port);
        }
    }
}

void
NetworkPaths::Refresh()
{
    m_radios.Refresh();
    for (auto& [id, router] : m_routers)
    {
        router.reached.clear();
    }
}

bool
NetworkPaths::HasPath(HostNetwork& from, uint32_t to)
{
    const Address destination = from.IpAddressOf(to);
    if (!m_portAt.contains(destination))
    {
        Survey(); // addresses have changed
    }
    const auto target = m_portAt.find(destination);
    Router* at = &m_routers[from.GetObject<Node>()->GetId()];
    const Port* arrival = nullptr;
    for (uint32_t hops = 0; target != m_portAt.end() && hops < MOST_HOPS; ++hops)
    {
        if (from.UsesIpv6() ? !at->table6 : !at->table4)
        {
            return Search(*at).contains(target->second->router);
        }
        const Hop hop = LookUp(*at, destination, arrival);
        const auto out = std::ranges::find_if(at->ports, [&](const Port* port) {
            return port->device == hop.device && !port->ipv4 == from.UsesIpv6();
        });
        const auto next = m_portAt.find(hop.next);
        if (out == at->ports.end() || (!(*out)->peer && next == m_portAt.end()))
        {
            return false;
        }
        const Port& in = (*out)->peer ? *(*out)->peer : *next->second;
        const bool isThere = in.router == target->second->router;
        if (!Works(**out, in) || (!isThere && !in.IsForwarding()))
        {
            return false;
        }
        if (isThere)
        {
            return true;
        }
        at = in.router;
        arrival = &in;
    }
    return false;
}

NetworkPaths::Hop
NetworkPaths::LookUp(const Router& router, const Address& destination, const Port* in) const
{
    const auto [device, next] =
        Ipv4Address::IsMatchingType(destination)
            ? AskTable<Ipv4Header, Ipv4Address>(*PeekPointer(router.table4), m_probe, destination)
        : in ? AskRouter(*PeekPointer(router.table6), m_probe, destination, in->device)
             : AskTable<Ipv6Header, Ipv6Address>(*PeekPointer(router.table6), m_probe, destination);
    return {device, next};
}

bool
NetworkPaths::Works(const Port& from, const Port& to) const
{
    if (!from.IsUp() || !to.IsUp() || (to.router->host && to.router->host->IsDown()))
    {
        return false;
    }
    // ARP gives a neighbour up that has not answered, by default for 100 s.
    ArpCache::Entry* known = from.neighbours && to.ipv4
                                 ? from.neighbours->Lookup(Ipv4Address::ConvertFrom(to.address))
                                 : nullptr;
    return !(known && known->IsDead() && !known->IsExpired()) &&
           m_radios.Reaches(PeekPointer(from.device), PeekPointer(to.device)) &&
           !AreSeparated(from.device, to.device, m_bridges);
}

const std::set<const NetworkPaths::Router*>&
NetworkPaths::Search(Router& start) const
{
    std::vector<const Router*> open;
    if (start.reached.insert(&start).second)
    {
        open.push_back(&start);
    }
    while (!open.empty())
    {
        const Router* router = open.back();
        open.pop_back();
        for (const Port* out : router->ports)
        {
            if (out->isLinkLocal)
            {
                continue;
            }
            for (const Port* in : m_subnets.at(out->subnet))
            {
                if (!start.reached.contains(in->router) && Works(*out, *in))
                {
                    start.reached.insert(in->router);
                    if (in->IsForwarding())
                    {
                        open.push_back(in->router);
                    }
                }
            }
        }
    }
    return start.reached;
}

} // namespace ns3
