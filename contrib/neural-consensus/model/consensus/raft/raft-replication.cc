// Log replication and commitment, the leader's side: extended paper, sections 5.3 and 5.4.2;
// pipelining as in dissertation 10.2.2, with a state and a window for each follower. Only what is
// lost is sent again, and only once an answer shows that.

#include "raft-core.h"

#include <algorithm>
#include <functional>
#include <ranges>
#include <utility>

namespace ns3::raft
{

namespace
{

uint64_t
SizeOf(const Entry& entry)
{
    return entry.command ? entry.command->size() : 0;
}

} // namespace

void
RaftCore::OnPropose(const Payload& command)
{
    ProposalResult& result = m_update.proposal.emplace();
    if (!command)
    {
        Reject(NO_SERVER, "a proposal without a command");
        result.reason = "a proposal without a command";
        result.leader = m_leader;
        return;
    }
    if (m_role != Role::LEADER)
    {
        result.reason = "this server does not lead";
        result.leader = m_leader; // clients are redirected (section 8)
        return;
    }
    if (IsTransferring())
    {
        result.reason = "leadership is being handed over (3.10)";
        return; // whom to ask is not decided yet
    }
    if (IsOverloaded())
    {
        result.reason = "a majority has not kept up with the log for an election timeout";
        result.isOverloaded = true;
        return;
    }
    result.accepted = true;
    result.index = AppendToLog(Entry{m_term, EntryType::COMMAND, command});
    result.term = m_term;
    ReplicateAll();
}

void
RaftCore::OnHeartbeatTimeout()
{
    if (m_config.checkQuorum && HasLostQuorum())
    {
        BecomeFollower(m_term, NO_SERVER, "no answers from a majority (6.2)");
        return;
    }
    if (m_config.maxWriteSilence > Duration::zero())
    {
        if (m_pendingWrites.empty())
        {
            OpenWrite(); // an idle leader, too, has to know whether its disk works
        }
        else if (m_now - m_pendingWrites.front().since > m_config.maxWriteSilence)
        {
            BecomeFollower(m_term, NO_SERVER, "stable storage has not answered for too long");
            return;
        }
    }
    if (IsTransferring() && m_now >= m_transferDeadline)
    {
        OnTransferTimeout();
        if (m_role != Role::LEADER)
        {
            return;
        }
    }
    m_heartbeatDeadline += m_config.heartbeatInterval;
    if (m_heartbeatDeadline <= m_now)
    {
        m_heartbeatDeadline = m_now + m_config.heartbeatInterval; // late: don't burst
    }
    m_advice.PublishSuccession();
    ReviewWindows();
    StartRound();
    ReplicateAll();
    ReviewFollowers();
    Make(m_advice.ReviewOwnLead());
}

void
RaftCore::StartRound()
{
    // Rounds for reads leave the rhythm of heartbeats alone: other checks go with it.
    NoteBroadcast();
    for (Peer& peer : m_peers)
    {
        SendHeartbeat(peer);
    }
}

void
RaftCore::NoteBroadcast()
{
    m_broadcasts[m_broadcastCount++ % m_broadcasts.size()] = {++m_round, m_now};
}

void
RaftCore::SendHeartbeat(Peer& peer)
{
    // It follows all that was sent, so its answer shows whether something is missing.
    const bool isInLog =
        peer.state != ProgressState::SNAPSHOT && peer.nextIndex > m_log.GetBaseIndex();
    AppendEntries append;
    append.prevLogIndex = isInLog ? peer.nextIndex - 1 : 0;
    append.prevLogTerm = m_log.GetTerm(append.prevLogIndex);
    append.commitIndex = m_commitIndex;
    append.round = m_round;
    append.succession = m_advice.GetSuccession();
    peer.sentIndex = std::max(peer.sentIndex, append.prevLogIndex);
    Send(peer.id, std::move(append), 0);
}

/** Needs an entry after `previous`, up to LastToSend(). That one fits whatever its size. */
Index
RaftCore::EndOfBatch(Index previous, uint64_t bytes) const
{
    const Index limit = std::min(LastToSend(), previous + m_config.maxBatchEntries);
    Index end = previous + 1;
    for (uint64_t used = SizeOf(m_log.GetEntry(end)); end < limit; ++end)
    {
        used += SizeOf(m_log.GetEntry(end + 1));
        if (used > bytes)
        {
            break;
        }
    }
    return end;
}

uint64_t
RaftCore::SendEntries(Peer& peer, Range range)
{
    AppendEntries append;
    append.prevLogIndex = range.begin;
    append.prevLogTerm = m_log.GetTerm(range.begin);
    append.commitIndex = m_commitIndex;
    append.round = ++m_round;
    if (!peer.meter.GetLeast())
    {
        // The term's first heartbeat may already wait behind the requests that an election held up.
        peer.meter.Start({m_round, m_now, 0, WindowOf(peer)});
    }
    if (!m_spareBatches.empty())
    {
        append.entries = std::move(m_spareBatches.back());
        m_spareBatches.pop_back();
    }
    m_log.CopyTo(range.begin + 1, range.end, append.entries);
    const uint64_t bytes =
        std::ranges::fold_left(append.entries | std::views::transform(SizeOf), 0ULL, std::plus());
    peer.sentIndex = std::max(peer.sentIndex, range.end);
    Send(peer.id, std::move(append), 0);
    Pace(bytes);
    return bytes;
}

Index
RaftCore::LastToSend() const
{
    // Followers may write entries while the leader still does (dissertation 10.2.1), or not.
    return m_config.leaderWritesFirst ? m_durableIndex : m_log.GetLastIndex();
}

void
RaftCore::Replicate(Peer& peer)
{
    if (peer.state != ProgressState::SNAPSHOT)
    {
        const auto lost = peer.sent.FindLost();
        if ((lost ? lost->begin : peer.nextIndex - 1) < m_log.GetBaseIndex())
        {
            BeginSnapshot(peer);
        }
    }
    switch (peer.state)
    {
    case ProgressState::PROBE:
        if (!peer.waiting && peer.nextIndex <= LastToSend())
        {
            const Index previous = peer.nextIndex - 1;
            SendEntries(peer, {previous, EndOfBatch(previous, BatchBytesOf(peer))});
            peer.waiting = true; // if the probe is lost, a heartbeat asks the same
        }
        break;
    case ProgressState::REPLICATE:
        Pipeline(peer);
        break;
    case ProgressState::SNAPSHOT:
        SendChunks(peer);
        break;
    }
}

void
RaftCore::Pipeline(Peer& peer)
{
    for (auto lost = peer.sent.FindLost(); lost && HasRoom(peer, true); lost = peer.sent.FindLost())
    {
        SendEntries(peer, *lost);
        peer.sent.Resend(m_round);
    }
    while (peer.nextIndex <= LastToSend() && HasRoom(peer, false))
    {
        const Range range{peer.nextIndex - 1, EndOfBatch(peer.nextIndex - 1, BatchBytesOf(peer))};
        const uint64_t bytes = SendEntries(peer, range);
        peer.sent.Add(range, bytes, m_round, m_now);
        peer.nextIndex = range.end + 1;
    }
}

void
RaftCore::ReplicateAll()
{
    for (const bool yields : {false, true}) // the majority's entries are first on the link
    {
        for (Peer& peer : m_peers)
        {
            if (!peer.spared && peer.yields == yields)
            {
                Replicate(peer);
            }
        }
    }
}

Peer*
RaftCore::FindAnsweringPeer(const Message& message, uint64_t round)
{
    if (message.term < m_term)
    {
        Reject(message.from, "an answer to a leader of an earlier term");
        return nullptr;
    }
    if (m_role != Role::LEADER)
    {
        Reject(message.from, "an answer to a leader, but this server does not lead");
        return nullptr;
    }
    Peer* peer = FindPeer(message.from);
    if (!peer)
    {
        Reject(message.from, "an answer from a server that is no member");
        return nullptr;
    }
    if (round > m_round)
    {
        Reject(message.from, "answers a round of heartbeats that has not begun");
        return nullptr;
    }
    peer->heardAt = m_now;
    peer->ackedRound = std::max(peer->ackedRound, round);
    MeasureQueues(*peer, round);
    NotePromise(*peer, round, message.promise.value_or(m_config.impliedPromise));
    return peer;
}

void
RaftCore::OnAppendEntriesReply(const Message& message, const AppendEntriesReply& reply)
{
    Peer* peer = FindAnsweringPeer(message, reply.round);
    if (!peer)
    {
        return;
    }
    if (reply.success)
    {
        OnAccepted(*peer, reply);
    }
    else
    {
        OnConflict(*peer, reply);
    }
    AnswerReads();
}

void
RaftCore::OnAccepted(Peer& peer, const AppendEntriesReply& reply)
{
    if (reply.matchIndex > peer.sentIndex)
    {
        Reject(peer.id, "acknowledges entries that were never sent to it");
        return;
    }
    const bool agrees =
        reply.prevLogIndex + 1 >= peer.nextIndex || reply.matchIndex + 1 >= peer.nextIndex;
    if (peer.state == ProgressState::PROBE && agrees)
    {
        peer.state = ProgressState::REPLICATE;
        peer.waiting = false;
    }
    if (peer.state == ProgressState::SNAPSHOT)
    {
        if (std::max(peer.matchIndex, reply.matchIndex) >= m_log.GetBaseIndex())
        {
            EndSnapshot(peer); // a late answer: it has had all along what the snapshot stands for
        }
        else
        {
            FollowSnapshot(peer, reply.round, peer.snapshotOffset); // no later chunk was answered
        }
    }
    else
    {
        peer.sent.NoteArrival(reply.round, std::max(reply.prevLogIndex, reply.matchIndex), m_now);
    }
    RaiseMatch(peer, reply.matchIndex);
    if (m_role == Role::LEADER) // a commit may have taken this server out
    {
        Replicate(peer);
    }
}

void
RaftCore::RaiseMatch(Peer& peer, Index index)
{
    if (index <= peer.matchIndex)
    {
        return;
    }
    peer.matchIndex = index;
    peer.matchedRound = m_round;
    peer.nextIndex = std::max(peer.nextIndex, index + 1);
    if (peer.state == ProgressState::REPLICATE)
    {
        peer.roundTrip = m_advice.UpdatedRoundTrip(peer, index);
        NoteDelivery(peer, peer.sent.Acknowledge(index));
    }
    if (peer.snapshotTakenAt && m_log.GetLastIndex() - index < peer.leastLag)
    {
        peer.leastLag = m_log.GetLastIndex() - index;
        peer.snapshotTakenAt = m_now;
    }
    FollowCatchUp(peer);
    const bool transferDone = peer.id == m_transferee && index == m_log.GetLastIndex();
    AdvanceCommit();
    if (transferDone && m_role == Role::LEADER)
    {
        HandOver(m_transferee);
    }
}

void
RaftCore::OnConflict(Peer& peer, const AppendEntriesReply& reply)
{
    // Replies can be late or repeated.
    const bool asked = peer.state == ProgressState::REPLICATE
                           ? reply.prevLogIndex < peer.nextIndex
                           : reply.prevLogIndex + 1 == peer.nextIndex;
    const bool wasAcknowledged = reply.prevLogIndex <= peer.matchIndex;
    const bool isLate = wasAcknowledged && reply.round <= peer.matchedRound;
    if (peer.state == ProgressState::SNAPSHOT || !asked || isLate || reply.prevLogIndex == 0)
    {
        Reject(peer.id, "a late refusal of AppendEntries");
        return;
    }
    if (reply.conflictIndex == 0)
    {
        Reject(peer.id, "a refusal that does not say where the logs conflict");
        return;
    }
    const Index reached = std::max(reply.conflictIndex - 1, peer.matchIndex);
    const bool hasLostEntries =
        reply.conflictIndex <= peer.matchIndex && reply.round > peer.matchedRound;
    if (reply.conflictTerm == 0 && !hasLostEntries && peer.sent.Covers(reached))
    {
        // The logs agree, and a message of the pipeline is lost or late.
        peer.sent.NoteGap(reply.round, reached, m_now);
        NoteDelivery(peer, 0);
        Replicate(peer);
        return;
    }
    if (wasAcknowledged)
    {
        // The refused message left after the acknowledgement had arrived, so the follower has lost
        // entries. Sending them again restores progress. The commit index stays.
        peer.matchIndex = 0;
        m_update.lostEntriesAt = peer.id;
    }
    peer.nextIndex = NextAfterConflict(peer, reply);
    peer.state = ProgressState::PROBE;
    peer.waiting = false;
    peer.sent.Clear();
    peer.lags = peer.lags || peer.nextIndex <= m_commitIndex;
    ChooseWhoYields();
    Replicate(peer);
}

Index
RaftCore::NextAfterConflict(const Peer& peer, const AppendEntriesReply& reply) const
{
    // Section 5.3, last paragraphs: go back by a term, not by an entry. If this log has the
    // follower's term, the logs can agree up to its end here; if not, none of it is of use.
    Index next = reply.conflictIndex;
    if (reply.conflictTerm != 0)
    {
        const Index last = m_log.FindLastNotAbove(reply.conflictTerm, reply.prevLogIndex - 1);
        if (m_log.GetTerm(last) == reply.conflictTerm)
        {
            next = last + 1;
        }
    }
    return std::clamp(next, peer.matchIndex + 1, reply.prevLogIndex);
}

void
RaftCore::AdvanceCommit()
{
    // The leader, too, counts by what is durable.
    const Index reached = ReachedByQuorum(m_durableIndex, &Peer::matchIndex);
    // Entries of earlier terms are never committed by counting (section 5.4.2, figure 8).
    if (m_log.GetTerm(reached) == m_term)
    {
        CommitUpTo(reached);
    }
}

void
RaftCore::CommitUpTo(Index index)
{
    if (index <= m_commitIndex)
    {
        return;
    }
    m_commitIndex = index;
    m_update.commitAdvanced = true;
    if (m_role == Role::LEADER)
    {
        m_transferDeadline = m_now + m_config.electionTimeoutMin; // a backlog is still draining
        AnswerReads();
        StepDownIfRemoved();
    }
}

} // namespace ns3::raft
