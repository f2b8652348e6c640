// SPDX-License-Identifier: MIT
#include "queue-waits.h"

#include "direct-stack.h"
#include "link-load.h"
#include "node-addresses.h"
#include "path-delay-tag.h"
#include "radio-links.h"

#include "ns3/channel.h"
#include "ns3/csma-net-device.h"
#include "ns3/ipv4-header.h"
#include "ns3/ipv6-header.h"
#include "ns3/node-list.h"
#include "ns3/point-to-point-net-device.h"
#include "ns3/pointer.h"
#include "ns3/queue-disc.h"
#include "ns3/queue.h"
#include "ns3/simulator.h"
#include "ns3/traffic-control-layer.h"
#include "ns3/udp-header.h"

#include <deque>
#include <memory>
#include <utility>

namespace ns3
{

namespace
{

// ns-3 has renamed its own constant for this number of the IP header.
constexpr uint8_t UDP_PROTOCOL = 17;

using WaitListener = std::function<void(const QueueWait&)>;

/** @return the bytes that a device has put before the IP header of the frames in its queue */
uint32_t
LinkHeaderBytes(Ptr<NetDevice> device)
{
    if (const auto csma = DynamicCast<CsmaNetDevice>(device))
    {
        return csma->GetEncapsulationMode() == CsmaNetDevice::LLC ? 22 : 14;
    }
    return DynamicCast<PointToPointNetDevice>(device) ? 2 : 0;
}

/**
 * Fills in what the IP and UDP headers of a packet say, and takes the IP header off.
 * @return whether it is an IP packet
 */
bool
ReadIpHeaders(Packet& packet, QueueWait& wait)
{
    Ipv4Header ipv4;
    Ipv6Header ipv6;
    uint8_t first = 0;
    packet.CopyData(&first, 1);
    bool isUdp = false;
    if (first >> 4 == 4 && packet.GetSize() >= ipv4.GetSerializedSize())
    {
        wait.bytes = packet.RemoveHeader(ipv4);
        wait.bytes += ipv4.GetPayloadSize();
        wait.source = ipv4.GetSource();
        wait.destination = ipv4.GetDestination();
        isUdp = ipv4.GetProtocol() == UDP_PROTOCOL && ipv4.GetFragmentOffset() == 0;
    }
    else if (first >> 4 == 6 && packet.GetSize() >= ipv6.GetSerializedSize())
    {
        wait.bytes = packet.RemoveHeader(ipv6);
        wait.bytes += ipv6.GetPayloadLength();
        wait.source = ipv6.GetSource();
        wait.destination = ipv6.GetDestination();
        isUdp = ipv6.GetNextHeader() == UDP_PROTOCOL;
    }
    if (UdpHeader udp; isUdp && packet.GetSize() >= udp.GetSerializedSize())
    {
        packet.PeekHeader(udp);
        wait.port = udp.GetDestinationPort();
    }
    return wait.bytes > 0;
}

/** Follows the packets through the queue disc and the FIFO queue of one device. */
class DeviceQueues
{
  public:
    DeviceQueues(Ptr<NetDevice> device, uint32_t waiting, Time shortest, WaitListener listener)
        : m_device(PeekPointer(device)),
          m_linkHeader(LinkHeaderBytes(device)),
          m_rate(RateOfDevice(*device)),
          m_shortest(shortest),
          m_listener(std::move(listener)),
          m_arrivals(waiting, Simulator::Now())
    {
    }

    void LeaveDisc(const QueueDiscItem& item, bool isNetem)
    {
        m_fromDisc = {item.GetPacket()->GetUid(), item.GetTimeStamp(), Simulator::Now(), isNetem};
    }

    void EnterQueue(const Packet& frame)
    {
        const Time now = Simulator::Now();
        const bool isFromDisc = m_fromDisc.left == now && m_fromDisc.uid == frame.GetUid();
        Time arrival = isFromDisc ? m_fromDisc.arrival : now;
        if (PathDelayTag path; arrival < now && m_fromDisc.isNetem && frame.PeekPacketTag(path))
        {
            arrival += path.GetDelay();
        }
        m_arrivals.push_back(arrival);
    }

    void LeaveQueue(const Packet& frame)
    {
        if (m_arrivals.empty())
        {
            return;
        }
        QueueWait wait;
        wait.device = m_device;
        wait.wait = Simulator::Now() - m_arrivals.front();
        m_arrivals.pop_front();
        if (m_rate.GetBitRate() > 0)
        {
            const int64_t bits = 8 * int64_t{frame.GetSize()};
            m_load.Add(Simulator::Now(), NanoSeconds(bits * 1'000'000'000 / m_rate.GetBitRate()));
        }
        if ((wait.wait > m_shortest || m_load.IsLoaded()) && frame.GetSize() > m_linkHeader)
        {
            const Ptr<Packet> packet = frame.Copy();
            packet->RemoveAtStart(m_linkHeader);
            if (ReadIpHeaders(*packet, wait))
            {
                m_listener(wait);
            }
        }
    }

  private:
    /** The packet that the queue disc has handed on last. */
    struct FromDisc
    {
        uint64_t uid{0};
        Time arrival;
        Time left{Time::Min()};
        bool isNetem{false};
    };

    const NetDevice* m_device; //!< whose queues own this
    uint32_t m_linkHeader;
    DataRate m_rate;
    LinkLoad m_load;
    Time m_shortest;
    WaitListener m_listener;
    std::deque<Time> m_arrivals; //!< of the frames in the device's queue
    FromDisc m_fromDisc;
};

void
WatchDevice(Ptr<NetDevice> device, Time shortest, const WaitListener& listener)
{
    using OfFrame = Callback<void, Ptr<const Packet>>;
    using OfItem = Callback<void, Ptr<const QueueDiscItem>>;
    const auto control = device->GetNode()->GetObject<TrafficControlLayer>();
    const Ptr<QueueDisc> disc = control ? control->GetRootQueueDiscOnDevice(device) : nullptr;
    const bool isNetem = bool(DynamicCast<NetemQueueDisc>(disc));
    PointerValue attribute;
    device->GetAttributeFailSafe("TxQueue", attribute);
    if (const auto queue = attribute.Get<Queue<Packet>>())
    {
        const auto both =
            std::make_shared<DeviceQueues>(device, queue->GetNPackets(), shortest, listener);
        const auto enter = [both](Ptr<const Packet> frame) { both->EnterQueue(*frame); };
        const auto leave = [both](Ptr<const Packet> frame) { both->LeaveQueue(*frame); };
        const auto leaveDisc = [both, isNetem](Ptr<const QueueDiscItem> item) {
            both->LeaveDisc(*item, isNetem);
        };
        queue->TraceConnectWithoutContext("Enqueue", OfFrame(enter));
        queue->TraceConnectWithoutContext("Dequeue", OfFrame(leave));
        if (disc)
        {
            disc->TraceConnectWithoutContext("Dequeue", OfItem(leaveDisc));
        }
    }
    else if (disc && !isNetem)
    {
        const auto leave = [=, owner = PeekPointer(device)](Ptr<const QueueDiscItem> item) {
            const Time wait = Simulator::Now() - item->GetTimeStamp();
            if (const auto ip = wait > shortest ? EnvelopeOf(*item) : std::nullopt)
            {
                listener({owner, wait, item->GetSize(), ip->source, ip->destination});
            }
        };
        disc->TraceConnectWithoutContext("Dequeue", OfItem(leave));
    }
}

void
WatchDirectStack(DirectStack& stack, Time shortest, const WaitListener& listener)
{
    const auto tell = [shortest, listener](const DirectStack::QueuedFrame& frame) {
        if (frame.wait > shortest || frame.link.IsLoaded())
        {
            listener({PeekPointer(frame.link.GetObject<NetDevice>()),
                      frame.wait,
                      frame.bytes,
                      frame.source,
                      frame.destination,
                      frame.port});
        }
    };
    stack.ListenToQueues(Callback<void, const DirectStack::QueuedFrame&>(tell));
}

} // namespace

DataRate
RateOfDevice(const NetDevice& device)
{
    DataRateValue rate(0);
    if (const Ptr<Channel> channel = ChannelOf(&device))
    {
        channel->GetAttributeFailSafe("DataRate", rate); // of a bus
    }
    device.GetAttributeFailSafe("DataRate", rate);
    return rate.Get();
}

void
WatchQueueWaits(Time shortest, const WaitListener& listener)
{
    for (auto node = NodeList::Begin(); node != NodeList::End(); ++node)
    {
        if (const auto stack = (*node)->GetObject<DirectStack>())
        {
            WatchDirectStack(*stack, shortest, listener);
            continue;
        }
        for (uint32_t i = 0; i < (*node)->GetNDevices(); ++i)
        {
            WatchDevice((*node)->GetDevice(i), shortest, listener);
        }
    }
}

} // namespace ns3
