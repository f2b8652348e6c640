// SPDX-License-Identifier: MIT
#include "ip-packets.h"

#include "ns3/host-network.h"
#include "ns3/ipv4.h"
#include "ns3/ipv6.h"
#include "ns3/node.h"

namespace ns3
{

namespace
{

/** Calls `write(packet, isSent)` for the packets of one version of IP on a device. */
template <typename Ip, typename Write>
void
WatchIp(Ptr<NetDevice> device, Write write)
{
    const auto ip = device->GetNode()->GetObject<Ip>();
    const int32_t own = ip ? ip->GetInterfaceForDevice(device) : -1;
    const HostNetwork* host = PeekPointer(device->GetNode()->GetObject<HostNetwork>());
    for (const bool isSent : {true, false})
    {
        const auto watch = [=](Ptr<const Packet> packet, Ptr<Ip>, uint32_t interface) {
            if (static_cast<int32_t>(interface) == own && !host->IsDown())
            {
                write(packet, isSent);
            }
        };
        if (own >= 0)
        {
            ip->TraceConnectWithoutContext(
                isSent ? "Tx" : "Rx",
                Callback<void, Ptr<const Packet>, Ptr<Ip>, uint32_t>(watch));
        }
    }
}

} // namespace

void
WatchIpPackets(Ptr<NetDevice> device, const std::function<void(Ptr<const Packet>, bool)>& listener)
{
    WatchIp<Ipv4>(device, listener);
    WatchIp<Ipv6>(device, listener);
}

} // namespace ns3
