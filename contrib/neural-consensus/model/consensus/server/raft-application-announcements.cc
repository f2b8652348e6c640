// SPDX-License-Identifier: MIT
// How clients learn of a new leader, and servers of the clients' round trips.

#include "client-table.h"
#include "model/environment/host/nanos.h"
#include "raft-application.h"

#include "ns3/simulator.h"

#include <utility>

namespace ns3
{

bool
RaftApplication::TellsClients() const
{
    return m_policy && m_tellClients;
}

const ClientTable*
RaftApplication::GetClients() const
{
    return m_clients.get();
}

void
RaftApplication::HandleProbe(uint32_t client, Ptr<Packet> packet)
{
    const auto probe = LocatorHeader::Parse(packet);
    if (!probe || probe->type != LocatorMessage::Type::PROBE)
    {
        Complain("packet that is no probe of a client");
        return;
    }
    if (m_clients)
    {
        m_clients->OnProbe(client, *probe, m_clock->Monotonic());
        NoteWait();
        m_transport->Send(client,
                          LocatorHeader::PacketOf({LocatorMessage::Type::ECHO, 0, probe->probe}));
    }
}

/** Measures a packet that comes when a client likes: a request, a probe, or a leader's entries. */
void
RaftApplication::NoteWait()
{
    if (m_clients)
    {
        m_clients->AddWait(ToNanos(Simulator::Now() - m_arrived), m_clock->Monotonic());
    }
}

void
RaftApplication::NoteRequest(uint32_t client)
{
    if (!m_clients)
    {
        return;
    }
    NoteWait();
    if (m_core->GetRole() == raft::Role::LEADER &&
        m_clients->OnRequest(client, m_clock->Monotonic()))
    {
        m_transport->Send(
            client,
            LocatorHeader::PacketOf({LocatorMessage::Type::ANNOUNCEMENT, m_core->GetTerm()}));
    }
}

/** A leader announces itself when it is elected, and against a loss again with its first commit. */
void
RaftApplication::AnnounceLeadership(const raft::Update& update)
{
    if (!m_clients || m_core->GetRole() != raft::Role::LEADER)
    {
        return;
    }
    const raft::Term term = m_core->GetTerm();
    const bool isFirstCommit =
        update.commitAdvanced && std::exchange(m_committedTerm, term) != term;
    if (!isFirstCommit && update.roleChanges.empty())
    {
        return;
    }
    for (const uint32_t client : m_clients->Clients(m_clock->Monotonic()))
    {
        SendToClient(client, LocatorHeader::PacketOf({LocatorMessage::Type::ANNOUNCEMENT, term}));
    }
}

} // namespace ns3
