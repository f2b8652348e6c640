// SPDX-License-Identifier: MIT
#include "replica-application.h"

#include "raft-client-header.h"

#include "ns3/boolean.h"
#include "ns3/double.h"
#include "ns3/log.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"

#include <stdexcept>
#include <utility>

namespace ns3
{

NS_LOG_COMPONENT_DEFINE("ReplicaApplication");

ReplicaApplication::ReplicaApplication()
    : m_random(CreateObject<UniformRandomVariable>())
{
}

ReplicaApplication::~ReplicaApplication() = default;

uint32_t
ReplicaApplication::GetServerId() const
{
    return m_serverId;
}

void
ReplicaApplication::SetIdentity(evidence::Signer signer,
                                std::shared_ptr<const evidence::KeyRing> keys)
{
    m_signer = signer;
    m_keys = std::move(keys);
}

bool
ReplicaApplication::HasIdentity() const
{
    return m_signer.has_value();
}

void
ReplicaApplication::SetStateMachine(std::shared_ptr<store::StateMachine> machine)
{
    if (m_life > 0)
    {
        throw std::invalid_argument("server " + std::to_string(m_serverId) +
                                    " has started: expected SetStateMachine() before the start");
    }
    m_firstState = machine->Snapshot();
    m_machine = std::move(machine);
}

void
ReplicaApplication::SetCluster(std::vector<uint32_t> cluster)
{
    m_cluster = std::move(cluster);
}

void
ReplicaApplication::Propose(std::string command, RaftClientApplication::ResultCallback done)
{
    if (!m_machine)
    {
        throw std::invalid_argument("server " + std::to_string(m_serverId) +
                                    " has no state machine: expected SetStateMachine() first");
    }
    if (m_life > 0 && !IsUp())
    {
        if (done)
        {
            Simulator::ScheduleNow([done] { done(std::nullopt); });
        }
        return;
    }
    if (!m_proposer)
    {
        AddProposer();
    }
    m_proposer->Propose(std::move(command), std::move(done));
}

void
ReplicaApplication::AddProposer()
{
    m_proposer = CreateObject<RaftClientApplication>();
    m_proposer->SetAttribute("Port", UintegerValue(m_port));
    m_proposer->SetAttribute("SocketFactory", TypeIdValue(m_socketFactory));
    m_proposer->SetAttribute("Rate", DoubleValue(0));
    m_proposer->SetAttribute("ClosedLoop", BooleanValue(false));
    m_proposer->SetServers(m_cluster);
    m_proposer->SetStartTime(m_life > 0 ? Time(0) : Max(m_startTime - Simulator::Now(), Time(0)));
    GetNode()->AddApplication(m_proposer);
    // It is a part of this process.
    RaftClientApplication* proposer = PeekPointer(m_proposer);
    m_lifeTrace.ConnectWithoutContext(Callback<void, uint32_t, bool>([proposer](uint32_t, bool up) {
        if (!up)
        {
            proposer->GiveUp();
        }
    }));
    TraceConnectWithoutContext("Stopped", MakeCallback(&RaftClientApplication::Finish, proposer));
}

void
ReplicaApplication::ResetStore()
{
    m_store = store::KeyValueStore();
    m_store.SetStateMachine(m_machine);
    if (m_machine)
    {
        m_machine->Restore(m_firstState);
    }
}

bool
ReplicaApplication::RestoreStoreFrom(const std::string& snapshot)
{
    auto store = store::KeyValueStore::Restore(snapshot, m_machine);
    if (store)
    {
        m_store = std::move(*store);
    }
    return store.has_value();
}

const store::KeyValueStore&
ReplicaApplication::GetStore() const
{
    return m_store;
}

uint64_t
ReplicaApplication::GetMalformedCount() const
{
    return m_malformed;
}

int64_t
ReplicaApplication::AssignStreams(int64_t stream)
{
    m_random->SetStream(stream);
    return 1;
}

void
ReplicaApplication::StartApplication()
{
    m_clock = NodeClock::Of(GetNode());
    m_cpu = NodeCpu::Of(GetNode());
}

void
ReplicaApplication::DoDispose()
{
    m_transport.reset();
    m_proposer = nullptr;
    m_clock = nullptr;
    m_cpu = nullptr;
    ConsensusServer::DoDispose();
}

void
ReplicaApplication::Listen(uint32_t sendBuffer)
{
    const auto receive = [this](uint32_t from, Ptr<Packet> packet) {
        m_messageReceivedTrace(from, m_serverId, packet->GetSize());
        m_rxPacketTrace(packet);
        m_cpu->Execute([this, life = m_life, from, packet, arrived = Simulator::Now()] {
            if (life == m_life && IsUp())
            {
                m_arrived = arrived;
                const Call call(*this);
                HandlePacket(from, packet);
            }
        });
    };
    const auto complain = [this](const char* reason) {
        const Call call(*this);
        Complain(reason);
    };
    MessageTransport::Setup setup{GetNode(),
                                  m_socketFactory,
                                  m_port,
                                  receive,
                                  complain,
                                  sendBuffer};
    setup.sent = [this](uint32_t to, uint32_t bytes) { m_messageSentTrace(m_serverId, to, bytes); };
    setup.sentPacket = [this](Ptr<const Packet> message) { m_txPacketTrace(message); };
    m_transport = MessageTransport::Open(std::move(setup));
}

void
ReplicaApplication::Complain(const char* reason)
{
    ++m_malformed;
    NS_LOG_WARN("At time " << Simulator::Now().As(Time::S) << " server " << m_serverId
                           << " dropped a message: " << reason);
    m_malformedTrace(m_serverId, reason);
}

Ptr<Packet>
ReplicaApplication::PacketOf(const ClientReply& reply)
{
    Ptr<Packet> packet = Create<Packet>();
    packet->AddHeader(ClientReplyHeader(reply));
    return packet;
}

bool
ReplicaApplication::IsBusy() const
{
    return m_stepping || m_calls > 0;
}

} // namespace ns3
