#include "raft-client-application.h"

#include "leader-finder.h"
#include "model/codec/bytes.h"
#include "model/host/nanos.h"
#include "model/net/colocated-ids.h"
#include "model/net/host-id.h"
#include "raft-client-header.h"
#include "server-probes.h"

#include "ns3/abort.h"
#include "ns3/consensus-server.h"
#include "ns3/log.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace ns3
{

NS_LOG_COMPONENT_DEFINE("RaftClientApplication");

RaftClientApplication::RaftClientApplication()
    : m_gap(CreateObject<ExponentialRandomVariable>()),
      m_choice(CreateObject<UniformRandomVariable>()),
      m_shift(CreateObject<UniformRandomVariable>())
{
}

RaftClientApplication::~RaftClientApplication() = default;

void
RaftClientApplication::SetServers(std::vector<uint32_t> servers)
{
    m_servers = std::move(servers);
}

void
RaftClientApplication::SetNetwork(Ptr<HostNetwork> network)
{
    m_network = network;
}

bool
RaftClientApplication::IsClientOf(Ptr<Node> server) const
{
    const Ptr<HostNetwork> own = m_network ? m_network : HostNetworkOf(GetNode());
    return own->GetDirectory() == HostNetworkOf(server)->GetDirectory() &&
           std::count(m_servers.begin(), m_servers.end(), HostIdOf(server)) > 0;
}

void
RaftClientApplication::Propose(std::string command, ResultCallback done)
{
    if (command.size() > MAX_COMMAND_BYTES)
    {
        throw std::invalid_argument("command of " + std::to_string(command.size()) +
                                    " bytes: expected at most " +
                                    std::to_string(MAX_COMMAND_BYTES));
    }
    Pending pending;
    pending.operation.value = std::move(command);
    pending.isProposal = true;
    pending.done = std::move(done);
    if (m_running)
    {
        Begin(std::move(pending));
    }
    else if (m_clientId == 0)
    {
        m_early.push_back(std::move(pending));
    }
    else if (pending.done) // the client has ended
    {
        Simulator::ScheduleNow([done = std::move(pending.done)] { done(std::nullopt); });
    }
}

int64_t
RaftClientApplication::AssignStreams(int64_t stream)
{
    m_gap->SetStream(stream);
    m_choice->SetStream(stream + 1);
    m_shift->SetStream(stream + 2);
    return 3;
}

void
RaftClientApplication::DoDispose()
{
    NS_LOG_FUNCTION(this);
    m_arrival.Cancel();
    m_nextShift.Cancel();
    m_nextProbes.Cancel();
    m_registration.Cancel();
    m_transport.reset();
    m_network = nullptr;
    m_early.clear();
    // Operations stay, for a Finish() at the very end. The proposers may be gone by then.
    for (auto& [request, pending] : m_pending)
    {
        pending.done = nullptr;
    }
    Application::DoDispose();
}

/** @return 0 where no other application of the node would listen on the same port */
uint32_t
RaftClientApplication::FindSlot() const
{
    bool isTaken = false;
    bool isEarlier = true;
    uint32_t slot = 0; // after those of the servers and the earlier clients
    for (uint32_t i = 0; i < GetNode()->GetNApplications(); ++i)
    {
        const Ptr<Application> other = GetNode()->GetApplication(i);
        isEarlier = isEarlier && PeekPointer(other) != this;
        if (DynamicCast<ConsensusServer>(other) ||
            (isEarlier && DynamicCast<RaftClientApplication>(other)))
        {
            ++slot;
            UintegerValue port;
            isTaken =
                isTaken || (other->GetAttributeFailSafe("Port", port) && port.Get() == m_port);
        }
    }
    NS_ABORT_MSG_IF(slot > colocated::SLOTS,
                    "node " << GetNode()->GetId() << " has over " << colocated::SLOTS
                            << " clients");
    return isTaken ? slot : 0;
}

void
RaftClientApplication::StartApplication()
{
    NS_LOG_FUNCTION(this);
    NS_ABORT_MSG_IF(m_servers.empty(), "client without servers: call SetServers()");
    m_network = m_network ? m_network : HostNetworkOf(GetNode());
    const uint32_t slot = FindSlot();
    m_clientId = colocated::IdOf(m_network->GetHostId(), slot);
    m_finder = std::make_unique<LeaderFinder>(m_servers, m_followRedirects);
    m_transport = MessageTransport::Open(
        {GetNode(),
         m_socketFactory,
         m_port,
         [this](uint32_t from, Ptr<Packet> packet) { HandleReply(from, packet); },
         [this](const char* reason) { Complain(reason); },
         0,
         slot,
         m_network});
    constexpr uint32_t MAX_STREAMED_VALUE = 1000000; // leaves room for headers and signatures
    const bool isStream = m_transport->MaxMessageSize() > MAX_STREAMED_VALUE;
    if (m_valueSize > (isStream ? MAX_STREAMED_VALUE : MAX_COMMAND_BYTES))
    {
        throw std::invalid_argument("ns3::RaftClientApplication::ValueSize is " +
                                    std::to_string(m_valueSize) +
                                    ": expected at most 60000, or 1000000 over TCP "
                                    "(--transport=tcp) with its default buffers");
    }
    m_running = true;
    Register();
    for (Pending& pending : std::exchange(m_early, {}))
    {
        Begin(std::move(pending));
    }
    if (!m_closedLoop)
    {
        ScheduleArrival();
        ScheduleShift();
        return;
    }
    for (uint32_t i = 0; i < m_outstanding; ++i)
    {
        StartOperation();
    }
}

void
RaftClientApplication::StopApplication()
{
    NS_LOG_FUNCTION(this);
    Finish();
    m_transport.reset();
}

void
RaftClientApplication::Finish()
{
    m_running = false;
    m_arrival.Cancel();
    m_nextShift.Cancel();
    m_nextProbes.Cancel();
    m_registration.Cancel();
    GiveUp();
}

void
RaftClientApplication::GiveUp()
{
    while (!m_pending.empty())
    {
        End(m_pending.begin()->first);
    }
}

void
RaftClientApplication::Begin(Pending pending)
{
    const uint64_t request = ++m_lastRequest;
    pending.operation.client = m_clientId;
    pending.operation.request = request;
    pending.operation.call = Simulator::Now();
    pending.server = m_finder->Leader();
    pending.timeout =
        Simulator::Schedule(m_timeout, &RaftClientApplication::HandleTimeout, this, request);
    m_pending.emplace(request, std::move(pending));
    Ask(request);
}

void
RaftClientApplication::Register()
{
    m_registering = true;
    m_registrar = m_registrar == 0 ? m_finder->Leader() : m_registrar;
    store::Command command;
    command.client = m_clientId;
    command.op = store::CommandOp::REGISTER;
    Transmit(m_registrar, command);
    m_registration.Cancel();
    m_registration = Simulator::Schedule(std::max(m_retryTimeout, m_retryDelay), [this] {
        m_registrar = m_finder->After(m_registrar);
        Register();
    });
}

void
RaftClientApplication::HandleRegistration(uint32_t from, const ClientReply& reply)
{
    if (!m_running || !m_registering)
    {
        return; // a second session is left to expire
    }
    if (reply.status == ClientReply::Status::NOT_LEADER)
    {
        if (from != m_registrar)
        {
            return; // the refusal of an earlier try says nothing new
        }
        const bool named = reply.leader != 0 && reply.leader != from;
        m_registrar = m_finder->AfterRefusal(from, reply.leader);
        m_registration.Cancel();
        m_registration = Simulator::Schedule(named && m_followRedirects ? Seconds(0) : m_retryDelay,
                                             &RaftClientApplication::Register,
                                             this);
        return;
    }
    codec::ByteReader in(reply.value);
    const auto session = in.Number<uint64_t>();
    if (!in.AtEnd() || session == 0)
    {
        Complain("registration without a session");
        return;
    }
    if (session <= m_session)
    {
        return; // a repeated answer: sessions are numbered in order, and this one has ended
    }
    m_registering = false;
    m_registration.Cancel();
    m_session = session;
    m_finder->OnAnswer(from, from, ToNanos(Simulator::Now()));
    m_registrar = 0;
    for (auto& [request, pending] : m_pending)
    {
        if (pending.session == 0)
        {
            pending.server = m_finder->Leader();
            Ask(request);
        }
    }
}

void
RaftClientApplication::Ask(uint64_t request)
{
    Pending& pending = m_pending.at(request);
    if (pending.session == 0)
    {
        if (m_registering)
        {
            return; // asked once there is a session
        }
        pending.session = m_session; // and stays, so that it is never applied in two
    }
    pending.askedAt = Simulator::Now();
    if (pending.operation.tries++ == 0)
    {
        pending.first = pending.server;
        pending.begunAt = pending.askedAt;
    }
    pending.refused = false;
    store::Command command;
    command.client = m_clientId;
    command.session = pending.session;
    command.request = request;
    command.acknowledged = m_pending.begin()->first; // all before have ended
    command.op = pending.isProposal      ? store::CommandOp::APPLY
                 : pending.operation.put ? store::CommandOp::PUT
                                         : store::CommandOp::GET;
    command.key = pending.operation.key;
    command.value = pending.operation.value; // empty for a read
    Transmit(pending.server, command);
    if (m_retryTimeout.IsStrictlyPositive())
    {
        pending.retry = Simulator::Schedule(m_retryTimeout,
                                            &RaftClientApplication::HandleSilence,
                                            this,
                                            request);
    }
}

void
RaftClientApplication::Transmit(uint32_t server, const store::Command& command)
{
    Ptr<Packet> packet = Create<Packet>();
    packet->AddHeader(ClientRequestHeader(command.Encode()));
    m_transport->Send(server, packet);
}

void
RaftClientApplication::Complain(const char* reason)
{
    NS_LOG_WARN("At time " << Simulator::Now().As(Time::S) << " client " << m_clientId
                           << " dropped a message: " << reason);
    m_malformedTrace(m_clientId, reason);
}

void
RaftClientApplication::HandleReply(uint32_t from, Ptr<Packet> packet)
{
    NS_LOG_FUNCTION(this << from << packet);
    const auto reply = ClientReplyHeader::Parse(packet);
    if (!reply)
    {
        const auto locator = LocatorHeader::Parse(packet);
        locator && locator->type != LocatorMessage::Type::PROBE
            ? HandleLocator(from, *locator)
            : Complain("packet that is no reply");
        return;
    }
    if (reply->request == 0)
    {
        HandleRegistration(from, *reply);
        return;
    }
    auto at = m_pending.find(reply->request);
    if (at == m_pending.end())
    {
        return; // repeated or late
    }
    Pending& pending = at->second;
    if (reply->status != ClientReply::Status::OK)
    {
        // Refusals of earlier tries, and repeated ones, say nothing new.
        if (pending.server == from && !pending.refused)
        {
            HandleRefusal(pending, *reply);
        }
        return;
    }
    ClientOperation& operation = pending.operation;
    operation.known = true;
    operation.ret = Simulator::Now();
    // Of several tries, nobody knows which one is answered (Karn), and the first may have been
    // lost. But a server that is slow from the beginning answers no only try before the next one
    // leaves.
    if (operation.tries == 1 || (m_answerTime.IsZero() && from == pending.first))
    {
        m_answerTime = operation.ret - pending.begunAt;
    }
    if (!operation.put)
    {
        operation.value = reply->value;
    }
    m_finder->OnAnswer(from, pending.server, ToNanos(operation.ret));
    End(reply->request);
}

void
RaftClientApplication::HandleRefusal(Pending& pending, const ClientReply& reply)
{
    if (reply.status == ClientReply::Status::SESSION_EXPIRED)
    {
        HandleExpiry(pending);
        return;
    }
    m_finder->OnRefusal(pending.server, reply.leader);
    pending.server = m_finder->Leader();
    pending.refused = true;
    const bool named = pending.server == reply.leader && m_followRedirects;
    pending.retry.Cancel();
    pending.retry = Simulator::Schedule(named ? Seconds(0) : m_retryDelay,
                                        &RaftClientApplication::Ask,
                                        this,
                                        reply.request);
}

void
RaftClientApplication::HandleExpiry(Pending& pending)
{
    if (pending.session == m_session && !m_registering)
    {
        Register();
    }
    if (pending.operation.tries > 1)
    {
        End(pending.operation.request); // an earlier try may have been applied (a repeated datagram
                                        // in two sessions is not reckoned with)
        return;
    }
    pending.session = 0;
    pending.retry.Cancel();
    Ask(pending.operation.request);
}

void
RaftClientApplication::HandleSilence(uint64_t request)
{
    Pending& pending = m_pending.at(request);
    // Where answers take long, copies of what is on its way would make them take longer still.
    const Time left = pending.askedAt + 2 * m_answerTime - Simulator::Now();
    if (left.IsStrictlyPositive())
    {
        pending.retry =
            Simulator::Schedule(left, &RaftClientApplication::HandleSilence, this, request);
        return;
    }
    m_finder->OnSilence(pending.server, ToNanos(pending.askedAt), ToNanos(Simulator::Now()));
    pending.server = m_finder->Leader();
    Ask(request);
}

void
RaftClientApplication::HandleTimeout(uint64_t request)
{
    // A request that an announcement has just sent to a new leader says nothing against that one.
    const Pending& pending = m_pending.at(request);
    if (!m_finder->IsTold() || m_retryTimeout.IsZero() || m_retryTimeout >= m_timeout)
    {
        m_finder->OnSilence(pending.server, ToNanos(pending.askedAt), ToNanos(Simulator::Now()));
    }
    End(request);
}

void
RaftClientApplication::End(uint64_t request)
{
    auto at = m_pending.find(request);
    at->second.timeout.Cancel();
    at->second.retry.Cancel();
    const ClientOperation operation = std::move(at->second.operation);
    const bool isProposal = at->second.isProposal;
    const ResultCallback done = std::move(at->second.done);
    m_pending.erase(at);
    if (isProposal)
    {
        if (done)
        {
            done(operation.known ? std::optional(operation.value) : std::nullopt);
        }
        return;
    }
    NS_LOG_INFO("At time " << Simulator::Now().As(Time::S) << " client " << m_clientId
                           << (operation.put ? " put " : " get ") << operation.key
                           << (operation.known ? ": answered after " : ": given up after ")
                           << (Simulator::Now() - operation.call).As(Time::MS) << " and "
                           << operation.tries << " tries");
    m_operationTrace(operation);
    if (m_running && m_closedLoop)
    {
        Simulator::Schedule(m_thinkTime, &RaftClientApplication::StartOperation, this);
    }
}

void
RaftClientApplication::HandleLocator(uint32_t from, const LocatorMessage& message)
{
    if (!m_running)
    {
        return;
    }
    if (message.type == LocatorMessage::Type::ECHO)
    {
        if (m_probes)
        {
            m_probes->OnEcho(from, message.probe, ToNanos(Simulator::Now()));
        }
        return;
    }
    const char* refusal = m_finder->OnAnnouncement(from, message.term);
    NS_LOG_INFO("At time " << Simulator::Now().As(Time::S) << " client " << m_clientId
                           << (refusal ? " ignores" : " follows") << " server " << from
                           << ", which announces term " << message.term << (refusal ? ": " : "")
                           << (refusal ? refusal : ""));
    if (!m_probes && m_finder->IsTold())
    {
        m_probes = std::make_unique<ServerProbes>(
            ToNanos(m_retryTimeout.IsZero() ? m_timeout : m_retryTimeout));
        ProbeServers();
    }
    if (refusal)
    {
        return;
    }
    if (m_registering && m_registrar != from)
    {
        m_registrar = from;
        Register();
    }
    for (auto& [request, pending] : m_pending)
    {
        if (pending.server != from || pending.refused)
        {
            pending.retry.Cancel();
            pending.server = from;
            Ask(request);
        }
    }
}

void
RaftClientApplication::ProbeServers()
{
    m_probes->BeginRound(ToNanos(Simulator::Now()), m_lastRequest);
    for (const uint32_t server : m_servers)
    {
        m_transport->Send(server, LocatorHeader::PacketOf(m_probes->ProbeFor(server)));
    }
    m_nextProbes = Simulator::Schedule(ToTime(ServerProbes::PERIOD),
                                       &RaftClientApplication::ProbeServers,
                                       this);
}

} // namespace ns3
