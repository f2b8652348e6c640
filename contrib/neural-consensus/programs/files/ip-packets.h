// SPDX-License-Identifier: MIT
#ifndef IP_PACKETS_H
#define IP_PACKETS_H

#include "ns3/net-device.h"
#include "ns3/packet.h"

#include <functional>

namespace ns3
{

/**
 * Tells a listener of the IP packets on a host's device while the host is up. It is for devices
 * that ns-3 has no captures of; ns-3's helper for IP completes its files only at exit.
 */
void WatchIpPackets(Ptr<NetDevice> device,
                    const std::function<void(Ptr<const Packet> packet, bool isSent)>& listener);

} // namespace ns3

#endif /* IP_PACKETS_H */
