// SPDX-License-Identifier: MIT
#include "node-addresses.h"

#include "ns3/inet-socket-address.h"
#include "ns3/inet6-socket-address.h"
#include "ns3/ipv4-queue-disc-item.h"
#include "ns3/ipv6-queue-disc-item.h"
#include "ns3/loopback-net-device.h"

namespace ns3
{

bool
NodeAddress::IsUp() const
{
    return ipv4 ? ipv4->IsUp(interface) : ipv6->IsUp(interface);
}

bool
NodeAddress::IsForwarding() const
{
    return ipv4 ? ipv4->IsForwarding(interface) : ipv6->IsForwarding(interface);
}

std::vector<NodeAddress>
AddressesOf(Ptr<Node> node)
{
    std::vector<NodeAddress> all;
    const auto add = [&all](const NodeAddress& address) {
        if (!DynamicCast<LoopbackNetDevice>(address.device))
        {
            all.push_back(address);
        }
    };
    const auto ipv4 = node->GetObject<Ipv4>();
    for (uint32_t i = 0; ipv4 && i < ipv4->GetNInterfaces(); ++i)
    {
        for (uint32_t j = 0; j < ipv4->GetNAddresses(i); ++j)
        {
            const Ipv4InterfaceAddress own = ipv4->GetAddress(i, j);
            const Ipv4Address subnet = own.GetLocal().CombineMask(own.GetMask());
            add({own.GetLocal(), subnet, ipv4->GetNetDevice(i), ipv4, nullptr, i, false});
        }
    }
    const auto ipv6 = node->GetObject<Ipv6>();
    for (uint32_t i = 0; ipv6 && i < ipv6->GetNInterfaces(); ++i)
    {
        for (uint32_t j = 0; j < ipv6->GetNAddresses(i); ++j)
        {
            const Ipv6InterfaceAddress own = ipv6->GetAddress(i, j);
            const Ipv6Address ip = own.GetAddress();
            const Ipv6Address subnet = ip.CombinePrefix(own.GetPrefix());
            add({ip, subnet, ipv6->GetNetDevice(i), nullptr, ipv6, i, ip.IsLinkLocal()});
        }
    }
    return all;
}

Address
WithPort(const Address& ip, uint16_t port)
{
    if (Ipv4Address::IsMatchingType(ip))
    {
        return InetSocketAddress(Ipv4Address::ConvertFrom(ip), port);
    }
    return Inet6SocketAddress(Ipv6Address::ConvertFrom(ip), port);
}

Address
IpOf(const Address& socket)
{
    if (InetSocketAddress::IsMatchingType(socket))
    {
        return InetSocketAddress::ConvertFrom(socket).GetIpv4();
    }
    return Inet6SocketAddress::ConvertFrom(socket).GetIpv6();
}

uint16_t
PortOf(const Address& socket)
{
    return InetSocketAddress::IsMatchingType(socket)
               ? InetSocketAddress::ConvertFrom(socket).GetPort()
               : Inet6SocketAddress::ConvertFrom(socket).GetPort();
}

std::optional<IpEnvelope>
EnvelopeOf(const QueueDiscItem& item)
{
    if (const auto* ipv4 = dynamic_cast<const Ipv4QueueDiscItem*>(&item))
    {
        const Ipv4Header& header = ipv4->GetHeader();
        const uint8_t protocol = header.GetFragmentOffset() == 0 ? header.GetProtocol() : 0;
        return IpEnvelope{header.GetSource(), header.GetDestination(), protocol};
    }
    if (const auto* ipv6 = dynamic_cast<const Ipv6QueueDiscItem*>(&item))
    {
        const Ipv6Header& header = ipv6->GetHeader();
        return IpEnvelope{header.GetSource(), header.GetDestination(), header.GetNextHeader()};
    }
    return std::nullopt;
}

} // namespace ns3
