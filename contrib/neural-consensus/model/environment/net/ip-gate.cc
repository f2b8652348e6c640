// SPDX-License-Identifier: MIT
#include "ip-gate.h"

#include "host-network.h"
#include "node-addresses.h"
#include "protocol-numbers.h"

#include "ns3/arp-l3-protocol.h"
#include "ns3/icmpv6-header.h"
#include "ns3/icmpv6-l4-protocol.h"
#include "ns3/ipv4-interface.h"
#include "ns3/ipv4-l3-protocol.h"
#include "ns3/ipv4-queue-disc-item.h"
#include "ns3/ipv6-interface.h"
#include "ns3/ipv6-l3-protocol.h"
#include "ns3/ipv6-queue-disc-item.h"
#include "ns3/loopback-net-device.h"
#include "ns3/ndisc-cache.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

namespace ns3
{

namespace
{

/// UDP ports of DSDV (269), RIP (520), RIPng (521), AODV (654) and OLSR (698).
constexpr std::array<uint16_t, 5> ROUTING_PORTS{269, 520, 521, 654, 698};

bool
IsRoutingOrDiscovery(const IpEnvelope& envelope, const Packet& payload)
{
    std::array<uint8_t, 2> first{}; // UDP's source port, or the type and code of ICMPv6
    payload.CopyData(first.data(), first.size());
    if (envelope.protocol == Icmpv6L4Protocol::GetStaticProtocolNumber())
    {
        return first[0] >= Icmpv6Header::ICMPV6_ND_ROUTER_SOLICITATION &&
               first[0] <= Icmpv6Header::ICMPV6_ND_REDIRECTION;
    }
    const uint16_t port = first[0] << 8 | first[1];
    return envelope.protocol == protocol_number::UDP && std::ranges::contains(ROUTING_PORTS, port);
}

template <typename Item>
Ptr<QueueDiscItem>
CopyOf(const Item& item)
{
    return Create<Item>(item.GetPacket()->Copy(),
                        item.GetAddress(),
                        item.GetProtocol(),
                        item.GetHeader());
}

Ptr<QueueDiscItem>
DuplicateOf(Ptr<QueueDiscItem> item)
{
    const auto ipv4 = DynamicCast<Ipv4QueueDiscItem>(item);
    return ipv4 ? CopyOf(*ipv4) : CopyOf(*DynamicCast<Ipv6QueueDiscItem>(item));
}

/** Calls `visit` with each interface of one version of IP but the loopback interface. */
template <typename Protocol, typename Visit>
void
ForEachInterface(Ptr<Node> node, Visit visit)
{
    const auto ip = node->GetObject<Protocol>();
    for (uint32_t i = 0; ip && i < ip->GetNInterfaces(); ++i)
    {
        if (!DynamicCast<LoopbackNetDevice>(ip->GetNetDevice(i)))
        {
            visit(*ip->GetInterface(i));
        }
    }
}

/** Opens what ns-3 keeps for its own subclasses. */
class NdiscAccess : public NdiscCache
{
  public:
    /** IPv6 hands its probes of neighbours straight to the device, past the gate. */
    static void CancelProbes(Ipv6Interface& interface)
    {
        if (const Ptr<NdiscCache> cache = interface.GetNdiscCache())
        {
            for (const auto& [address, neighbour] : (*cache).*(&NdiscAccess::m_ndCache))
            {
                if (neighbour->IsDelay() || neighbour->IsProbe())
                {
                    neighbour->StopNudTimer();
                    neighbour->MarkStale();
                }
            }
        }
    }
};

} // namespace

IpGate::IpGate(HostNetwork& network)
    : m_network(network),
      m_host(network.GetObject<Node>()),
      m_control(network.GetObject<TrafficControlLayer>()),
      m_rules(CreateObject<NetemQueueDisc>())
{
}

void
IpGate::DoDispose()
{
    m_host = nullptr;
    m_control = nullptr;
    m_rules = nullptr;
    TrafficControlLayer::DoDispose();
}

void
IpGate::Insert()
{
    const auto insert = [this](auto& interface) { interface.SetTrafficControl(this); };
    ForEachInterface<Ipv4L3Protocol>(m_host, insert);
    ForEachInterface<Ipv6L3Protocol>(m_host, insert);
    if (const auto arp = m_host->GetObject<ArpL3Protocol>())
    {
        arp->SetTrafficControl(this);
    }
}

Ptr<NetemQueueDisc>
IpGate::GetRules() const
{
    return m_rules;
}

Ipv4Address
IpGate::KeyOf(uint32_t host)
{
    return Ipv4Address(host);
}

void
IpGate::SetDown(bool down)
{
    // The handlers through which the IP stack hears of packets, as AddInterface() registers them.
    std::vector<std::pair<uint16_t, Ptr<NetDevice>>> handled;
    ForEachInterface<Ipv4L3Protocol>(m_host, [&](Ipv4Interface& interface) {
        handled.emplace_back(protocol_number::IPV4, interface.GetDevice());
        handled.emplace_back(protocol_number::ARP, interface.GetDevice());
    });
    ForEachInterface<Ipv6L3Protocol>(m_host, [&](Ipv6Interface& interface) {
        handled.emplace_back(protocol_number::IPV6, interface.GetDevice());
    });
    ForEachInterface<Ipv6L3Protocol>(m_host, &NdiscAccess::CancelProbes);
    const Node::ProtocolHandler handler = MakeCallback(&TrafficControlLayer::Receive, m_control);
    for (const auto& [protocol, device] : handled)
    {
        down ? m_host->UnregisterProtocolHandler(handler)
             : m_host->RegisterProtocolHandler(handler, protocol, device);
    }
}

void
IpGate::Send(Ptr<NetDevice> device, Ptr<QueueDiscItem> item)
{
    if (m_network.IsDown())
    {
        m_network.ReportLoss(item, NetemQueueDisc::DOWN);
        ForEachInterface<Ipv6L3Protocol>(m_host, &NdiscAccess::CancelProbes);
        return;
    }
    const std::optional<IpEnvelope> envelope =
        m_rules->IsImpaired() || m_delayed > 0 ? EnvelopeOf(*item) : std::nullopt;
    if (!envelope || m_network.HostWithIp(envelope->source) != m_network.GetHostId() ||
        IsRoutingOrDiscovery(*envelope, *item->GetPacket()))
    {
        m_control->Send(device, item);
        return;
    }
    const Ipv4Address to = KeyOf(m_network.HostWithIp(envelope->destination));
    const NetemQueueDisc::Fate fate = m_rules->DrawFate(to, Simulator::Now(), m_delayed > 0);
    if (fate.loss)
    {
        m_network.ReportLoss(item, fate.loss);
        return;
    }
    const Ptr<QueueDiscItem> copy = fate.copyDue ? DuplicateOf(item) : nullptr;
    SendAt(fate.due, device, item);
    if (copy)
    {
        SendAt(*fate.copyDue, device, copy);
    }
}

void
IpGate::SendAt(Time due, Ptr<NetDevice> device, Ptr<QueueDiscItem> item)
{
    if (due <= Simulator::Now() && m_delayed == 0)
    {
        m_control->Send(device, item);
        return;
    }
    ++m_delayed;
    Simulator::Schedule(due - Simulator::Now(), [this, device, item] {
        --m_delayed;
        m_control->Send(device, item);
    });
}

void
IpGate::Receive(Ptr<NetDevice> device,
                Ptr<const Packet> packet,
                uint16_t protocol,
                const Address& from,
                const Address& to,
                NetDevice::PacketType type)
{
    // Interfaces call this for what the host sends to one of its own addresses.
    m_control->Receive(device, packet, protocol, from, to, type);
}

} // namespace ns3
