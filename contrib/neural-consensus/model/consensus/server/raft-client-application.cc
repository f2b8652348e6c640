#include "raft-client-application.h"

#include "leader-finder.h"
#include "model/codec/format.h"
#include "model/environment/net/colocated-ids.h"
#include "model/environment/net/host-id.h"
#include "protocol-application.h"
#include "server-probes.h"
#include "voting-transport.h"

#include "ns3/abort.h"
#include "ns3/consensus-server.h"
#include "ns3/log.h"
#include "ns3/node-list.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace ns3
{

NS_LOG_COMPONENT_DEFINE("RaftClientApplication");

namespace
{

/** @return how many equal replies the protocol of a client's servers has asked for */
uint32_t
EqualRepliesFor(const RaftClientApplication& client)
{
    for (auto node = NodeList::Begin(); node != NodeList::End(); ++node)
    {
        const auto server = FindApplication<ProtocolApplication>(*node);
        if (server && server->GetEqualReplies() > 1 && client.IsClientOf(*node))
        {
            return server->GetEqualReplies();
        }
    }
    return 1;
}

} // namespace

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
           std::ranges::contains(m_servers, HostIdOf(server));
}

void
RaftClientApplication::Propose(std::string command, ResultCallback done)
{
    if (command.size() > MAX_COMMAND_BYTES)
    {
        throw std::invalid_argument(
            Format("command of {} bytes: expected at most {}", command.size(), MAX_COMMAND_BYTES));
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
    const MessageTransport::Setup setup{
        GetNode(),
        m_socketFactory,
        m_port,
        [this](uint32_t from, Ptr<Packet> packet) { HandleReply(from, packet); },
        [this](const char* reason) { Complain(reason); },
        0,
        slot,
        m_network};
    const uint32_t equalReplies = EqualRepliesFor(*this);
    m_transport = equalReplies > 1
                      ? std::make_unique<VotingTransport>(setup, m_servers, equalReplies)
                      : MessageTransport::Open(setup);
    constexpr uint32_t MAX_STREAMED_VALUE = 1000000; // leaves room for headers and signatures
    const bool isStream = m_transport->MaxMessageSize() > MAX_STREAMED_VALUE;
    if (m_valueSize > (isStream ? MAX_STREAMED_VALUE : MAX_COMMAND_BYTES))
    {
        throw std::invalid_argument(
            Format("ns3::RaftClientApplication::ValueSize is {}: expected at most 60000, or "
                   "1000000 over TCP (--transport=tcp) with its default buffers",
                   m_valueSize));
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
    for (auto& [request, pending] : m_pending)
    {
        pending.operation.cutOff = true;
    }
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
RaftClientApplication::Complain(const char* reason)
{
    NS_LOG_WARN("At time " << Simulator::Now().As(Time::S) << " client " << m_clientId
                           << " dropped a message: " << reason);
    m_malformedTrace(m_clientId, reason);
}

} // namespace ns3
