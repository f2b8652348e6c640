// SPDX-License-Identifier: MIT
// When a leader transfers leadership without an operator, and what it does if that fails.
//
// A transfer needs a successor with the whole log (dissertation 3.10), which a lossy or congested
// link may never deliver. Heartbeats still get through, so followers refuse each other their votes.
// Such a leader steps down and leaves the choice to an election. A leader may do that at any time,
// and clients repeat the requests whose entries it had not committed.

#include "election-advice.h"
#include "raft-core.h"

#include <algorithm>
#include <tuple>

namespace ns3::raft
{

namespace
{

/** With an order of successors, a leader stays for at least so many heartbeats. */
constexpr int HEARTBEATS_OF_TENURE = 20;

/** The backlog of a leader that is merely busy is gone within so many transfers. */
constexpr int MOST_FAILED_TRANSFERS = 3;

/**
 * With the longest log, the old leader would win the election. Its followers may still receive its
 * queued heartbeats for seconds, so it is no candidate for so many of the longest election timeout.
 */
constexpr int TIMEOUTS_OF_ABSTENTION = 3;

} // namespace

/** @return how long a leader stays after its election, and after a transfer that has failed */
Duration
ElectionAdvice::LeastTenure() const
{
    return NamesSuccessors() ? HEARTBEATS_OF_TENURE * m_core.m_config.heartbeatInterval
                             : m_core.m_config.electionTimeoutMax;
}

bool
ElectionAdvice::HasDissented(const Peer& peer) const
{
    return peer.dissent && m_core.m_now < peer.dissent->at + m_core.m_config.electionTimeoutMin;
}

const char*
ElectionAdvice::WhySpare(const Peer& peer) const
{
    // It counts for every majority as before, so it may wait only while there is one without it.
    const char* reason = m_opinions.WhySpare(peer.id);
    const auto replacesIt = [&](const Peer& other) {
        return other.id != peer.id && !m_opinions.WhySpare(other.id) &&
               m_core.m_now - other.heardAt < m_core.m_config.electionTimeoutMin;
    };
    return reason && m_core.IsMajority(replacesIt) ? reason : nullptr;
}

const Peer*
ElectionAdvice::FindSuccessor() const
{
    // The healthiest voter. Of several the first successor, if there is an order. Otherwise one
    // that would lead, and then the one whose log is longest.
    const auto merit = [this](const Peer& peer) {
        return std::make_tuple(m_opinions.HealthOf(peer.id) == Health::HEALTHY,
                               m_succession.order.size() - PlaceInOrder(peer.id),
                               HasDissented(peer),
                               peer.matchIndex);
    };
    const Peer* best = nullptr;
    for (const Peer& peer : m_core.m_peers)
    {
        if (peer.voter && !m_opinions.HasProofAgainst(peer.id) &&
            (!best || merit(peer) > merit(*best)))
        {
            best = &peer;
        }
    }
    return best;
}

Move
ElectionAdvice::ReviewOwnLead()
{
    const std::size_t dissenters = std::ranges::count_if(m_core.m_peers, [this](const Peer& peer) {
        return peer.voter && HasDissented(peer);
    });
    const char* reason = dissenters >= m_core.GetMembership().QuorumSize()
                             ? "a majority would replace the leader"
                             : m_opinions.WhyReplace(m_core.m_config.id);
    return reason && !m_core.IsTransferring() ? Retire(FindSuccessor(), reason) : Move{};
}

Move
ElectionAdvice::ReviewTransfer(const AdvisedTransfer& advised)
{
    const char* reason =
        m_core.m_config.policy ? m_core.m_config.policy->WhyTransfer(advised.cause) : nullptr;
    return reason ? Retire(m_core.FindPeer(advised.target), reason)
                  : Move{Move::Kind::STAY, "the policy keeps such a leader"};
}

const char*
ElectionAdvice::WhyStay(const Peer* successor) const
{
    if (const char* refusal = m_core.WhyNoTransfer(successor ? successor->id : NO_SERVER))
    {
        return refusal;
    }
    if (m_core.m_now < m_mayRetireAt)
    {
        // Writes pause for a transfer (3.10), so these are rare whatever detectors say.
        return "the last election or transfer was too recent";
    }
    const bool answers = m_core.m_now - successor->heardAt <= 2 * m_core.m_config.heartbeatInterval;
    if (!HasDissented(*successor) &&
        (m_opinions.HealthOf(successor->id) != Health::HEALTHY || !answers))
    {
        return "the successor is unfit or does not answer";
    }
    // Under load, a far server always lacks the last commits. They are on their way.
    const auto oldest = successor->sent.GetOldest();
    const bool keepsUp =
        !successor->lags && oldest && m_core.m_now - *oldest < 2 * successor->roundTrip;
    return successor->matchIndex >= m_core.m_commitIndex || keepsUp
               ? nullptr
               : "the successor's log is behind";
}

Move
ElectionAdvice::Retire(const Peer* successor, const char* reason)
{
    if (const char* refusal = WhyStay(successor))
    {
        return {Move::Kind::STAY, refusal};
    }
    m_mayRetireAt = m_core.m_now + LeastTenure();
    m_failedTransfers = 0;
    return {Move::Kind::TRANSFER, reason, successor->id};
}

Move
ElectionAdvice::OnFailedTransfer(ServerId target)
{
    // No entry was added during the transfer. If a majority has them all, only the target failed.
    // If its own disk hangs, all may. No election could end then, and this leader serves reads.
    const bool failsToReplicate = m_core.m_commitIndex < m_core.m_log.GetLastIndex() &&
                                  m_core.GetDurableIndex() == m_core.m_log.GetLastIndex();
    if (!failsToReplicate || !CanOthersElect())
    {
        return {};
    }
    const ServerId mostAdvanced = FindMostAdvanced()->id;
    if (++m_failedTransfers >= MOST_FAILED_TRANSFERS)
    {
        m_abstainsUntil =
            m_core.m_now + TIMEOUTS_OF_ABSTENTION * m_core.m_config.electionTimeoutMax;
        return {Move::Kind::RESIGN,
                "its transfers have failed, and it cannot commit",
                mostAdvanced};
    }
    // The next transfer begins at once, since writes in between would only add to the backlog.
    m_mayRetireAt = m_core.m_now + LeastTenure();
    return {Move::Kind::RETRY, "", m_opinions.Suspects(target) ? mostAdvanced : target};
}

/** @return whether the correct voters that answer are a majority without this server */
bool
ElectionAdvice::CanOthersElect() const
{
    const auto others = std::ranges::count_if(m_core.m_peers, [this](const Peer& peer) {
        return peer.voter && !m_opinions.Suspects(peer.id) &&
               !m_opinions.HasProofAgainst(peer.id) &&
               m_core.m_now - peer.heardAt < m_core.m_config.electionTimeoutMin;
    });
    return static_cast<std::size_t>(others) >= m_core.GetMembership().QuorumSize();
}

/** @return the unsuspected voter with the longest log, which all others can vote for (5.4.1) */
const Peer*
ElectionAdvice::FindMostAdvanced() const
{
    const Peer* best = nullptr;
    for (const Peer& peer : m_core.m_peers)
    {
        if (peer.voter && !m_opinions.Suspects(peer.id) && !m_opinions.HasProofAgainst(peer.id) &&
            (!best || peer.matchIndex > best->matchIndex))
        {
            best = &peer;
        }
    }
    return best;
}

} // namespace ns3::raft
