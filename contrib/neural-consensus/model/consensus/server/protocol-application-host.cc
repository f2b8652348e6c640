// SPDX-License-Identifier: MIT
// What a ProtocolApplication does for its protocol.

#include "model/consensus/plugin/agreement-check.h"
#include "model/consensus/plugin/stored-records.h"
#include "model/environment/host/nanos.h"
#include "protocol-application.h"
#include "protocol-header.h"
#include "raft-client-header.h"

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
    const auto packet = Create<Packet>();
    packet->AddHeader(ProtocolHeader(std::move(message)));
    if (packet->GetSize() > m_transport->MaxMessageSize())
    {
        throw std::invalid_argument(
            GetProtocolName() + " sends a message of " + std::to_string(packet->GetSize()) +
            " bytes: expected at most " + std::to_string(m_transport->MaxMessageSize()) + " with " +
            m_socketFactory.GetName());
    }
    m_transport->Send(to, packet);
}

void
ProtocolApplication::SetTimer(uint64_t timer, Duration delay)
{
    const auto expire = [this, timer] {
        CancelTimer(timer);
        Run([this, timer] { GetProtocol()->OnTimer(timer); });
    };
    DeadlineTimer& deadline = m_timers.try_emplace(timer, expire).first->second;
    deadline.SetNode(m_clock, m_cpu);
    deadline.Arm(Now() + std::clamp(delay, Duration::zero(), DeadlineTimer::NEVER - Now()));
}

void
ProtocolApplication::CancelTimer(uint64_t timer)
{
    if (const auto known = m_timers.find(timer); known != m_timers.end())
    {
        known->second.Arm(DeadlineTimer::NEVER);
    }
}

void
ProtocolApplication::Store(std::string record, std::function<void()> then)
{
    m_process->writes[++m_lastTicket] = std::move(then);
    m_storage->Write({m_lastTicket, std::move(record)});
}

void
ProtocolApplication::Apply(std::string_view bytes)
{
    const uint64_t position = ++m_process->applied;
    if (const auto other = m_shared.agreement->Add(m_serverId, position, bytes))
    {
        m_disagreementTrace(m_serverId, *other, position);
        // Without time and ids, so that tools which make many runs show it once.
        std::cerr << "warning: " << GetProtocolName()
                  << " is unsafe: servers have applied different commands at the same position"
                  << std::endl;
    }
    const auto command = store::Command::Decode(bytes);
    if (!command)
    {
        return;
    }
    store::CommandResult result = m_store.Apply(position, *command);
    m_applyTrace(m_serverId, position, *command);
    if (m_process->requests.erase({command->client, command->session, command->request}) > 0)
    {
        m_transport->Send(command->client,
                          PacketOf(ClientReply::Of(command->request, std::move(result))));
    }
}

} // namespace ns3
