// SPDX-License-Identifier: MIT
#include "packet-drops.h"

#include "model/environment/net/node-addresses.h"

#include "ns3/arp-cache.h"
#include "ns3/arp-l3-protocol.h"
#include "ns3/csma-net-device.h"
#include "ns3/ethernet-header.h"
#include "ns3/host-network.h"
#include "ns3/ipv4-interface.h"
#include "ns3/ipv4-l3-protocol.h"
#include "ns3/ipv4-queue-disc-item.h"
#include "ns3/ipv6-l3-protocol.h"
#include "ns3/ipv6-queue-disc-item.h"
#include "ns3/pointer.h"
#include "ns3/simple-net-device.h"
#include "ns3/traffic-control-layer.h"
#ifdef NC_HAVE_WIFI
#include "ns3/wifi-mac.h"
#include "ns3/wifi-mpdu.h"
#include "ns3/wifi-net-device.h"
#endif

#include <set>
#include <string>

namespace ns3
{

namespace
{

// Callbacks hold plain pointers to the nodes and devices that own them, or neither would be freed.
using DropListener = std::function<void(const PacketDrop&)>;
using FlowDrop = Ipv4FlowProbe;

/** Connects a function to a trace source with these arguments, if the object has the source. */
template <typename... Arguments, typename Function>
void
ConnectIfPresent(Ptr<Object> object, const char* source, Function function)
{
    if (object)
    {
        object->TraceConnectWithoutContext(source, Callback<void, Arguments...>(function));
    }
}

/** Connects to a source whose one argument is the dropped packet. */
void
ConnectPlainDrop(Ptr<Object> object,
                 const char* source,
                 NetDevice* device,
                 FlowDrop::DropReason reason,
                 const DropListener& listener)
{
    ConnectIfPresent<Ptr<const Packet>>(object, source, [=](Ptr<const Packet> packet) {
        listener({packet, device, reason});
    });
}

/** An item keeps its IP header apart until it leaves for the device. */
Ptr<const Packet>
WithIpHeader(const QueueDiscItem& item)
{
    const Ptr<Packet> packet = item.GetPacket()->Copy();
    if (item.GetSize() > packet->GetSize())
    {
        if (const auto* ipv4 = dynamic_cast<const Ipv4QueueDiscItem*>(&item))
        {
            packet->AddHeader(ipv4->GetHeader());
        }
        else if (const auto* ipv6 = dynamic_cast<const Ipv6QueueDiscItem*>(&item))
        {
            packet->AddHeader(ipv6->GetHeader());
        }
    }
    return packet;
}

/** Error models also meet the frames of a bus, and those that a switch floods. */
bool
IsOverheard(NetDevice& device, const Packet& frame)
{
    const auto ip = device.GetNode()->GetObject<Ipv4>();
    const int32_t interface = ip ? ip->GetInterfaceForDevice(&device) : -1;
    if (dynamic_cast<CsmaNetDevice*>(&device) != nullptr)
    {
        EthernetHeader header(false);
        frame.PeekHeader(header);
        const bool isBridgePort = interface < 0 && !device.GetNode()->GetObject<Ipv6>();
        return !isBridgePort && !header.GetDestination().IsGroup() &&
               Address(header.GetDestination()) != device.GetAddress();
    }
    // A SimpleNetDevice passes on no link header, so the IP address has to tell.
    Ipv4Header header;
    uint8_t version = 0;
    if (dynamic_cast<SimpleNetDevice*>(&device) == nullptr || interface < 0 ||
        ip->GetNAddresses(interface) == 0 || frame.GetSize() < header.GetSerializedSize() ||
        frame.CopyData(&version, 1) != 1 || version >> 4 != 4)
    {
        return false;
    }
    frame.PeekHeader(header);
    const Ipv4InterfaceAddress own = ip->GetAddress(interface, 0);
    return own.GetMask().IsMatch(own.GetLocal(), header.GetDestination()) &&
           !ip->IsDestinationAddress(header.GetDestination(), interface);
}

void
WatchDeviceDrops(Ptr<NetDevice> owner, const DropListener& listener)
{
    NetDevice* device = PeekPointer(owner);
#ifdef NC_HAVE_WIFI
    if (const auto wifi = DynamicCast<WifiNetDevice>(owner))
    {
        ConnectPlainDrop(wifi->GetMac(),
                         "MacTxDrop",
                         device,
                         FlowDrop::DROP_INTERFACE_DOWN,
                         listener);
        ConnectIfPresent<WifiMacDropReason, Ptr<const WifiMpdu>>(
            wifi->GetMac(),
            "DroppedMpdu",
            [=](WifiMacDropReason, Ptr<const WifiMpdu> mpdu) {
                if (mpdu->GetHeader().HasData())
                {
                    listener({mpdu->GetPacket(), device, FlowDrop::DROP_QUEUE});
                }
            });
        return;
    }
#endif
    if (PointerValue queue; device->GetAttributeFailSafe("TxQueue", queue))
    {
        ConnectPlainDrop(queue.GetObject(), "Drop", device, FlowDrop::DROP_QUEUE, listener);
    }
    ConnectPlainDrop(owner, "PhyTxDrop", device, FlowDrop::DROP_QUEUE, listener); // a busy bus
    ConnectIfPresent<Ptr<const Packet>>(owner, "PhyRxDrop", [=](Ptr<const Packet> frame) {
        if (!IsOverheard(*device, *frame))
        {
            const auto host = device->GetNode()->GetObject<HostNetwork>();
            const bool isDown = host && host->IsDown();
            listener({frame,
                      device,
                      isDown ? FlowDrop::DROP_INTERFACE_DOWN : FlowDrop::DROP_BAD_CHECKSUM});
        }
    });
}

void
WatchQueueDiscDrops(Ptr<Node> node, const DropListener& listener)
{
    const auto control = node->GetObject<TrafficControlLayer>();
    ConnectPlainDrop(control, "TcDrop", nullptr, FlowDrop::DROP_QUEUE, listener);
    for (uint32_t i = 0; control && i < node->GetNDevices(); ++i)
    {
        NetDevice* device = PeekPointer(node->GetDevice(i));
        ConnectIfPresent<Ptr<const QueueDiscItem>>(
            control->GetRootQueueDiscOnDevice(device),
            "Drop",
            [=](Ptr<const QueueDiscItem> item) {
                listener({WithIpHeader(*item), device, FlowDrop::DROP_QUEUE_DISC});
            });
    }
}

template <typename Protocol, typename Ip, typename IpHeader>
void
WatchIpDrops(Ptr<Node> node, const DropListener& listener)
{
    using Reason = typename Protocol::DropReason;
    const auto drop =
        [=](const IpHeader& header, Ptr<const Packet> payload, Reason reason, Ptr<Ip>, uint32_t) {
            if (reason == Protocol::DROP_FRAGMENT_TIMEOUT)
            {
                return; // the loss of its fragment has been told
            }
            const Ptr<Packet> packet = payload->Copy();
            packet->AddHeader(header);
            listener({packet,
                      nullptr,
                      reason == Protocol::DROP_TTL_EXPIRED      ? FlowDrop::DROP_TTL_EXPIRE
                      : reason == Protocol::DROP_INTERFACE_DOWN ? FlowDrop::DROP_INTERFACE_DOWN
                                                                : FlowDrop::DROP_NO_ROUTE});
        };
    ConnectIfPresent<const IpHeader&, Ptr<const Packet>, Reason, Ptr<Ip>, uint32_t>(
        node->GetObject<Protocol>(),
        "Drop",
        drop);
}

void
WatchArpDrops(Ptr<Node> node, const DropListener& listener)
{
    ConnectPlainDrop(node->GetObject<ArpL3Protocol>(),
                     "Drop",
                     nullptr,
                     FlowDrop::DROP_ROUTE_ERROR,
                     listener);
    const auto ip = node->GetObject<Ipv4L3Protocol>();
    for (uint32_t i = 0; ip && i < ip->GetNInterfaces(); ++i)
    {
        ConnectPlainDrop(ip->GetInterface(i)->GetArpCache(),
                         "Drop",
                         PeekPointer(ip->GetNetDevice(i)),
                         FlowDrop::DROP_ROUTE_ERROR,
                         listener);
    }
}

/** @return the device whose address a packet has as its source, null if there is none */
Ptr<NetDevice>
SourceDeviceOf(const QueueDiscItem& item, Ptr<Node> node)
{
    const std::optional<IpEnvelope> envelope = EnvelopeOf(item);
    for (const NodeAddress& own : AddressesOf(node))
    {
        if (envelope && own.address == envelope->source)
        {
            return own.device;
        }
    }
    return nullptr;
}

/** The faults of an adopted host act at its IP layer, and not in queue discs. */
void
WatchAdoptedHostDrops(Ptr<Node> owner, const DropListener& listener)
{
    Node* node = PeekPointer(owner);
    HostNetwork* host = PeekPointer(node->GetObject<HostNetwork>());
    if (host == nullptr || !host->GetDirectory())
    {
        return;
    }
    ConnectIfPresent<uint32_t, uint32_t, Ptr<const QueueDiscItem>, const char*>(
        host,
        "Lost",
        [=](uint32_t, uint32_t, Ptr<const QueueDiscItem> item, const char*) {
            listener({WithIpHeader(*item), SourceDeviceOf(*item, node), FlowDrop::DROP_QUEUE_DISC});
        });
    // A device without an error model, such as LTE's, still delivers to a host that is down.
    const auto receive = [=](Ptr<NetDevice> device,
                             Ptr<const Packet> packet,
                             uint16_t,
                             const Address&,
                             const Address&,
                             NetDevice::PacketType) {
        if (host->IsDown())
        {
            listener({packet, device, FlowDrop::DROP_INTERFACE_DOWN});
        }
    };
    node->RegisterProtocolHandler(Node::ProtocolHandler(receive), 0, nullptr);
}

} // namespace

void
WatchDrops(Ptr<Node> node, const DropListener& duringRun)
{
    // Simulator::Destroy() takes a node's devices away, and TCP then tries to send its FINs.
    const DropListener listener = [duringRun, owner = PeekPointer(node)](const PacketDrop& drop) {
        if (owner->GetNDevices() > 0)
        {
            duringRun(drop);
        }
    };
    for (uint32_t i = 0; i < node->GetNDevices(); ++i)
    {
        WatchDeviceDrops(node->GetDevice(i), listener);
    }
    WatchQueueDiscDrops(node, listener);
    WatchIpDrops<Ipv4L3Protocol, Ipv4, Ipv4Header>(node, listener);
    WatchIpDrops<Ipv6L3Protocol, Ipv6, Ipv6Header>(node, listener);
    WatchArpDrops(node, listener);
    WatchAdoptedHostDrops(node, listener);
}

bool
TracesAllDrops(Ptr<Node> node)
{
    static const std::set<std::string> wired{"ns3::BridgeNetDevice",
                                             "ns3::CsmaNetDevice",
                                             "ns3::LoopbackNetDevice",
                                             "ns3::PointToPointNetDevice",
                                             "ns3::SimpleNetDevice"};
    for (uint32_t i = 0; i < node->GetNDevices(); ++i)
    {
        if (!wired.contains(node->GetDevice(i)->GetInstanceTypeId().GetName()))
        {
            return false;
        }
    }
    const auto ipv6 = node->GetObject<Ipv6>();
    return !ipv6 || ipv6->GetNInterfaces() <= 1; // the first is the loopback interface
}

} // namespace ns3
