// SPDX-License-Identifier: MIT
#include "direct-link.h"

#include "departures.h"

#include "ns3/abort.h"
#include "ns3/channel.h"
#include "ns3/ipv4-queue-disc-item.h"
#include "ns3/point-to-point-net-device.h"
#include "ns3/pointer.h"
#include "ns3/queue.h"
#include "ns3/simulator.h"
#include "ns3/traffic-control-layer.h"

#include <algorithm>
#include <map>
#include <utility>

namespace ns3
{

TypeId
DirectLink::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::DirectLink").SetParent<Object>().SetGroupName("NeuralConsensus");
    return tid;
}

DirectLink*
DirectLink::Of(Ptr<NetDevice> device)
{
    if (!device->GetObject<DirectLink>())
    {
        device->AggregateObject(CreateObject<DirectLink>(device));
    }
    return PeekPointer(device->GetObject<DirectLink>());
}

Ptr<NetDevice>
DirectLink::PeerOf(Ptr<NetDevice> device)
{
    const Ptr<Channel> channel = device->GetChannel();
    return channel->GetDevice(channel->GetDevice(0) == device ? 1 : 0);
}

DirectLink::DirectLink(Ptr<NetDevice> device)
    : m_framing(DynamicCast<PointToPointNetDevice>(device) ? 2 : 0),
      m_node(device->GetNode()->GetId()),
      m_farNode(PeerOf(device)->GetNode()->GetId()),
      m_host(device->GetNode()->GetObject<HostNetwork>())
{
    DataRateValue rate;
    TimeValue delay;
    PointerValue queue;
    PointerValue errors;
    device->GetAttribute("DataRate", rate);
    device->GetAttribute("TxQueue", queue);
    device->GetChannel()->GetAttribute("Delay", delay);
    PeerOf(device)->GetAttribute("ReceiveErrorModel", errors);
    m_rate = rate.Get();
    m_delay = delay.Get();
    const QueueSize capacity = queue.Get<Queue<Packet>>()->GetMaxSize();
    NS_ABORT_MSG_IF(device->GetMtu() != DirectFrame::MTU || capacity.GetUnit() != PACKETS ||
                        device->GetChannel()->GetNDevices() != 2,
                    "the direct stack needs links of two devices, with an MTU of 1500 bytes and "
                    "queues that count packets");
    m_capacity = capacity.GetValue();
    m_errors = errors.Get<ErrorModel>();

    // ns-3 divides in 128 bits for each of them. A mesh has thousands of links, but few rates.
    static std::map<std::pair<uint64_t, uint32_t>, std::vector<Time>> times;
    m_times = &times[{m_rate.GetBitRate(), m_framing}];
    m_times->resize(DirectFrame::MTU + 1);
    if (m_host)
    {
        const auto control = device->GetNode()->GetObject<TrafficControlLayer>();
        m_disc = DynamicCast<NetemQueueDisc>(control->GetRootQueueDiscOnDevice(device));
        m_discCapacity = m_disc->GetMaxSize().GetValue();
        m_host->TraceConnectWithoutContext("Down", MakeCallback(&DirectLink::OnHostDown, this));
    }
}

void
DirectLink::DoDispose()
{
    m_held.clear();
    m_queue.clear();
    m_host = nullptr;
    m_disc = nullptr;
    Object::DoDispose();
}

void
DirectLink::Send(const Ptr<DirectFrame>& frame)
{
    const NetemQueueDisc::Fate fate =
        m_disc->DrawFate(frame->destination, frame->sent, CountInDisc() > 0);
    if (fate.loss)
    {
        ReportLoss(*frame, fate.loss);
    }
    else if (Hold(frame, fate.due) && fate.copyDue)
    {
        Hold(frame->Copy(), *fate.copyDue);
    }
}

std::size_t
DirectLink::CountInDisc() const
{
    return m_held.size() + std::max(m_queue.size(), m_capacity) - m_capacity;
}

/** @return whether the queue disc had room */
bool
DirectLink::Hold(const Ptr<DirectFrame>& frame, Time due)
{
    if (CountInDisc() >= m_discCapacity)
    {
        ReportLoss(*frame, NetemQueueDisc::LIMIT);
        return false;
    }
    frame->due = due;
    const auto isLater = [](Time time, const Ptr<DirectFrame>& each) { return time < each->due; };
    if (due > frame->sent)
    {
        m_held.insert(std::upper_bound(m_held.begin(), m_held.end(), due, isLater), frame);
        Simulator::ScheduleWithContext(m_node, due - frame->sent, &DirectLink::ReleaseDue, this);
        return true;
    }
    ReleaseDue();
    Forward(frame, due);
    return true;
}

void
DirectLink::ReleaseDue()
{
    for (; !m_held.empty() && m_held.front()->due <= Simulator::Now(); m_held.pop_front())
    {
        Forward(m_held.front(), m_held.front()->due);
    }
}

void
DirectLink::Forward(const Ptr<DirectFrame>& frame, Time now)
{
    if (m_queue.empty() && m_free <= now)
    {
        Transmit(frame, now);
    }
    else if (m_host || m_queue.size() < m_capacity)
    {
        frame->queued = now;
        m_queue.push_back(frame);
        if (!std::exchange(m_isCalled, true))
        {
            Simulator::ScheduleWithContext(m_node, m_free - now, &DirectLink::TransmitNext, this);
        }
    }
}

void
DirectLink::TransmitNext()
{
    const Time now = Simulator::Now();
    if (!m_queue.empty() && m_free <= now)
    {
        Transmit(m_queue.front(), now, now - m_queue.front()->queued);
        m_queue.pop_front();
    }
    m_isCalled = !m_queue.empty();
    if (m_isCalled)
    {
        Simulator::ScheduleWithContext(m_node, m_free - now, &DirectLink::TransmitNext, this);
    }
}

bool
DirectLink::IsLoaded() const
{
    return m_load.IsLoaded();
}

void
DirectLink::Transmit(const Ptr<DirectFrame>& frame, Time now, Time wait)
{
    Time& time = (*m_times)[frame->bytes];
    if (time.IsZero())
    {
        time = m_rate.CalculateBytesTxTime(frame->bytes + m_framing);
    }
    m_free = now + time;
    m_load.Add(now, time);
    if (m_load.IsLoaded() || wait.IsStrictlyPositive())
    {
        frame->NoteWait(*this, wait);
    }
    Simulator::ScheduleWithContext(m_farNode,
                                   time + m_delay,
                                   static_cast<EventImpl*>(GetPointer(frame)));
}

bool
DirectLink::Corrupts(const DirectFrame& frame)
{
    return m_errors && m_errors->IsCorrupt(Create<Packet>(frame.bytes + m_framing));
}

/** Drops what has not left the host, as HostPort does. */
void
DirectLink::OnHostDown(bool down)
{
    if (!down)
    {
        return;
    }
    Departures departures(Simulator::Now(), m_rate);
    std::size_t inDevice = std::min(m_queue.size(), m_capacity);
    for (auto* frames : {&m_queue, &m_held})
    {
        for (const Ptr<DirectFrame>& frame : std::exchange(*frames, {}))
        {
            const bool isInDisc = inDevice == 0;
            inDevice -= isInDisc ? 0 : 1;
            const uint32_t bytes = frame->bytes + (isInDisc ? 0 : m_framing);
            if (departures.HasLeft(frame->due, frame->due - frame->sent, bytes))
            {
                frames->push_back(frame);
            }
            else if (isInDisc)
            {
                ReportLoss(*frame, NetemQueueDisc::DOWN);
            }
        }
    }
}

void
DirectLink::ReportLoss(const DirectFrame& frame, const char* reason)
{
    Ipv4Header header;
    header.SetDestination(frame.destination);
    const Ptr<Packet> blank = Create<Packet>(frame.bytes - DirectFrame::HEADER);
    m_host->ReportLoss(Create<Ipv4QueueDiscItem>(blank, Address(), 0, header), reason);
}

} // namespace ns3
