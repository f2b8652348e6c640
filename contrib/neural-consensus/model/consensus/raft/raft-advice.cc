// SPDX-License-Identifier: MIT
// The core's side of ElectionAdvice: it passes on what the advice needs, and makes its moves.

#include "raft-core.h"

#include <utility>

namespace ns3::raft
{

const ElectionAdvice&
RaftCore::GetAdvice() const
{
    return m_advice;
}

Health
RaftCore::HealthOf(ServerId id) const
{
    return m_advice.GetOpinions().HealthOf(id);
}

bool
RaftCore::IsBehind() const
{
    return m_log.GetLastIndex() < m_heardCommitIndex;
}

void
RaftCore::Make(const Move& move)
{
    switch (move.kind)
    {
    case Move::Kind::NONE:
        break;
    case Move::Kind::FOLLOW:
        BecomeFollower(m_term, m_leader, move.reason);
        break;
    case Move::Kind::ASK:
        BeginCandidacy(Role::PRE_CANDIDATE, m_leader, move.reason);
        break;
    case Move::Kind::STAND:
        StartElection(move.reason, false);
        break;
    case Move::Kind::TRANSFER:
        m_update.actions.push_back({move.server, "is asked to lead", move.reason});
        [[fallthrough]];
    case Move::Kind::RETRY:
        OnTransfer(move.server, true);
        break;
    case Move::Kind::STAY:
        Reject(NO_SERVER, move.reason);
        break;
    case Move::Kind::RESIGN:
        HandOver(move.server); // if this arrives, it saves the followers an election timeout
        BecomeFollower(m_term, NO_SERVER, move.reason);
        break;
    }
}

void
RaftCore::OnOpinion(const Opinion& opinion)
{
    if (!m_config.policy)
    {
        return;
    }
    m_advice.OnOpinion(opinion);
    if (m_role == Role::PRE_CANDIDATE && opinion.server == m_leader)
    {
        CountVotes(); // the leader may be beyond handing over by now
    }
    if (opinion.health == Health::BYZANTINE)
    {
        m_update.actions.push_back({opinion.server, "is reported", "the server lies"});
    }
}

void
RaftCore::NoteDissent(const Message& message)
{
    const auto* request = std::get_if<RequestVote>(&message.body);
    Peer* peer = m_config.policy && request && request->preVote ? FindPeer(message.from) : nullptr;
    if (!peer || message.term <= m_term)
    {
        return;
    }
    peer->dissent = {m_now, message.term, request->lastLogIndex, request->lastLogTerm};
    if (m_role == Role::LEADER)
    {
        Make(m_advice.ReviewOwnLead());
    }
}

void
RaftCore::ReviewFollowers()
{
    for (Peer& peer : m_peers)
    {
        const char* reason = m_advice.WhySpare(peer);
        if (reason && !peer.spared)
        {
            m_update.actions.push_back({peer.id, "gets entries with heartbeats only", reason});
        }
        peer.spared = reason != nullptr;
        if (peer.spared)
        {
            Replicate(peer);
        }
    }
}

void
RaftCore::OnTransferTimeout()
{
    const ServerId target = std::exchange(m_transferee, NO_SERVER); // take proposals again (3.10)
    Reject(NO_SERVER, "no server took over within an election timeout (3.10)");
    if (m_isAdvisedTransfer)
    {
        const Move move = m_advice.OnFailedTransfer(target);
        m_update.failedTransfer = {target, move.kind == Move::Kind::RESIGN};
        Make(move);
    }
}

} // namespace ns3::raft
