// What leaves a server, and when: after the write that it speaks of, and with SilentWhileWriting
// not during any.

#include "raft-application.h"
#include "raft-header.h"
#include "raft-message-tag.h"

#include <utility>

namespace ns3
{

using namespace raft;

void
RaftApplication::SendAllDurable()
{
    while (!m_held.empty() && m_held.front().outgoing.afterTicket <= m_core->GetDurableTicket())
    {
        Send(m_held.front().outgoing.message, m_held.front().receipt);
        m_held.pop_front();
    }
}

void
RaftApplication::Send(const Message& message, const evidence::Receipt& receipt)
{
    if (m_interceptors.IsEmpty())
    {
        Transmit(message, m_sealer.get(), receipt);
        return;
    }
    Message changed = message;
    if (m_interceptors.Pass([&](auto& each) { return each.OnRaftMessage(changed); }))
    {
        Transmit(changed, m_sealer.get(), receipt);
    }
}

void
RaftApplication::Transmit(const Message& message,
                          const evidence::Sealer* sealer,
                          const evidence::Receipt& receipt)
{
    // Signed is what goes onto the wire, whatever became of it on the way here.
    std::optional<evidence::Seal> seal;
    if (sealer)
    {
        seal = sealer->Sign(message, receipt);
    }
    Ptr<Packet> packet = Create<Packet>();
    packet->AddHeader(RaftHeader(message, std::move(seal)));
    if (m_silent)
    {
        m_unsent.emplace_back([this, message, packet] { Emit(message, packet); });
        return;
    }
    Emit(message, packet);
}

void
RaftApplication::Emit(const Message& message, Ptr<Packet> packet)
{
    uint64_t id = 0;
    if (m_tagMessages)
    {
        id = uint64_t{m_serverId} << 40 | ++m_sent;
        packet->AddByteTag(RaftMessageTag(id));
    }
    m_txTrace(message, id);
    m_transport->Send(message.to, packet);
}

void
RaftApplication::SendPastInterceptor(const Message& message)
{
    if (m_transport)
    {
        if (m_secondSealer && evidence::HasLeads(message))
        {
            m_secondSealer->BecomeLeader(message.term);
        }
        Transmit(message, m_secondSealer.get(), m_secondReceipt);
    }
}

void
RaftApplication::HandleDeadline()
{
    if (m_silentWhileWriting && m_storage->IsWriting())
    {
        m_isTickDue = true;
        return;
    }
    Feed({Tick{}});
}

void
RaftApplication::HandleWritten(uint64_t ticket)
{
    if (m_cpu->IsPaused())
    {
        m_cpu->Execute([this, ticket, life = m_life] {
            if (life == m_life && m_core)
            {
                HandleWritten(ticket);
            }
        });
        return;
    }
    // A server of one loop, as etcd's, says what has come up and looks at its clock between two
    // writes, even if the next one has begun here already.
    m_hasWritten = true;
    const Call call(*this);
    for (const auto& send : std::exchange(m_unsent, {}))
    {
        send();
    }
    Feed({Persisted{ticket}});
    if (std::exchange(m_isTickDue, false))
    {
        Feed({Tick{}});
    }
    m_hasWritten = false;
}

} // namespace ns3
