// SPDX-License-Identifier: MIT
// The life of a request: its tries, their answers and refusals, and its end.

#include "client-sessions.h"
#include "leader-finder.h"
#include "locator-header.h"
#include "model/environment/host/nanos.h"
#include "raft-client-application.h"
#include "raft-client-header.h"

#include "ns3/log.h"
#include "ns3/simulator.h"

#include <utility>

namespace ns3
{

void
RaftClientApplication::Begin(Pending pending)
{
    const uint64_t request = ++m_lastRequest;
    pending.operation.client = m_clientId;
    pending.operation.request = request;
    pending.operation.call = Simulator::Now();
    pending.server = m_finder->Leader();
    pending.leader = m_finder->ConfirmedLeader();
    pending.timeout =
        Simulator::Schedule(m_timeout, &RaftClientApplication::HandleTimeout, this, request);
    m_pending.emplace(request, std::move(pending));
    Ask(request);
}

void
RaftClientApplication::Ask(uint64_t request)
{
    Pending& pending = m_pending.at(request);
    if (pending.session == 0)
    {
        if (m_registering)
        {
            return; // asked once there is a session
        }
        pending.session = m_session; // and stays, so that it is never applied in two
    }
    pending.askedAt = Simulator::Now();
    if (pending.operation.tries++ == 0)
    {
        pending.first = pending.server;
        pending.begunAt = pending.askedAt;
    }
    pending.refused = false;
    store::Command command;
    command.client = m_clientId;
    command.session = pending.session;
    command.request = request;
    command.acknowledged = m_pending.begin()->first; // all before have ended
    command.op = pending.isProposal      ? store::CommandOp::APPLY
                 : pending.operation.put ? store::CommandOp::PUT
                                         : store::CommandOp::GET;
    command.key = pending.operation.key;
    command.value = pending.operation.value; // empty for a read
    Transmit(pending.server, command);
    if (m_retryTimeout.IsStrictlyPositive())
    {
        Await(request);
    }
}

/** Reads may overtake writes, so each is compared with its own kind. */
RaftClientApplication::Answered&
RaftClientApplication::LastAnswerLike(const Pending& pending)
{
    return pending.operation.put || pending.isProposal ? m_lastWrite : m_lastRead;
}

/** Looks at a request again when it may be lost, and at the latest after RetryTimeout. */
void
RaftClientApplication::Await(uint64_t request)
{
    Pending& pending = m_pending.at(request);
    const Time wait = Min(Max(m_retryDelay, 2 * LastAnswerLike(pending).took),
                          pending.askedAt + m_retryTimeout - Simulator::Now());
    pending.retry = Simulator::Schedule(wait, &RaftClientApplication::HandleSilence, this, request);
}

void
RaftClientApplication::Transmit(uint32_t server, const store::Command& command)
{
    Ptr<Packet> packet = Create<Packet>();
    packet->AddHeader(ClientRequestHeader(command.Encode()));
    m_transport->Send(server, packet);
}

void
RaftClientApplication::HandleReply(uint32_t from, Ptr<Packet> packet)
{
    const auto reply = ClientReplyHeader::Parse(packet);
    if (!reply)
    {
        const auto locator = LocatorHeader::Parse(packet);
        locator && locator->type != LocatorMessage::Type::PROBE
            ? HandleLocator(from, *locator)
            : Complain("packet that is no reply");
        return;
    }
    if (reply->request == 0)
    {
        HandleRegistration(from, *reply);
        return;
    }
    auto at = m_pending.find(reply->request);
    if (at == m_pending.end())
    {
        // Repeated or late. It still shows that the server's answers are on their way.
        for (Answered* last : {&m_lastRead, &m_lastWrite})
        {
            if (reply->status == ClientReply::Status::OK && from == last->server)
            {
                last->request = reply->request;
                last->at = Simulator::Now();
            }
        }
        return;
    }
    Pending& pending = at->second;
    if (reply->status != ClientReply::Status::OK)
    {
        // Refusals of earlier tries, and repeated ones, say nothing new.
        if (pending.server == from && !pending.refused)
        {
            HandleRefusal(pending, *reply);
        }
        return;
    }
    ClientOperation& operation = pending.operation;
    operation.known = true;
    operation.ret = Simulator::Now();
    // Of several tries, nobody knows which one is answered (Karn), and the first may have been
    // lost. But a server that is slow from the beginning answers no only try before the next one
    // leaves.
    if (operation.tries == 1 || (m_answerTime.IsZero() && from == pending.first))
    {
        m_answerTime = operation.ret - pending.begunAt;
    }
    Answered& last = LastAnswerLike(pending);
    const bool isTimed = operation.tries == 1;
    last = {from,
            reply->request,
            operation.ret,
            isTimed               ? pending.askedAt
            : from == last.server ? last.askedAt
                                  : Time(),
            isTimed ? operation.ret - pending.askedAt : last.took};
    if (!operation.put)
    {
        operation.value = reply->value;
    }
    m_finder->OnAnswer(from, pending.server, ToNanos(operation.ret));
    End(reply->request);
}

void
RaftClientApplication::HandleRefusal(Pending& pending, const ClientReply& reply)
{
    if (reply.status == ClientReply::Status::SESSION_EXPIRED)
    {
        HandleExpiry(pending);
        return;
    }
    m_finder->OnRefusal(pending.server, reply.leader);
    pending.server = m_finder->Leader();
    pending.refused = true;
    const bool named = pending.server == reply.leader && m_followRedirects;
    pending.retry.Cancel();
    pending.retry = Simulator::Schedule(named ? Seconds(0) : m_retryDelay,
                                        &RaftClientApplication::Ask,
                                        this,
                                        reply.request);
}

void
RaftClientApplication::HandleSilence(uint64_t request)
{
    Pending& pending = m_pending.at(request);
    const bool mayRepeat =
        pending.session != SESSION_WITHOUT_LOG || !(pending.operation.put || pending.isProposal);
    const Time waited = Simulator::Now() - pending.askedAt;
    const Answered& last = LastAnswerLike(pending);
    if (mayRepeat && last.server == pending.server && last.askedAt > pending.askedAt &&
        waited >= 2 * last.took)
    {
        Ask(request); // the server has answered a later request, so this one or its answer is lost
        return;
    }
    if (waited < m_retryTimeout)
    {
        Await(request);
        return;
    }
    // Where answers take long, copies of what is on its way would make them take longer still.
    // The same holds while the server is still answering earlier requests (RFC 6298, 5.3).
    const bool isQueued = last.server == pending.server && last.request < request;
    const Time left =
        Max(pending.askedAt + 2 * m_answerTime, isQueued ? last.at + m_retryTimeout / 2 : Time()) -
        Simulator::Now();
    if (left.IsStrictlyPositive())
    {
        pending.retry =
            Simulator::Schedule(left, &RaftClientApplication::HandleSilence, this, request);
        return;
    }
    m_finder->OnSilence(pending.server, ToNanos(pending.askedAt), ToNanos(Simulator::Now()));
    if (!mayRepeat)
    {
        End(request); // with an unknown outcome
        return;
    }
    pending.server = m_finder->Leader();
    Ask(request);
}

void
RaftClientApplication::HandleTimeout(uint64_t request)
{
    // A request that an announcement has just sent to a new leader says nothing against that one.
    const Pending& pending = m_pending.at(request);
    if (!m_finder->IsTold() || m_retryTimeout.IsZero() || m_retryTimeout >= m_timeout)
    {
        m_finder->OnSilence(pending.server, ToNanos(pending.askedAt), ToNanos(Simulator::Now()));
    }
    End(request);
}

void
RaftClientApplication::End(uint64_t request)
{
    auto at = m_pending.find(request);
    NoteWait(at->second);
    at->second.timeout.Cancel();
    at->second.retry.Cancel();
    const ClientOperation operation = std::move(at->second.operation);
    const bool isProposal = at->second.isProposal;
    const ResultCallback done = std::move(at->second.done);
    m_pending.erase(at);
    if (isProposal)
    {
        if (done)
        {
            done(operation.known ? std::optional(operation.value) : std::nullopt);
        }
        return;
    }
    NS_LOG_STATIC_TEMPLATE_DEFINE("RaftClientApplication");
    NS_LOG_INFO("At time " << Simulator::Now().As(Time::S) << " client " << m_clientId
                           << (operation.put ? " put " : " get ") << operation.key
                           << (operation.known    ? ": answered after "
                               : operation.cutOff ? ": still under way after "
                                                  : ": given up after ")
                           << (Simulator::Now() - operation.call).As(Time::MS) << " and "
                           << operation.tries << " tries");
    m_operationTrace(operation);
    if (m_running && m_closedLoop)
    {
        Simulator::Schedule(m_thinkTime, &RaftClientApplication::StartOperation, this);
    }
}

} // namespace ns3
