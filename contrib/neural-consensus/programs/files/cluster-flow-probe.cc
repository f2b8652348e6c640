// SPDX-License-Identifier: MIT
#include "cluster-flow-probe.h"

#include "ns3/ipv4-flow-classifier.h"
#include "ns3/ipv4-l3-protocol.h"
#include "ns3/ipv6-flow-classifier.h"
#include "ns3/ipv6-l3-protocol.h"
#include "ns3/node-list.h"
#include "ns3/simulator.h"
#include "ns3/tag.h"

#include <set>
#include <vector>

namespace ns3
{

namespace
{

/** After a drop, a duplicate may still arrive, or a frame whose Wi-Fi acknowledgement was lost. */
constexpr double WAIT_FOR_COPY_SECONDS = 1;

/** Marks the bytes of a packet, so that fragments and aggregated frames carry its number. */
class PacketSerialTag : public Tag
{
  public:
    static TypeId GetTypeId()
    {
        static TypeId tid = TypeId("ns3::PacketSerialTag")
                                .SetParent<Tag>()
                                .SetGroupName("NeuralConsensus")
                                .AddConstructor<PacketSerialTag>();
        return tid;
    }

    TypeId GetInstanceTypeId() const override
    {
        return GetTypeId();
    }

    uint32_t GetSerializedSize() const override
    {
        return sizeof(serial);
    }

    void Serialize(TagBuffer buffer) const override
    {
        buffer.WriteU64(serial);
    }

    void Deserialize(TagBuffer buffer) override
    {
        serial = buffer.ReadU64();
    }

    void Print(std::ostream& os) const override
    {
        os << "serial=" << serial;
    }

    uint64_t serial{0};
};

std::vector<uint64_t>
SerialsIn(const Packet& packet)
{
    std::vector<uint64_t> serials;
    for (ByteTagIterator tags = packet.GetByteTagIterator(); tags.HasNext();)
    {
        if (const ByteTagIterator::Item item = tags.Next();
            item.GetTypeId() == PacketSerialTag::GetTypeId())
        {
            PacketSerialTag tag;
            item.GetTag(tag);
            serials.push_back(tag.serial);
        }
    }
    return serials;
}

bool
IsUnicast(const Ipv4L3Protocol& ip, const Ipv4Header& header)
{
    return ip.IsUnicast(header.GetDestination());
}

bool
IsUnicast(const Ipv6L3Protocol&, const Ipv6Header& header)
{
    return !header.GetDestination().IsMulticast();
}

bool
IsFragment(const Ipv4Header& header)
{
    return !header.IsLastFragment() || header.GetFragmentOffset() != 0;
}

bool
IsFragment(const Ipv6Header& header)
{
    return header.GetNextHeader() == Ipv6Header::IPV6_EXT_FRAGMENTATION;
}

} // namespace

Ptr<ClusterFlowProbe>
ClusterFlowProbe::Install(const ConsensusTopology& topology)
{
    const auto monitor = CreateObject<FlowMonitor>();
    const auto ipv4 = Create<Ipv4FlowClassifier>();
    const auto ipv6 = Create<Ipv6FlowClassifier>();
    monitor->AddFlowClassifier(ipv4);
    monitor->AddFlowClassifier(ipv6);
    const auto probe = CreateObject<ClusterFlowProbe>(monitor);
    std::set<Ptr<Node>> hosts;
    for (uint32_t id = 1; id <= topology.HostCount(); ++id)
    {
        hosts.insert(topology.Host(id));
    }
    for (auto node = NodeList::Begin(); node != NodeList::End(); ++node)
    {
        probe->Watch<Ipv4L3Protocol, Ipv4Header>(*node, ipv4, hosts.contains(*node));
        probe->Watch<Ipv6L3Protocol, Ipv6Header>(*node, ipv6, hosts.contains(*node));
        WatchDrops(*node, [probe](const PacketDrop& drop) { probe->OnDrop(drop); });
        probe->m_seesAllDrops = probe->m_seesAllDrops && TracesAllDrops(*node);
    }
    Simulator::ScheduleDestroy([monitor] { monitor->Dispose(); });
    return probe;
}

ClusterFlowProbe::ClusterFlowProbe(Ptr<FlowMonitor> monitor)
    : FlowProbe(monitor)
{
    TimeValue delay;
    monitor->GetAttribute("MaxPerHopDelay", delay);
    m_maxPerHopDelay = delay.Get();
    monitor->SetAttribute("MaxPerHopDelay", TimeValue(Time::Max())); // see CountOverdue()
}

template <typename Protocol, typename IpHeader, typename Classifier>
void
ClusterFlowProbe::Watch(Ptr<Node> node, Ptr<Classifier> classifier, bool isHost)
{
    Protocol* ip = PeekPointer(node->GetObject<Protocol>());
    if (ip == nullptr)
    {
        return;
    }
    const auto connect = [ip](const char* source, auto handle) {
        ip->TraceConnectWithoutContext(
            source,
            Callback<void, const IpHeader&, Ptr<const Packet>, uint32_t>(
                [handle](const IpHeader& header, Ptr<const Packet> payload, uint32_t) {
                    handle(header, payload);
                }));
    };
    const Ptr<ClusterFlowProbe> self(this);
    if (isHost)
    {
        connect("SendOutgoing",
                [self, ip, classifier](const IpHeader& header, const Ptr<const Packet>& payload) {
                    Pending pending;
                    if (IsUnicast(*ip, header) &&
                        classifier->Classify(header, payload, &pending.flow, &pending.packet))
                    {
                        pending.bytes = payload->GetSize() + header.GetSerializedSize();
                        pending.destination = header.GetDestination();
                        self->OnSent(*payload, pending);
                    }
                });
    }
    connect("UnicastForward", [self](const IpHeader& header, const Ptr<const Packet>& payload) {
        if (!IsFragment(header))
        {
            self->OnForwarded(*payload, header.GetDestination());
        }
    });
    connect("LocalDeliver", [self](const IpHeader& header, const Ptr<const Packet>& payload) {
        self->OnDelivered(*payload, header.GetDestination());
    });
}

void
ClusterFlowProbe::OnSent(const Packet& payload, const Pending& pending)
{
    static uint64_t serials = 0; // the probes of several clusters may tag one packet
    PacketSerialTag tag;
    tag.serial = ++serials;
    payload.AddByteTag(tag);
    m_pending.emplace(tag.serial, pending);
    m_flowMonitor->ReportFirstTx(this, pending.flow, pending.packet, pending.bytes);
}

void
ClusterFlowProbe::OnForwarded(const Packet& payload, const Address& destination)
{
    for (const uint64_t serial : SerialsIn(payload))
    {
        const auto found = m_pending.find(serial);
        if (found != m_pending.end() && found->second.destination == destination)
        {
            m_flowMonitor->ReportForwarding(this,
                                            found->second.flow,
                                            found->second.packet,
                                            found->second.bytes);
        }
    }
}

void
ClusterFlowProbe::OnDelivered(const Packet& payload, const Address& destination)
{
    for (const uint64_t serial : SerialsIn(payload))
    {
        // The end of a tunnel has another address.
        const auto found = m_pending.find(serial);
        if (found != m_pending.end() && found->second.destination == destination)
        {
            m_flowMonitor->ReportLastRx(this,
                                        found->second.flow,
                                        found->second.packet,
                                        found->second.bytes);
            m_pending.erase(found);
        }
    }
}

void
ClusterFlowProbe::OnDrop(const PacketDrop& drop)
{
    if (!m_flowMonitor) // Simulator::Destroy() empties queues
    {
        return;
    }
    for (const uint64_t serial : SerialsIn(*drop.packet))
    {
        const auto found = m_pending.find(serial);
        if (found != m_pending.end() && !found->second.dropReason)
        {
            found->second.dropReason = drop.reason;
            Simulator::Schedule(Seconds(WAIT_FOR_COPY_SECONDS),
                                &ClusterFlowProbe::CountIfDropped,
                                this,
                                serial);
        }
    }
}

void
ClusterFlowProbe::CountIfDropped(uint64_t serial)
{
    const auto found = m_pending.find(serial);
    if (found != m_pending.end() && found->second.dropReason)
    {
        const Pending& lost = found->second;
        m_flowMonitor->ReportDrop(this, lost.flow, lost.packet, lost.bytes, *lost.dropReason);
        m_pending.erase(found);
    }
}

Ptr<FlowMonitor>
ClusterFlowProbe::GetMonitor()
{
    for (auto at = m_pending.begin(); m_flowMonitor && at != m_pending.end();)
    {
        CountIfDropped((at++)->first);
    }
    return m_flowMonitor;
}

void
ClusterFlowProbe::CountOverdue()
{
    GetMonitor()->CheckForLostPackets(m_seesAllDrops ? Time::Max() : m_maxPerHopDelay);
}

} // namespace ns3
