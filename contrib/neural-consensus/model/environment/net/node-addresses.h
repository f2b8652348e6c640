// SPDX-License-Identifier: MIT
#ifndef NODE_ADDRESSES_H
#define NODE_ADDRESSES_H

#include "ns3/address.h"
#include "ns3/ipv4.h"
#include "ns3/ipv6.h"
#include "ns3/net-device.h"
#include "ns3/node.h"
#include "ns3/queue-item.h"

#include <cstdint>
#include <optional>
#include <vector>

/**
 * @file
 * IPv4 and IPv6 addresses in one form. An IP address is an Address made from an Ipv4Address or an
 * Ipv6Address, and a socket address also has a port.
 */
namespace ns3
{

/** One address of an IP interface. */
struct NodeAddress
{
    Address address;
    Address subnet;
    Ptr<NetDevice> device;
    Ptr<Ipv4> ipv4; //!< null for an IPv6 address
    Ptr<Ipv6> ipv6; //!< null for an IPv4 address
    uint32_t interface{0};
    bool isLinkLocal{false};

    /** @return whether the interface is up */
    bool IsUp() const;

    /** @return whether the node forwards packets that arrive on the interface */
    bool IsForwarding() const;
};

/** @return all addresses of a node but those of its loopback device, by interface, IPv4 first */
std::vector<NodeAddress> AddressesOf(Ptr<Node> node);

/** @return the socket address of a port at an IP address */
Address WithPort(const Address& ip, uint16_t port);

/** @return the IP address in a socket address */
Address IpOf(const Address& socket);

/** @return the port in a socket address */
uint16_t PortOf(const Address& socket);

/** What the IP header of a packet says. */
struct IpEnvelope
{
    Address source;
    Address destination;
    uint8_t protocol{0}; //!< of the payload; 0 in a fragment that lacks the payload's header
};

/** @return the envelope of a packet on its way to a device; nothing if it is not IP, such as ARP */
std::optional<IpEnvelope> EnvelopeOf(const QueueDiscItem& item);

} // namespace ns3

#endif /* NODE_ADDRESSES_H */
