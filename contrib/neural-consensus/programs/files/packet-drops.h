// SPDX-License-Identifier: MIT
#ifndef PACKET_DROPS_H
#define PACKET_DROPS_H

#include "ns3/ipv4-flow-probe.h"
#include "ns3/net-device.h"
#include "ns3/node.h"
#include "ns3/packet.h"

#include <functional>

namespace ns3
{

/** A packet that ends before it reaches the IP layer of its destination. */
struct PacketDrop
{
    Ptr<const Packet> packet; //!< with the headers that it has at that place
    Ptr<NetDevice> device;    //!< at which it was dropped; null if it had none yet
    Ipv4FlowProbe::DropReason
        reason; //!< as FlowMonitor numbers them; an error model is a bad checksum
};

/**
 * Tells a listener of each packet that a node drops: in a queue disc, by a fault, in ARP or IP, in
 * a device's queue, on a shared medium, or by an error model. ns-3 has a trace source for each of
 * these, and each of its files follows only some. A frame that Wi-Fi sends again is no drop, nor is
 * one that a node has only overheard.
 */
void WatchDrops(Ptr<Node> node, const std::function<void(const PacketDrop&)>& listener);

/**
 * @return whether WatchDrops() misses none of a node's drops. Radios and IPv6's neighbour discovery
 *         lose packets without a trace, and unknown devices may do so.
 */
bool TracesAllDrops(Ptr<Node> node);

} // namespace ns3

#endif /* PACKET_DROPS_H */
