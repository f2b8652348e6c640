#include "heartbeat-monitor.h"

#include "model/environment/host/nanos.h"

#include "ns3/abort.h"
#include "ns3/host-network.h"
#include "ns3/log.h"
#include "ns3/packet.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"

#include <algorithm>

namespace ns3
{

NS_LOG_COMPONENT_DEFINE("HeartbeatMonitor");
NS_OBJECT_ENSURE_REGISTERED(HeartbeatMonitor);

TypeId
HeartbeatMonitor::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::HeartbeatMonitor")
            .SetParent<DatagramProcess>()
            .SetGroupName("NeuralConsensus")
            .AddConstructor<HeartbeatMonitor>()
            .AddAttribute("Port",
                          "UDP port of the heartbeat protocol, the same on all hosts",
                          UintegerValue(9001),
                          MakeUintegerAccessor(&HeartbeatMonitor::m_port),
                          MakeUintegerChecker<uint16_t>(1))
            .AddAttribute("Interval",
                          "Mean time between two heartbeats to one peer",
                          TimeValue(MilliSeconds(100)),
                          MakeTimeAccessor(&HeartbeatMonitor::m_interval),
                          MakeTimeChecker(MicroSeconds(1)))
            .AddAttribute(
                "IntervalJitter",
                "Heartbeats leave up to this much before or after they are due, uniformly",
                TimeValue(MilliSeconds(1)),
                MakeTimeAccessor(&HeartbeatMonitor::m_jitter),
                MakeTimeChecker(Time(0)))
            .AddTraceSource("Tx",
                            "A heartbeat was sent",
                            MakeTraceSourceAccessor(&HeartbeatMonitor::m_txTrace),
                            "ns3::HeartbeatMonitor::TxCallback")
            .AddTraceSource("HeartbeatReceived",
                            "A heartbeat of any peer was handled",
                            MakeTraceSourceAccessor(&HeartbeatMonitor::m_receivedTrace),
                            "ns3::HeartbeatMonitor::ReceivedCallback")
            .AddTraceSource("Arrival",
                            "A message from a watched peer was handled",
                            MakeTraceSourceAccessor(&HeartbeatMonitor::m_arrivalTrace),
                            "ns3::HeartbeatMonitor::ArrivalCallback")
            .AddTraceSource("ProbeReply",
                            "A peer has answered a probe",
                            MakeTraceSourceAccessor(&HeartbeatMonitor::m_probeReplyTrace),
                            "ns3::HeartbeatMonitor::ProbeReplyCallback");
    return tid;
}

HeartbeatMonitor::HeartbeatMonitor() = default;

HeartbeatMonitor::~HeartbeatMonitor() = default;

void
HeartbeatMonitor::SetWatched(std::vector<uint32_t> watched)
{
    m_watched = std::move(watched);
}

const std::vector<uint32_t>&
HeartbeatMonitor::GetWatched() const
{
    return m_watched;
}

void
HeartbeatMonitor::SetAudience(std::vector<uint32_t> audience)
{
    m_audience = std::move(audience);
}

void
HeartbeatMonitor::SetObservers(std::shared_ptr<const Observers> observers)
{
    m_observers = std::move(observers);
}

const std::shared_ptr<const HeartbeatMonitor::Observers>&
HeartbeatMonitor::GetObservers() const
{
    return m_observers;
}

void
HeartbeatMonitor::SetStatusSource(std::function<detection::PeerStatus()> source)
{
    m_status = std::move(source);
}

void
HeartbeatMonitor::AddSection(std::shared_ptr<HeartbeatSection> section)
{
    const auto at = std::lower_bound(
        m_sections.begin(),
        m_sections.end(),
        section->GetId(),
        [](const auto& other, HeartbeatSection::Id id) { return other->GetId() < id; });
    NS_ABORT_MSG_IF(at != m_sections.end() && (*at)->GetId() == section->GetId(),
                    "a heartbeat section is added twice");
    m_sections.insert(at, std::move(section));
}

bool
HeartbeatMonitor::HasSection(HeartbeatSection::Id id) const
{
    return std::ranges::any_of(m_sections,
                               [id](const auto& section) { return section->GetId() == id; });
}

void
HeartbeatMonitor::TellNow(HeartbeatSection::Id id)
{
    m_news.insert(id);
    if (m_newsTimer.IsExpired())
    {
        // After all else that changes at this moment.
        m_newsTimer = Simulator::ScheduleNow([this] { Execute([this] { SendNews(); }); });
    }
}

void
HeartbeatMonitor::Probe(uint32_t host)
{
    if (const Peer* peer = FindPeer(host); peer && IsUp())
    {
        const uint64_t latest = std::max<uint64_t>(1, peer->nextSequence - 1);
        SendUnchanged(MakeHeader(HeartbeatHeader::PROBE, latest),
                      m_network->SocketAddressOf(host, m_port));
    }
}

detection::PeerStatus
HeartbeatMonitor::GetStatus() const
{
    return m_status ? m_status() : detection::PeerStatus{};
}

void
HeartbeatMonitor::SetInterceptors(
    const std::vector<std::shared_ptr<MessageInterceptor>>& interceptors)
{
    m_interceptors.Set(interceptors);
}

Time
HeartbeatMonitor::GetInterval() const
{
    return m_interval;
}

void
HeartbeatMonitor::DoDispose()
{
    NS_LOG_FUNCTION(this);
    m_status = nullptr;
    m_sections.clear();
    m_interceptors.Set({});
    DatagramProcess::DoDispose();
}

void
HeartbeatMonitor::Begin()
{
    NS_LOG_FUNCTION(this);
    std::vector<uint32_t> hosts = m_watched;
    hosts.insert(hosts.end(), m_audience.begin(), m_audience.end());
    std::ranges::sort(hosts);
    hosts.erase(std::unique(hosts.begin(), hosts.end()), hosts.end());
    m_peers.clear();
    for (uint32_t host : hosts)
    {
        NS_ABORT_MSG_IF(host == m_network->GetHostId(), "host " << host << " cannot watch itself");
        Peer peer;
        peer.host = host;
        peer.watched = std::ranges::contains(m_watched, host);
        m_peers.push_back(peer);
    }
    const Time now = Simulator::Now();
    for (std::size_t i = 0; i < m_peers.size(); ++i)
    {
        const double phase = m_random->GetValue(0, m_interval.GetSeconds());
        m_peers[i].due = now + Seconds(phase);
        ScheduleHeartbeat(i);
    }
}

void
HeartbeatMonitor::End()
{
    NS_LOG_FUNCTION(this);
    m_news.clear();
    m_newsTimer.Cancel();
    for (Peer& peer : m_peers)
    {
        peer.timer.Cancel();
    }
}

void
HeartbeatMonitor::ScheduleHeartbeat(std::size_t peer)
{
    const double jitter = m_jitter.GetSeconds();
    const Time moment = m_peers[peer].due + Seconds(m_random->GetValue(-jitter, jitter));
    m_peers[peer].timer = Simulator::Schedule(std::max(moment - Simulator::Now(), Time(0)),
                                              &HeartbeatMonitor::OnTimer,
                                              this,
                                              peer);
}

void
HeartbeatMonitor::OnTimer(std::size_t peer)
{
    Execute([this, peer] { SendHeartbeat(peer); });
}

void
HeartbeatMonitor::SendHeartbeat(std::size_t index)
{
    Peer& peer = m_peers[index];
    // The next one is planned when this one is sent, so that a pause delays and does not pile up.
    const Time now = Simulator::Now();
    const Time interval = m_clock->ToSimulated(ToNanos(m_interval));
    peer.due += interval;
    if (peer.due < now)
    {
        peer.due = now + interval;
    }
    ScheduleHeartbeat(index);

    HeartbeatHeader& header = m_heartbeat;
    header.SetType(HeartbeatHeader::HEARTBEAT);
    header.SetSender(m_network->GetHostId());
    header.SetSequence(peer.nextSequence++);
    header.SetSentAt(m_clock->Now());
    header.SetEchoedAt({});
    header.SetStatus(GetStatus());
    header.ClearSections();
    // The digest, which has the lowest id, comes last: it is content with whatever room is left.
    for (auto section = m_sections.rbegin(); section != m_sections.rend(); ++section)
    {
        const HeartbeatSection::Id id = (*section)->GetId();
        (*section)->WriteWithin(header.GetRoom(id), peer.host, header.GetSection(id));
    }
    const Sent sent{header.GetSequence(), m_clock->Monotonic(), header.GetSentAt()};
    if (Transmit(header, peer.host, m_network->SocketAddressOf(peer.host, m_port)))
    {
        // What the peer will echo is what an interceptor made of it.
        Sent& slot = peer.outstanding[header.GetSequence() % OUTSTANDING];
        slot = sent;
        slot.sequence = header.GetSequence();
        slot.wire = header.GetSentAt();
        NS_LOG_INFO("At time " << Simulator::Now().As(Time::S) << " host " << m_network->GetHostId()
                               << " sent heartbeat " << header.GetSequence() << " to host "
                               << peer.host);
        m_txTrace(m_network->GetHostId(), peer.host, header.GetSequence());
    }
}

void
HeartbeatMonitor::SendNews()
{
    HeartbeatHeader header = MakeHeader(HeartbeatHeader::NEWS, 1);
    for (const Peer& peer : m_peers)
    {
        if (peer.nextSequence == 1)
        {
            continue; // its first heartbeat tells it
        }
        header.SetSequence(peer.nextSequence - 1);
        header.ClearSections();
        for (const std::shared_ptr<HeartbeatSection>& section : m_sections)
        {
            if (m_news.contains(section->GetId()))
            {
                section->Write(peer.host, header.GetSection(section->GetId()));
            }
        }
        if (header.GetSerializedSize() > HeartbeatHeader::SIZE)
        {
            SendUnchanged(header, m_network->SocketAddressOf(peer.host, m_port));
        }
    }
    m_news.clear();
}

void
HeartbeatMonitor::ReadSections(const HeartbeatHeader& header, detection::PeerArrival& arrival)
{
    for (const std::shared_ptr<HeartbeatSection>& section : m_sections)
    {
        const std::string& bytes = header.GetSection(section->GetId());
        if (bytes.empty())
        {
            continue;
        }
        if (section->Read(arrival, bytes))
        {
            section->AddTo(arrival);
        }
        else
        {
            Drop("section that makes no sense");
        }
    }
}

void
HeartbeatMonitor::ReceiveFrom(Ptr<const Packet> packet, const Address& source)
{
    const std::optional<HeartbeatHeader> header = HeartbeatHeader::Parse(packet);
    if (!header)
    {
        Drop("no heartbeat message");
        return;
    }
    if (!IsFrom(header->GetSender(), source))
    {
        return;
    }
    const uint32_t host = header->GetSender();
    detection::PeerArrival arrival;
    arrival.peer = host;
    arrival.sequence = header->GetSequence();
    arrival.arrived = m_clock->Monotonic();
    arrival.waited = ToNanos(m_waited);
    arrival.peerClock = header->GetSentAt();
    arrival.status = header->GetStatus();
    Peer* peer = FindPeer(host);

    if (header->GetType() == HeartbeatHeader::PROBE)
    {
        Answer(*header, source);
        return;
    }
    if (header->GetType() == HeartbeatHeader::PROBE_REPLY)
    {
        m_probeReplyTrace(host);
        return;
    }
    if (header->GetType() == HeartbeatHeader::NEWS)
    {
        ReadSections(*header, arrival);
        return;
    }
    if (header->GetType() == HeartbeatHeader::HEARTBEAT)
    {
        m_receivedTrace(host, m_network->GetHostId(), arrival.sequence, m_waited);
        Answer(*header, source);
        ReadSections(*header, arrival);
    }
    else
    {
        Sent* sent = peer ? &peer->outstanding[arrival.sequence % OUTSTANDING] : nullptr;
        if (sent && arrival.sequence < sent->sequence)
        {
            return; // so late that its heartbeat is forgotten
        }
        if (!sent || sent->sequence != arrival.sequence || sent->wire != header->GetEchoedAt())
        {
            Drop("reply to no unanswered heartbeat");
            return;
        }
        arrival.kind = detection::PeerArrival::Kind::REPLY;
        arrival.roundTrip = arrival.arrived - sent->at;
        sent->sequence = 0;
    }
    if (peer && peer->watched)
    {
        NS_LOG_INFO("At time " << Simulator::Now().As(Time::S) << " host " << m_network->GetHostId()
                               << (header->GetType() == HeartbeatHeader::HEARTBEAT
                                       ? " received heartbeat "
                                       : " received the reply to heartbeat ")
                               << arrival.sequence << " from host " << host);
        m_arrivalTrace(arrival);
    }
}

void
HeartbeatMonitor::Answer(const HeartbeatHeader& request, const Address& source)
{
    HeartbeatHeader reply = MakeHeader(HeartbeatHeader::REPLY, request.GetSequence());
    reply.SetEchoedAt(request.GetSentAt());
    if (request.GetType() == HeartbeatHeader::PROBE)
    {
        reply.SetType(HeartbeatHeader::PROBE_REPLY);
        SendUnchanged(reply, source);
    }
    else
    {
        Transmit(reply, request.GetSender(), source);
    }
}

HeartbeatHeader
HeartbeatMonitor::MakeHeader(HeartbeatHeader::Type type, uint64_t sequence) const
{
    HeartbeatHeader header;
    header.SetType(type);
    header.SetSender(m_network->GetHostId());
    header.SetSequence(sequence);
    header.SetSentAt(m_clock->Now());
    header.SetStatus(GetStatus());
    return header;
}

bool
HeartbeatMonitor::Transmit(HeartbeatHeader& header, uint32_t host, const Address& destination)
{
    if (!m_interceptors.Pass([&](auto& each) { return each.OnHeartbeat(header, host); }))
    {
        return false;
    }
    SendUnchanged(header, destination);
    return true;
}

/** News and probes pass no interceptor, so that detectors do not change a byzantine fault. */
void
HeartbeatMonitor::SendUnchanged(const HeartbeatHeader& header, const Address& destination)
{
    Ptr<Packet> packet = Create<Packet>();
    packet->AddHeader(header);
    SendTo(packet, destination);
}

HeartbeatMonitor::Peer*
HeartbeatMonitor::FindPeer(uint32_t host)
{
    auto it =
        std::lower_bound(m_peers.begin(), m_peers.end(), host, [](const Peer& peer, uint32_t id) {
            return peer.host < id;
        });
    return it != m_peers.end() && it->host == host ? &*it : nullptr;
}

} // namespace ns3
