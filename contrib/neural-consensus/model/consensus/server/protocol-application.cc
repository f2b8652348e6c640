// SPDX-License-Identifier: MIT
#include "protocol-application.h"

#include "client-table.h"
#include "model/consensus/plugin/stored-records.h"
#include "numbered-timers.h"
#include "protocol-header.h"
#include "protocol-interceptor.h"

#include "ns3/simulator.h"
#include "ns3/udp-socket-factory.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(ProtocolApplication);

TypeId
ProtocolApplication::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::ProtocolApplication")
            .SetParent<ConsensusServer>()
            .SetGroupName("NeuralConsensus")
            .AddConstructor<ProtocolApplication>()
            .AddAttribute("ServerId",
                          "Identity of this server, 1..n, as in its HostNetwork.",
                          UintegerValue(0),
                          MakeUintegerAccessor(&ProtocolApplication::m_serverId),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("Port",
                          "Port on which servers and clients listen.",
                          UintegerValue(9000),
                          MakeUintegerAccessor(&ProtocolApplication::m_port),
                          MakeUintegerChecker<uint16_t>(1))
            .AddAttribute("SocketFactory",
                          "Kind of sockets: ns3::UdpSocketFactory or ns3::TcpSocketFactory.",
                          TypeIdValue(UdpSocketFactory::GetTypeId()),
                          MakeTypeIdAccessor(&ProtocolApplication::m_socketFactory),
                          MakeTypeIdChecker())
            .AddAttribute("ElectionTimeoutMin",
                          "Lower end of the election timeouts that the protocol draws.",
                          TimeValue(Seconds(1)),
                          MakeTimeAccessor(&ProtocolApplication::m_electionTimeoutMin),
                          MakeTimeChecker(NanoSeconds(1)))
            .AddAttribute("ElectionTimeoutMax",
                          "Upper end of the election timeouts that the protocol draws.",
                          TimeValue(Seconds(2)),
                          MakeTimeAccessor(&ProtocolApplication::m_electionTimeoutMax),
                          MakeTimeChecker(NanoSeconds(1)))
            .AddAttribute("HeartbeatInterval",
                          "Time between a leader's heartbeats, if the protocol asks for it.",
                          TimeValue(MilliSeconds(100)),
                          MakeTimeAccessor(&ProtocolApplication::m_heartbeatInterval),
                          MakeTimeChecker(NanoSeconds(1)))
            .AddTraceSource("Apply",
                            "The server has applied a client's command.",
                            MakeTraceSourceAccessor(&ProtocolApplication::m_applyTrace),
                            "ns3::ProtocolApplication::ApplyCallback")
            .AddTraceSource(
                "Disagreement",
                "For the first time, two servers have applied different commands at one position.",
                MakeTraceSourceAccessor(&ProtocolApplication::m_disagreementTrace),
                "ns3::ProtocolApplication::DisagreementCallback")
            .AddTraceSource("Accusation",
                            "The protocol has caught a peer lying.",
                            MakeTraceSourceAccessor(&ProtocolApplication::m_accusationTrace),
                            "ns3::ProtocolApplication::AccusationCallback");
    return tid;
}

ProtocolApplication::ProtocolApplication() = default;

ProtocolApplication::~ProtocolApplication() = default;

void
ProtocolApplication::Join(Cluster cluster)
{
    const auto servers = static_cast<uint32_t>(cluster.servers.size());
    const auto checked = [&](const char* name, uint32_t count) {
        if (count < 1 || count > servers)
        {
            throw std::invalid_argument(cluster.protocol + " says that its " + name + " is " +
                                        std::to_string(count) + ": expected 1 to " +
                                        std::to_string(servers) + ", the number of servers");
        }
        return count;
    };
    const ProtocolProperties& stated = cluster.properties;
    m_quorum = stated.quorum ? checked("quorum", stated.quorum(servers)) : servers / 2 + 1;
    m_equalReplies =
        stated.equalReplies ? checked("number of equal replies", stated.equalReplies(servers)) : 1;
    SetCluster(cluster.servers);
    m_shared = std::move(cluster);
}

const std::string&
ProtocolApplication::GetProtocolName() const
{
    return m_shared.protocol;
}

const ProtocolProperties&
ProtocolApplication::GetProperties() const
{
    return m_shared.properties;
}

uint32_t
ProtocolApplication::GetQuorum() const
{
    return m_quorum;
}

uint32_t
ProtocolApplication::GetEqualReplies() const
{
    return m_equalReplies;
}

const std::vector<uint32_t>&
ProtocolApplication::GetServers() const
{
    return m_shared.servers;
}

ConsensusProtocol*
ProtocolApplication::GetProtocol() const
{
    return m_process ? m_process->protocol.get() : nullptr;
}

void
ProtocolApplication::TakeSuspicion(uint32_t peer, const Suspicion& suspicion)
{
    if (m_process && peer != m_serverId)
    {
        Run([this, peer, suspicion] { GetProtocol()->OnSuspicion(peer, suspicion); });
    }
}

void
ProtocolApplication::SetDetectorLabel(std::string label)
{
    m_detectorLabel = std::move(label);
}

const std::string&
ProtocolApplication::GetDetectorLabel() const
{
    return m_detectorLabel;
}

bool
ProtocolApplication::IsUp() const
{
    return m_process != nullptr;
}

/** The protocol's log is hidden, so applied commands stand for it, and records for its writes. */
ConsensusProgress
ProtocolApplication::Progress() const
{
    if (!m_process)
    {
        return {};
    }
    const uint64_t applied = m_process->applied;
    return {m_process->standing.attempt,
            applied,
            applied - std::min<uint64_t>(applied, m_process->writes.size()),
            applied,
            m_process->standing.coordinator};
}

void
ProtocolApplication::SetInterceptors(
    const std::vector<std::shared_ptr<MessageInterceptor>>& interceptors)
{
    m_interceptors.Set(interceptors);
    m_isByzantine = !interceptors.empty();
    if (m_process && m_isByzantine)
    {
        m_process->hasBeenByzantine = true;
    }
}

bool
ProtocolApplication::HandOver(uint32_t /* to */)
{
    return false;
}

void
ProtocolApplication::TellPeer(uint32_t /* peer */, evidence::Digest& /* digest */)
{
}

void
ProtocolApplication::ListenToPeer(uint32_t /* peer */, const evidence::Digest& /* digest */)
{
}

void
ProtocolApplication::StartApplication()
{
    NS_ABORT_MSG_IF(!m_shared.make, "a ProtocolApplication starts without a protocol");
    if (m_electionTimeoutMax < m_electionTimeoutMin)
    {
        throw std::invalid_argument(
            "ns3::ProtocolApplication::ElectionTimeoutMax: expected at least ElectionTimeoutMin");
    }
    ReplicaApplication::StartApplication();
    m_storage = std::make_unique<decltype(m_storage)::element_type>(NodeDisk::Of(GetNode()));
    m_timers = std::make_unique<NumberedTimers>(m_clock, m_cpu, [this](uint64_t timer) {
        Run([this, timer] { GetProtocol()->OnTimer(timer); });
    });
    m_storage->SetWritten([this](uint64_t ticket) { HandleWritten(ticket); });
    Restart();
}

void
ProtocolApplication::DoDispose()
{
    m_process.reset();
    m_timers.reset();
    m_storage.reset();
    m_interceptors.Set({}); // which hold this server
    ReplicaApplication::DoDispose();
}

void
ProtocolApplication::Restart()
{
    if (m_process || !m_storage || IsStopped() || m_cpu->IsHalted())
    {
        return;
    }
    ++m_life;
    m_process = std::make_unique<Process>();
    m_process->hasBeenByzantine = m_isByzantine;
    // After an announcement, a client sends its waiting requests again, and to that server alone.
    if (!m_detectorLabel.empty() && m_equalReplies == 1 && GetProperties().hasLog)
    {
        m_process->clients = std::make_shared<ClientTable>();
    }
    ResetStore();
    Listen();
    Run([this, records = m_storage->GetDurable().records] {
        m_process->protocol = m_shared.make(*this);
        m_lifeTrace(m_serverId, true);
        GetProtocol()->OnStart(records);
    });
}

void
ProtocolApplication::Crash()
{
    if (!m_process)
    {
        return;
    }
    if (IsBusy())
    {
        Simulator::ScheduleNow(&ProtocolApplication::Crash, this); // once the handler has returned
        return;
    }
    ++m_life;
    m_storage->Crash(m_random->GetValue());
    m_process.reset();
    m_transport.reset();
    m_timers->CancelAll();
    m_lifeTrace(m_serverId, false);
}

/** Runs one handler at a time, also if a disk or a message takes no time. */
void
ProtocolApplication::Run(Handler handler)
{
    std::deque<Handler>& handlers = m_process->handlers;
    handlers.push_back(std::move(handler));
    if (std::exchange(m_stepping, true))
    {
        return;
    }
    for (; !handlers.empty(); handlers.pop_front())
    {
        try
        {
            handlers.front()();
        }
        catch (const std::exception& error) // which alone may say no more than "map::at"
        {
            throw std::runtime_error(
                GetProtocolName() + " fails on server " + std::to_string(m_serverId) + " at " +
                std::to_string(Simulator::Now().GetSeconds()) + " s: " + error.what());
        }
        TraceProgress();
    }
    m_stepping = false;
}

void
ProtocolApplication::TraceProgress()
{
    const LeaderView view = GetProtocol()->WhoLeads();
    if (view.leader != 0 && !IsServer(view.leader))
    {
        throw std::invalid_argument(GetProtocolName() + " says that " +
                                    std::to_string(view.leader) +
                                    " leads: expected the id of a server, or 0");
    }
    const bool leads = view.leader == m_serverId && !view.isCandidate;
    const char* role = leads ? "leader" : view.isCandidate ? "candidate" : "follower";
    ConsensusStanding& standing = m_process->standing;
    if (standing.role != role || standing.attempt != view.term)
    {
        standing = {role, view.term, leads};
        m_standingTrace(m_serverId, standing);
        m_process->hasCommittedInRole = false;
        AnnounceLeadership();
    }
    if (std::exchange(m_process->tracedCommit, m_process->applied) != m_process->applied)
    {
        m_commitTrace(m_serverId, m_process->applied);
        if (!std::exchange(m_process->hasCommittedInRole, true))
        {
            AnnounceLeadership(); // once more, against a loss
        }
    }
}

void
ProtocolApplication::HandlePacket(uint32_t from, Ptr<Packet> packet)
{
    if (!IsServer(from))
    {
        const auto probe = LocatorHeader::Parse(packet);
        if (probe && probe->type == LocatorMessage::Type::PROBE)
        {
            HandleProbe(from, *probe);
        }
        else
        {
            HandleRequest(from, packet);
        }
    }
    else if (auto message = ProtocolHeader::Parse(packet))
    {
        Run([this, from, bytes = std::move(*message)] { GetProtocol()->OnMessage(from, bytes); });
    }
    else
    {
        Complain("packet that is no message of the protocol");
    }
}

void
ProtocolApplication::HandleWritten(uint64_t ticket)
{
    if (m_cpu->IsPaused())
    {
        m_cpu->Execute([this, ticket, life = m_life] {
            if (life == m_life)
            {
                HandleWritten(ticket);
            }
        });
        return;
    }
    std::map<uint64_t, Handler>& writes = m_process->writes;
    while (!writes.empty() && writes.begin()->first <= ticket)
    {
        if (Handler then = std::move(writes.extract(writes.begin()).mapped()))
        {
            Run(std::move(then));
        }
    }
}

bool
ProtocolApplication::IsServer(uint32_t id) const
{
    return std::ranges::contains(Servers(), id);
}

} // namespace ns3
