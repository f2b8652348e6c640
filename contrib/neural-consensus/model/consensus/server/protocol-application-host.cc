// SPDX-License-Identifier: MIT
// What a ProtocolApplication does for its protocol. There is no process while the protocol's
// destructor runs, so its calls have no effect.

#include "model/codec/format.h"
#include "model/consensus/plugin/agreement-check.h"
#include "model/consensus/plugin/stored-records.h"
#include "model/environment/host/nanos.h"
#include "numbered-timers.h"
#include "protocol-application.h"
#include "protocol-header.h"
#include "protocol-interceptor.h"
#include "raft-client-header.h"

#include "ns3/udp-socket-factory.h"

#include <algorithm>
#include <iostream>
#include <stdexcept>
#include <utility>

namespace ns3
{

uint32_t
ProtocolApplication::Id() const
{
    return m_serverId;
}

const std::vector<uint32_t>&
ProtocolApplication::Servers() const
{
    return m_shared.servers;
}

ProtocolHost::Duration
ProtocolApplication::Now() const
{
    return m_clock->Monotonic();
}

double
ProtocolApplication::Random()
{
    return m_random->GetValue();
}

ProtocolHost::Duration
ProtocolApplication::ElectionTimeout()
{
    const Duration range = ToNanos(m_electionTimeoutMax - m_electionTimeoutMin);
    return ToNanos(m_electionTimeoutMin) + std::chrono::duration_cast<Duration>(Random() * range);
}

ProtocolHost::Duration
ProtocolApplication::HeartbeatInterval() const
{
    return ToNanos(m_heartbeatInterval);
}

void
ProtocolApplication::Send(uint32_t to, std::string message)
{
    if (!m_process)
    {
        return;
    }
    if (to == m_serverId)
    {
        Run([this, bytes = std::move(message)] { GetProtocol()->OnMessage(m_serverId, bytes); });
        return;
    }
    if (!IsServer(to))
    {
        throw std::invalid_argument(GetProtocolName() + " sends a message to " +
                                    std::to_string(to) + ": expected the id of a server");
    }
    if (!m_interceptors.Pass(
            [&](ProtocolInterceptor& each) { return each.OnProtocolMessage(message, to); }))
    {
        return;
    }
    const auto packet = Create<Packet>();
    packet->AddHeader(ProtocolHeader(std::move(message)));
    if (packet->GetSize() > m_transport->MaxMessageSize())
    {
        const bool isUdp = m_socketFactory == UdpSocketFactory::GetTypeId();
        throw std::invalid_argument(
            GetProtocolName() + " sends a message of " + std::to_string(packet->GetSize()) +
            " bytes: expected at most " + std::to_string(m_transport->MaxMessageSize()) +
            (isUdp ? ", or --transport=tcp" : ""));
    }
    m_transport->Send(to, packet);
}

void
ProtocolApplication::SetTimer(uint64_t timer, Duration delay)
{
    if (m_process)
    {
        m_timers->Set(timer, Now() + std::clamp(delay, Duration::zero(), Duration::max() - Now()));
    }
}

void
ProtocolApplication::CancelTimer(uint64_t timer)
{
    m_timers->Cancel(timer);
}

void
ProtocolApplication::Store(std::string record, std::function<void()> then)
{
    if (m_process)
    {
        m_process->writes[++m_lastTicket] = std::move(then);
        m_storage->Write({m_lastTicket, std::move(record)});
    }
}

void
ProtocolApplication::Apply(std::string_view bytes)
{
    if (!m_process)
    {
        return;
    }
    const uint64_t position = ++m_process->applied;
    if (GetProperties().hasLog && !m_process->hasBeenByzantine)
    {
        CheckAgreement(position, bytes);
    }
    if (const auto command = store::Command::Decode(bytes))
    {
        store::CommandResult result = m_store.Apply(position, *command);
        m_applyTrace(m_serverId, position, *command);
        Answer(*command, std::move(result));
    }
}

void
ProtocolApplication::CheckAgreement(uint64_t position, std::string_view command)
{
    if (const auto other = m_shared.agreement->Add(m_serverId, position, command))
    {
        m_disagreementTrace(m_serverId, *other, position);
        // Without time and ids, so that tools which make many runs show it once.
        std::cerr << "warning: " << GetProtocolName()
                  << " is unsafe: servers have applied different commands at the same position"
                  << std::endl;
    }
}

void
ProtocolApplication::Reply(std::string_view bytes, std::string_view value)
{
    if (!m_process)
    {
        return;
    }
    const auto command = store::Command::Decode(bytes);
    if (!command || command->op == store::CommandOp::REGISTER)
    {
        throw std::invalid_argument(GetProtocolName() +
                                    " replies to no read or write: expected a command of "
                                    "OnRequest() that ReadRequest() can read");
    }
    Answer(*command, {store::CommandResult::Status::APPLIED, command->op, std::string(value), 0});
    if (!GetProperties().hasLog)
    {
        m_commitTrace(m_serverId, ++*m_shared.replies);
    }
}

bool
ProtocolApplication::IsLying(std::string_view lie, uint32_t to)
{
    const std::set<std::string>& named = GetProperties().lies;
    if (std::ranges::none_of(named, [lie](const auto& each) { return each == lie; }))
    {
        throw std::invalid_argument(GetProtocolName() + " asks for the lie \"" + std::string(lie) +
                                    "\": expected one of its ProtocolProperties::lies");
    }
    return m_process &&
           !m_interceptors.Pass([&](ProtocolInterceptor& each) { return !each.IsLying(lie, to); });
}

void
ProtocolApplication::Accuse(uint32_t peer)
{
    if (!IsServer(peer))
    {
        throw std::invalid_argument(
            Format("{} accuses {}: expected the id of a server", GetProtocolName(), peer));
    }
    if (m_process && peer != m_serverId)
    {
        m_accusationTrace(m_serverId, peer, m_equalReplies);
    }
}

} // namespace ns3
