// SPDX-License-Identifier: MIT
// What a ProtocolApplication does for the built-in clients.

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
    const uint64_t number = command->request;
    if (auto result = m_store.Recall(*command))
    {
        m_transport->Send(client, PacketOf(ClientReply::Of(number, std::move(*result))));
        return;
    }
    Run([this, client, number, session = command->session, request = std::move(*bytes)] {
        const RequestId id{client, session, number};
        m_process->requests.insert(id); // the protocol may apply it at once
        if (!GetProtocol()->OnRequest(request))
        {
            m_process->requests.erase(id);
            const uint32_t leader = GetProtocol()->WhoLeads().leader;
            const uint32_t hint = leader == m_serverId ? 0 : leader;
            m_transport->Send(client,
                              PacketOf({number, ClientReply::Status::NOT_LEADER, hint, {}}));
        }
    });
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
