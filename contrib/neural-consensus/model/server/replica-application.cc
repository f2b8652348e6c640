// SPDX-License-Identifier: MIT
#include "replica-application.h"

#include "raft-client-header.h"

#include "ns3/log.h"
#include "ns3/simulator.h"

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
ReplicaApplication::StopApplication()
{
    Crash();
}

void
ReplicaApplication::DoDispose()
{
    m_transport.reset();
    m_clock = nullptr;
    m_cpu = nullptr;
    ConsensusServer::DoDispose();
}

void
ReplicaApplication::Listen(uint32_t sendBuffer)
{
    const auto receive = [this](uint32_t from, Ptr<Packet> packet) {
        m_cpu->Execute([this, life = m_life, from, packet] {
            if (life == m_life && IsUp())
            {
                const Call call(*this);
                HandlePacket(from, packet);
            }
        });
    };
    const auto complain = [this](const char* reason) {
        const Call call(*this);
        Complain(reason);
    };
    m_transport =
        MessageTransport::Open({GetNode(), m_socketFactory, m_port, receive, complain, sendBuffer});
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
