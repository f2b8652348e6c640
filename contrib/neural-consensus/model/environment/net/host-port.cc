#include "host-port.h"

#include "departures.h"
#include "host-down-error-model.h"
#include "path-delay-tag.h"
#include "radio-links.h"

#include "ns3/boolean.h"
#include "ns3/channel.h"
#include "ns3/double.h"
#include "ns3/node.h"
#include "ns3/pointer.h"
#include "ns3/simulator.h"
#include "ns3/traffic-control-layer.h"

namespace ns3
{

namespace
{

/// A radio's power has a lower and an upper end.
constexpr const char* POWER_ATTRIBUTES[] = {"TxPowerStart", "TxPowerEnd"};

/** The children first, since a shaping disc holds their packets back. */
void
Drain(Ptr<QueueDisc> disc, std::vector<Ptr<QueueDiscItem>>& drained)
{
    for (std::size_t i = 0; i < disc->GetNQueueDiscClasses(); ++i)
    {
        Drain(disc->GetQueueDiscClass(i)->GetQueueDisc(), drained);
    }
    // Only its children take packets out of a disc for several queues.
    if (disc->GetWakeMode() == QueueDisc::WAKE_ROOT)
    {
        while (const Ptr<QueueDiscItem> item = disc->Dequeue())
        {
            drained.push_back(item);
        }
    }
}

} // namespace

HostPort::HostPort(Ptr<NetDevice> device, Ptr<NetemQueueDisc> disc, Ptr<Object> phy)
    : m_device(device),
      m_disc(disc),
      m_blockAckLimit(device),
      m_receiver(device),
      m_attribute("ReceiveErrorModel"),
      m_gate(CreateObject<HostDownErrorModel>())
{
    PointerValue value;
    if (device->GetAttributeFailSafe("Phy", value) && value.Get<Object>())
    {
        m_receiver = phy ? phy : value.Get<Object>();
        m_attribute = "PostReceptionErrorModel";
        m_gate->SetAttribute("HearBeacons", BooleanValue(true));
        DoubleValue power;
        const bool canLowerPower = m_receiver->GetAttributeFailSafe(POWER_ATTRIBUTES[0], power);
        const bool hasChannel = m_receiver->GetAttributeFailSafe("Channel", value);
        const Ptr<Channel> channel = hasChannel ? value.Get<Channel>() : device->GetChannel();
        m_muting = MutingLossModel::AppendFor(device, channel, canLowerPower);
    }
    if (!m_receiver->GetAttributeFailSafe(m_attribute, value))
    {
        m_receiver = nullptr;
    }
    if (device->GetAttributeFailSafe("TxQueue", value))
    {
        m_ring = value.Get<Queue<Packet>>();
    }
}

Ptr<NetDevice>
HostPort::GetDevice() const
{
    return m_device;
}

std::vector<Ptr<QueueDiscItem>>
HostPort::SetDown(bool down)
{
    std::vector<Ptr<QueueDiscItem>> drained;
    if (down && m_ring)
    {
        drained = EmptyUsersDisc();
        // The ring first: its packets are ahead of those in the disc.
        Departures departures(Simulator::Now(), GetRate());
        EmptyRing(departures);
        if (m_disc)
        {
            m_disc->SetDown(departures);
        }
    }
    else if (m_disc)
    {
        m_disc->SetDown(down);
    }
    m_blockAckLimit.SetDown(down);
    if (m_muting)
    {
        m_muting->SetMuted(down);
    }
    if (!m_receiver)
    {
        return drained;
    }
    down ? CloseGate() : OpenGate();
    if (!m_ring)
    {
        down ? MuteRadio() : UnmuteRadio();
    }
    return drained;
}

std::vector<Ptr<QueueDiscItem>>
HostPort::EmptyUsersDisc()
{
    std::vector<Ptr<QueueDiscItem>> drained;
    const Ptr<Node> node = m_device->GetNode();
    const auto control = node ? node->GetObject<TrafficControlLayer>() : nullptr;
    const auto disc = control ? control->GetRootQueueDiscOnDevice(m_device) : nullptr;
    if (disc && disc != m_disc)
    {
        Drain(disc, drained);
    }
    return drained;
}

void
HostPort::CloseGate()
{
    PointerValue current;
    m_receiver->GetAttribute(m_attribute, current);
    if (current.Get<ErrorModel>() != m_gate)
    {
        m_usual = current.Get<ErrorModel>();
    }
    m_gate->Enable();
    m_receiver->SetAttribute(m_attribute, PointerValue(m_gate));
}

void
HostPort::OpenGate()
{
    // A disabled gate stays where there was none: a pointer attribute can't be set to null.
    m_gate->Disable();
    if (m_usual)
    {
        m_receiver->SetAttribute(m_attribute, PointerValue(m_usual));
        m_usual = nullptr;
    }
}

void
HostPort::EmptyRing(Departures& departures)
{
    for (uint32_t waiting = m_ring->GetNPackets(); waiting > 0; --waiting)
    {
        const Ptr<const Packet> next = m_ring->Peek();
        PathDelayTag path;
        next->PeekPacketTag(path);
        if (departures.HasLeft(Simulator::Now(), path.GetDelay(), next->GetSize()))
        {
            // Once round, so that those that stay keep their order.
            m_ring->Enqueue(m_ring->Dequeue());
        }
        else
        {
            m_ring->Remove();
        }
    }
}

DataRate
HostPort::GetRate() const
{
    DataRateValue rate{DataRate(0)};
    if (!m_device->GetAttributeFailSafe("DataRate", rate) && ChannelOf(m_device))
    {
        ChannelOf(m_device)->GetAttributeFailSafe("DataRate", rate); // a shared medium
    }
    return rate.Get();
}

void
HostPort::MuteRadio()
{
    // Switching an ns-3 radio off in mid-frame is an error, and its MAC may hold frames that only
    // it can take back: they are sent without power, as is what else the MAC has to say.
    for (int end = 0; end < 2; ++end)
    {
        DoubleValue power;
        if (m_receiver->GetAttributeFailSafe(POWER_ATTRIBUTES[end], power))
        {
            m_powerDbm[end] = power.Get();
            m_receiver->SetAttribute(POWER_ATTRIBUTES[end], DoubleValue(NO_POWER_DBM));
        }
    }
}

void
HostPort::UnmuteRadio()
{
    for (int end = 0; end < 2; ++end)
    {
        m_receiver->SetAttributeFailSafe(POWER_ATTRIBUTES[end], DoubleValue(m_powerDbm[end]));
    }
}

} // namespace ns3
