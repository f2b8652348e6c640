// Log compaction: extended paper, section 7 and figure 13; dissertation chapter 5.

#include "message-check.h"
#include "raft-core.h"

#include <algorithm>
#include <utility>

namespace ns3::raft
{

void
RaftCore::OnCompact(const Compact& compact)
{
    if (!compact.data || compact.index <= m_log.GetBaseIndex() || compact.index > m_lastApplied)
    {
        Reject(NO_SERVER, "a snapshot without data, or of entries not applied or already gone");
        return;
    }
    if (IsAwaited(compact.index))
    {
        Reject(NO_SERVER, "a follower that was sent a snapshot needs the entries after it");
        return;
    }
    Snapshot snapshot;
    snapshot.lastIndex = compact.index;
    snapshot.lastTerm = m_log.GetTerm(compact.index);
    const auto after =
        std::ranges::find_if(m_memberships, [&](const auto& m) { return m.index > compact.index; });
    snapshot.membership = std::prev(after)->membership; // the first stands at the base
    if (snapshot.membership == Membership{})
    {
        Reject(NO_SERVER, "a snapshot from before this server knew who belongs to the cluster");
        return;
    }
    snapshot.data = compact.data;
    OpenWrite();
    m_log.CompactTo(compact.index);
    m_snapshot = std::make_shared<const Snapshot>(snapshot);
    m_update.persist->snapshot = std::move(snapshot);
    RebaseMemberships();
}

bool
RaftCore::IsAwaited(Index index) const
{
    // Without the entries after its snapshot a follower would be sent another one, and so on for as
    // long as sending takes longer than the log takes to grow. But one that hangs must not make the
    // log grow for ever.
    const Duration patience = 10 * m_config.electionTimeoutMax;
    return m_role == Role::LEADER && std::ranges::any_of(m_peers, [&](const Peer& peer) {
               return peer.snapshotTakenAt && m_now - *peer.snapshotTakenAt < patience &&
                      peer.matchIndex < index;
           });
}

void
RaftCore::BeginSnapshot(Peer& peer)
{
    peer.state = ProgressState::SNAPSHOT;
    peer.snapshot = m_snapshot;
    peer.snapshotOffset = peer.snapshotSent = 0;
    peer.matchedRound = m_round;
    peer.sent.Clear();
    peer.lags = true;
    ChooseWhoYields();
}

void
RaftCore::EndSnapshot(Peer& peer)
{
    peer.state = ProgressState::REPLICATE; // the logs agree up to matchIndex
    peer.nextIndex = peer.matchIndex + 1;
    peer.waiting = false;
    peer.leastLag = MAX_INDEX;
    peer.sent.Clear();
    peer.snapshot.reset();
}

void
RaftCore::SendChunks(Peer& peer)
{
    if (IsSilent(peer))
    {
        return;
    }
    if (peer.snapshot->lastIndex < m_log.GetBaseIndex())
    {
        BeginSnapshot(peer); // what would have to follow the older one is gone
    }
    for (auto lost = peer.sent.FindLost(); lost && HasRoom(peer, true); lost = peer.sent.FindLost())
    {
        SendChunk(peer, *lost);
        peer.sent.Resend(m_round);
    }
    // The last chunk installs the snapshot, so it follows once all others have arrived. It counts
    // as one byte longer, which no offset in an answer acknowledges.
    const uint64_t size = peer.snapshot->data->size();
    while (peer.snapshotSent <= size && HasRoom(peer, false))
    {
        const uint64_t end = peer.snapshotSent + BatchBytesOf(peer);
        if (end >= size && peer.snapshotOffset < peer.snapshotSent)
        {
            break;
        }
        const Range range{peer.snapshotSent, end >= size ? size + 1 : end};
        SendChunk(peer, range);
        peer.sent.Add(range, range.end - range.begin, m_round, m_now);
        peer.snapshotSent = range.end;
    }
}

void
RaftCore::SendChunk(Peer& peer, Range range)
{
    const Snapshot& snapshot = *peer.snapshot;
    const std::string& data = *snapshot.data;
    InstallSnapshot chunk;
    chunk.lastIndex = snapshot.lastIndex;
    chunk.lastTerm = snapshot.lastTerm;
    chunk.membership = std::make_shared<const std::string>(snapshot.membership.Encode());
    chunk.offset = range.begin;
    chunk.data = std::make_shared<const std::string>(data, range.begin, range.end - range.begin);
    chunk.done = range.end > data.size();
    chunk.round = ++m_round;
    Pace(chunk.data->size());
    peer.sentIndex = std::max(peer.sentIndex, snapshot.lastIndex);
    Send(peer.id, std::move(chunk), 0);
}

/** Takes note that a follower held `offset` bytes of the snapshot when it answered a round. */
void
RaftCore::FollowSnapshot(Peer& peer, uint64_t round, uint64_t offset)
{
    if (offset < peer.snapshotOffset && round > peer.matchedRound)
    {
        BeginSnapshot(peer); // it has lost what it had
        return;
    }
    if (offset > peer.snapshotOffset)
    {
        peer.snapshotTakenAt = m_now;
        peer.matchedRound = m_round;
        peer.snapshotOffset = offset;
        peer.snapshotSent = std::max(peer.snapshotSent, offset);
    }
    peer.sent.NoteGap(round, peer.snapshotOffset, m_now);
    NoteDelivery(peer, peer.sent.Acknowledge(peer.snapshotOffset));
}

void
RaftCore::OnInstallSnapshot(const Message& message, const InstallSnapshot& chunk)
{
    InstallSnapshotReply reply;
    reply.lastIndex = chunk.lastIndex;
    reply.round = chunk.round;
    if (message.term < m_term)
    {
        Reject(message.from, "the leader's term is behind (5.1)");
        reply.round = 0; // as in OnAppendEntries()
        Send(message.from, reply, 0);
        return;
    }
    HearFromLeader(message.from, "InstallSnapshot from the leader of the term (7)");
    if (chunk.lastIndex <= m_commitIndex)
    {
        if (m_incoming && m_incoming->lastIndex <= m_commitIndex)
        {
            m_incoming.reset(); // of no use any more
        }
    }
    else
    {
        const bool same =
            m_incoming && m_incoming->from == message.from && m_incoming->term == message.term &&
            m_incoming->lastIndex == chunk.lastIndex && m_incoming->lastTerm == chunk.lastTerm;
        if (!same)
        {
            m_incoming =
                IncomingSnapshot{message.from, message.term, chunk.lastIndex, chunk.lastTerm, {}};
        }
        Collect(chunk);
        reply.offset = m_incoming ? m_incoming->data.size() : 0;
    }
    reply.installed = chunk.lastIndex <= m_commitIndex;
    Send(message.from, reply, reply.installed ? chunk.lastIndex : 0);
}

void
RaftCore::Collect(const InstallSnapshot& chunk)
{
    std::string& data = m_incoming->data;
    auto& early = m_incoming->early;
    if (chunk.offset == data.size())
    {
        data += *chunk.data;
        if (chunk.done)
        {
            Install(chunk);
            return;
        }
    }
    else if (chunk.offset > data.size() && !chunk.done &&
             early.size() < uint64_t{WINDOWS_BEHIND_A_GAP} * m_config.maxInFlightMessages)
    {
        early.emplace(chunk.offset, chunk.data);
    }
    for (; !early.empty() && early.begin()->first <= data.size(); early.erase(early.begin()))
    {
        if (early.begin()->first == data.size())
        {
            data += *early.begin()->second;
        }
    }
}

void
RaftCore::Install(const InstallSnapshot& chunk)
{
    Snapshot snapshot;
    snapshot.lastIndex = chunk.lastIndex;
    snapshot.lastTerm = chunk.lastTerm;
    snapshot.membership = *Membership::Decode(*chunk.membership);
    snapshot.data = std::make_shared<const std::string>(std::move(m_incoming->data));
    m_incoming.reset();
    if (m_log.GetTerm(snapshot.lastIndex) == snapshot.lastTerm && m_log.Holds(snapshot.lastIndex))
    {
        m_log.CompactTo(snapshot.lastIndex); // figure 13, rule 6: what follows is kept
    }
    else
    {
        m_log.Reset(snapshot.lastIndex, snapshot.lastTerm); // rule 7
        // What older writes hold beyond the commit index may be of another history.
        ForgetWritesAfter(m_commitIndex);
        DropMembershipsFrom(m_commitIndex + 1);
    }
    OpenWrite().lastIndex = m_log.GetLastIndex();
    m_commitIndex = snapshot.lastIndex;
    m_lastApplied = snapshot.lastIndex;
    m_update.commitAdvanced = true;
    m_snapshot = std::make_shared<const Snapshot>(snapshot);
    m_update.restore = snapshot;
    m_update.persist->snapshot = std::move(snapshot);
    RebaseMemberships();
}

void
RaftCore::OnInstallSnapshotReply(const Message& message, const InstallSnapshotReply& reply)
{
    Peer* peer = FindAnsweringPeer(message, reply.round);
    if (!peer)
    {
        return;
    }
    if (peer->state != ProgressState::SNAPSHOT || reply.lastIndex != peer->snapshot->lastIndex)
    {
        if (peer->state == ProgressState::SNAPSHOT && (reply.installed || reply.offset > 0))
        {
            // It takes what it is sent, but a newer one has come in between: that one stays.
            peer->snapshotTakenAt = m_now;
        }
        Reject(message.from, "an answer to a snapshot that is not being sent");
    }
    else if (reply.offset > peer->snapshot->data->size())
    {
        Reject(message.from, "acknowledges more of the snapshot than there is");
    }
    else
    {
        if (reply.installed)
        {
            peer->snapshotTakenAt = m_now;
            EndSnapshot(*peer);
            RaiseMatch(*peer, reply.lastIndex);
        }
        else
        {
            FollowSnapshot(*peer, reply.round, reply.offset);
        }
        if (m_role == Role::LEADER)
        {
            Replicate(*peer);
        }
    }
    AnswerReads();
}

} // namespace ns3::raft
