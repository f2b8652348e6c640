// SPDX-License-Identifier: MIT
// How a client follows the announcements of leaders, and tells servers what it gets.

#include "leader-finder.h"
#include "model/environment/host/nanos.h"
#include "raft-client-application.h"
#include "server-probes.h"

#include "ns3/log.h"
#include "ns3/simulator.h"

namespace ns3
{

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
    NS_LOG_STATIC_TEMPLATE_DEFINE("RaftClientApplication");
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
RaftClientApplication::NoteWait(const Pending& pending)
{
    if (m_probes)
    {
        m_probes->NoteWait(pending.leader,
                           ToNanos(pending.operation.call),
                           ToNanos(Simulator::Now()));
    }
}

void
RaftClientApplication::ProbeServers()
{
    for (const auto& [request, pending] : m_pending)
    {
        NoteWait(pending);
    }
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
