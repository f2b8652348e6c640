// SPDX-License-Identifier: MIT
// A leader that wants to leave, but whose transfers fail.
//
// A transfer needs a successor with the whole log (dissertation 3.10), which a lossy or congested
// link may never deliver. Heartbeats still get through, so followers refuse each other their votes.
// Such a leader steps down and leaves the choice to an election. A leader may do that at any time,
// and clients repeat the requests whose entries it had not committed.

#include "raft-core.h"

#include <algorithm>
#include <utility>

namespace ns3::raft
{

namespace
{

/** The backlog of a leader that is merely busy is gone within so many transfers. */
constexpr int MOST_FAILED_TRANSFERS = 3;

/**
 * With the longest log, the old leader would win the election. Its followers may still receive its
 * queued heartbeats for seconds, so it is no candidate for so many of the longest election timeout.
 */
constexpr int TIMEOUTS_OF_ABSTENTION = 3;

} // namespace

void
RaftCore::OnTransferTimeout()
{
    const ServerId target = std::exchange(m_transferee, NO_SERVER); // take proposals again (3.10)
    Reject(NO_SERVER, "no server took over within an election timeout (3.10)");
    if (!m_isOwnTransfer)
    {
        return;
    }
    m_update.failedTransfer = {target, false};
    // No entry was added during the transfer. If a majority has them all, only the target failed.
    // If its own disk hangs, all may. No election could end then, and this leader serves reads.
    const bool failsToReplicate =
        m_commitIndex < m_log.GetLastIndex() && GetDurableIndex() == m_log.GetLastIndex();
    if (!failsToReplicate || !CanOthersElect())
    {
        return;
    }
    const ServerId mostAdvanced = FindMostAdvanced()->id;
    if (++m_failedTransfers >= MOST_FAILED_TRANSFERS)
    {
        m_update.failedTransfer->stepsDown = true;
        Resign(mostAdvanced);
        return;
    }
    // The next transfer begins at once, since writes in between would only add to the backlog.
    m_mayRetireAt = m_now + LeastTenure();
    OnTransfer(Suspects(target) ? mostAdvanced : target);
    m_isOwnTransfer = true;
}

/** @return whether the correct voters that answer are a majority without this server */
bool
RaftCore::CanOthersElect() const
{
    const auto others = std::count_if(m_peers.begin(), m_peers.end(), [this](const Peer& peer) {
        return peer.voter && !Suspects(peer.id) && !HasProofAgainst(peer.id) &&
               m_now - peer.heardAt < m_config.electionTimeoutMin;
    });
    return static_cast<std::size_t>(others) >= GetMembership().QuorumSize();
}

/** @return the unsuspected voter with the longest log, which all others can vote for (5.4.1) */
const Peer*
RaftCore::FindMostAdvanced() const
{
    const Peer* best = nullptr;
    for (const Peer& peer : m_peers)
    {
        if (peer.voter && !Suspects(peer.id) && !HasProofAgainst(peer.id) &&
            (!best || peer.matchIndex > best->matchIndex))
        {
            best = &peer;
        }
    }
    return best;
}

void
RaftCore::Resign(ServerId successor)
{
    HandOver(successor); // if this message arrives, it saves the followers an election timeout
    m_abstainsUntil = m_now + TIMEOUTS_OF_ABSTENTION * m_config.electionTimeoutMax;
    BecomeFollower(m_term, NO_SERVER, "its transfers have failed, and it cannot commit");
}

} // namespace ns3::raft
