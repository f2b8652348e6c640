// SPDX-License-Identifier: MIT
// What a ProtocolApplication does for the built-in clients.

#include "client-sessions.h"
#include "client-table.h"
#include "protocol-application.h"
#include "raft-client-header.h"

#include <utility>

namespace ns3
{

void
ProtocolApplication::HandleRequest(uint32_t client, Ptr<Packet> packet)
{
    auto bytes = ClientRequestHeader::Parse(packet);
    const auto command = bytes ? store::Command::Decode(*bytes) : std::nullopt;
    if (!command || command->client != client)
    {
        Complain("client request that is no command of that client");
        return;
    }
    if (m_process->clients && m_process->standing.coordinator &&
        m_process->clients->OnRequest(client, Now()))
    {
        Announce(client);
    }
    if (AnswerAtOnce(*command))
    {
        return;
    }
    const uint64_t number = command->request;
    const RequestId id{client, command->session, number};
    if (!GetProperties().hasLog && command->op != store::CommandOp::GET &&
        !m_process->takenWrites.insert(id).second)
    {
        return; // a duplicate, which would take effect again
    }
    Run([this, client, number, id, request = std::move(*bytes)] {
        m_process->requests.insert(id); // the protocol may apply it at once
        if (!GetProtocol()->OnRequest(request) && m_equalReplies == 1)
        {
            m_process->requests.erase(id);
            m_process->takenWrites.erase(id);
            const uint32_t leader = GetProtocol()->WhoLeads().leader;
            const uint32_t hint = leader == m_serverId ? 0 : leader;
            m_transport->Send(client,
                              PacketOf({number, ClientReply::Status::NOT_LEADER, hint, {}}));
        }
    });
}

/** @return whether the server knows the result without the protocol, and has sent it */
bool
ProtocolApplication::AnswerAtOnce(const store::Command& command)
{
    std::optional<store::CommandResult> result = m_store.Recall(command);
    const auto known = m_process->sessions.find(command.client);
    if (command.op == store::CommandOp::REGISTER &&
        (!GetProperties().hasLog || known != m_process->sessions.end()))
    {
        result = {store::CommandResult::Status::REPEATED,
                  command.op,
                  {},
                  GetProperties().hasLog ? known->second : SESSION_WITHOUT_LOG};
    }
    if (result)
    {
        m_transport->Send(command.client,
                          PacketOf(ClientReply::Of(command.request, std::move(*result))));
    }
    return result.has_value();
}

/** Sends a result if its client waits for this server. */
void
ProtocolApplication::Answer(const store::Command& command, store::CommandResult result)
{
    // Each try to register opens another session, but the replies to all tries have to be equal.
    if (m_equalReplies > 1 && command.op == store::CommandOp::REGISTER)
    {
        result.session =
            m_process->sessions.try_emplace(command.client, result.session).first->second;
    }
    else if (result.status == store::CommandResult::Status::EXPIRED)
    {
        m_process->sessions.erase(command.client);
    }
    if (m_process->requests.erase({command.client, command.session, command.request}) > 0)
    {
        m_transport->Send(command.client,
                          PacketOf(ClientReply::Of(command.request, std::move(result))));
    }
}

void
ProtocolApplication::HandleProbe(uint32_t client, const LocatorMessage& probe)
{
    if (m_process->clients)
    {
        m_process->clients->OnProbe(client, probe, Now());
        m_transport->Send(client,
                          LocatorHeader::PacketOf({LocatorMessage::Type::ECHO, 0, probe.probe}));
    }
}

void
ProtocolApplication::AnnounceLeadership()
{
    if (m_process->clients && m_process->standing.coordinator)
    {
        for (const uint32_t client : m_process->clients->Clients(Now()))
        {
            Announce(client);
        }
    }
}

void
ProtocolApplication::Announce(uint32_t client)
{
    m_transport->Send(
        client,
        LocatorHeader::PacketOf({LocatorMessage::Type::ANNOUNCEMENT, m_process->standing.attempt}));
}

} // namespace ns3
