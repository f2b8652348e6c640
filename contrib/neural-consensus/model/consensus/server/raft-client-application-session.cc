// SPDX-License-Identifier: MIT
// How a client opens a session, and another one when it has expired (dissertation 6.3).

#include "leader-finder.h"
#include "model/codec/bytes.h"
#include "model/environment/host/nanos.h"
#include "raft-client-application.h"
#include "raft-client-header.h"

#include "ns3/simulator.h"

#include <algorithm>

namespace ns3
{

void
RaftClientApplication::Register()
{
    m_registering = true;
    m_registrar = m_registrar == 0 ? m_finder->Leader() : m_registrar;
    store::Command command;
    command.client = m_clientId;
    command.op = store::CommandOp::REGISTER;
    Transmit(m_registrar, command);
    m_registration.Cancel();
    m_registration = Simulator::Schedule(std::max(m_retryTimeout, m_retryDelay), [this] {
        m_registrar = m_finder->After(m_registrar);
        Register();
    });
}

void
RaftClientApplication::HandleRegistration(uint32_t from, const ClientReply& reply)
{
    if (!m_running || !m_registering)
    {
        return; // a second session is left to expire
    }
    if (reply.status == ClientReply::Status::NOT_LEADER)
    {
        if (from != m_registrar)
        {
            return; // the refusal of an earlier try says nothing new
        }
        const bool named = reply.leader != 0 && reply.leader != from;
        m_registrar = m_finder->AfterRefusal(from, reply.leader);
        m_registration.Cancel();
        m_registration = Simulator::Schedule(named && m_followRedirects ? Seconds(0) : m_retryDelay,
                                             &RaftClientApplication::Register,
                                             this);
        return;
    }
    codec::ByteReader in(reply.value);
    const auto session = in.Number<uint64_t>();
    if (!in.AtEnd() || session == 0)
    {
        Complain("registration without a session");
        return;
    }
    if (session <= m_session)
    {
        return; // a repeated answer: sessions are numbered in order, and this one has ended
    }
    m_registering = false;
    m_registration.Cancel();
    m_session = session;
    m_finder->OnAnswer(from, from, ToNanos(Simulator::Now()));
    m_registrar = 0;
    for (auto& [request, pending] : m_pending)
    {
        if (pending.session == 0)
        {
            pending.server = m_finder->Leader();
            Ask(request);
        }
    }
}

void
RaftClientApplication::HandleExpiry(Pending& pending)
{
    if (pending.session == m_session && !m_registering)
    {
        Register();
    }
    if (pending.operation.tries > 1)
    {
        End(pending.operation.request); // an earlier try may have been applied (a repeated datagram
                                        // in two sessions is not reckoned with)
        return;
    }
    pending.session = 0;
    pending.retry.Cancel();
    Ask(pending.operation.request);
}

} // namespace ns3
