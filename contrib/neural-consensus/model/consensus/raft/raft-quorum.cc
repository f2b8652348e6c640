// What a majority has answered, and what a leader may conclude from it: that it still leads
// (dissertation 6.2) and that reads are current (6.4).
//
// A lease begins when the leader sends a round of heartbeats that a majority answers. It lasts for
// the voters' promise, less a margin for drift: electionTimeoutMin, or leastPromise with a policy.
// Servers may differ in these settings, as when only some of them act on a detector. A follower
// whose promise is not impliedPromise states it in each answer, and the lease ends as soon as no
// majority is bound. A leader without a lease reads as with ReadMode::INDEX.

#include "raft-core.h"

#include <algorithm>
#include <functional>

namespace ns3::raft
{

uint64_t
RaftCore::ReachedByQuorum(uint64_t own, uint64_t Peer::* of)
{
    m_reachedScratch.clear();
    if (GetMembership().IsVoter(m_config.id))
    {
        m_reachedScratch.push_back(own); // a leader that is being removed does not count (4.2.2)
    }
    for (const Peer& peer : m_peers)
    {
        if (peer.voter)
        {
            m_reachedScratch.push_back(peer.*of);
        }
    }
    const auto nth =
        m_reachedScratch.begin() + static_cast<std::ptrdiff_t>(GetMembership().QuorumSize() - 1);
    std::nth_element(m_reachedScratch.begin(), nth, m_reachedScratch.end(), std::greater<>());
    return *nth;
}

bool
RaftCore::HasLostQuorum() const
{
    const Duration patience = m_config.quorumTimeout > Duration::zero()
                                  ? m_config.quorumTimeout
                                  : m_config.electionTimeoutMin;
    return !IsMajority([&](const Peer& peer) {
        // Successors take over at once from a leader that steps down, so a suspicion is enough.
        const Duration silence = m_now - peer.heardAt;
        const Opinions& opinions = m_advice.GetOpinions();
        const bool isGone = m_advice.NamesSuccessors() && opinions.Suspects(peer.id) &&
                            opinions.WhyReplace(peer.id) &&
                            silence > 2 * m_config.heartbeatInterval + peer.roundTrip;
        return silence < patience && !isGone;
    });
}

std::optional<Duration>
RaftCore::PromiseToState() const
{
    // A server without leases may vote at once after a restart, so it can promise nothing.
    const Duration promise =
        m_config.readMode == ReadMode::LEASE ? LeastPromise() : Duration::zero();
    return promise == m_config.impliedPromise ? std::nullopt : std::optional(promise);
}

void
RaftCore::NotePromise(Peer& peer, uint64_t round, Duration promise) const
{
    if (m_config.readMode != ReadMode::LEASE)
    {
        return;
    }
    // The answered message left no earlier than the last broadcast up to its round.
    const std::size_t kept = std::min(m_broadcastCount, m_broadcasts.size());
    std::size_t age = 0;
    while (age < kept && GetBroadcast(age).round > round)
    {
        ++age;
    }
    if (age == kept)
    {
        return;
    }
    // The voter refuses candidates for that long on its clock. On this one the lease is shorter, so
    // that it ends first even if one clock runs fast and the other slow (6.4.1).
    const double share = (1 - m_config.maxClockDrift) / (1 + m_config.maxClockDrift);
    const Duration trusted = std::clamp(promise, Duration::zero(), LeastPromise());
    const Duration length(static_cast<int64_t>(share * static_cast<double>(trusted.count())));
    peer.promisedUntil = std::max(peer.promisedUntil, GetBroadcast(age).at + length);
}

bool
RaftCore::HoldsLease() const
{
    return m_config.readMode == ReadMode::LEASE && !m_leaseRevoked &&
           IsMajority([this](const Peer& peer) { return m_now < peer.promisedUntil; });
}

/** @param age 0 for the latest one */
const RaftCore::Broadcast&
RaftCore::GetBroadcast(std::size_t age) const
{
    return m_broadcasts[(m_broadcastCount - 1 - age) % m_broadcasts.size()];
}

void
RaftCore::OnRead(uint64_t context)
{
    if (m_role != Role::LEADER)
    {
        m_update.reads.push_back({context, false, m_leader});
        return;
    }
    // All that earlier leaders committed lies below this term's first entry (6.4, step 1).
    const Index index = std::max(m_commitIndex, m_termStart);
    if (index == m_commitIndex && HoldsLease())
    {
        m_update.reads.push_back({context, true, NO_SERVER});
        return;
    }
    m_reads.push_back({context, index, m_round + 1});
    const Broadcast& last = GetBroadcast(0);
    const auto mayAnswer = [&](const Peer& peer) {
        return !IsSilent(peer) &&
               (!peer.meter.GetLeast() || m_now - last.at <= 2 * peer.meter.GetLatest());
    };
    const bool underWay = m_reads.size() > 1 &&
                          ReachedByQuorum(m_round, &Peer::ackedRound) < last.round &&
                          std::ranges::any_of(m_peers, mayAnswer);
    if (!underWay)
    {
        StartRound();
        AnswerReads(); // a single server is its own majority
    }
}

void
RaftCore::AnswerReads()
{
    if (m_role != Role::LEADER || m_reads.empty())
    {
        return;
    }
    const uint64_t round = ReachedByQuorum(m_round, &Peer::ackedRound);
    const auto open = std::ranges::find_if(m_reads, [&](const PendingRead& read) {
        return read.round > round || read.index > m_commitIndex;
    });
    for (auto read = m_reads.begin(); read != open; ++read)
    {
        m_update.reads.push_back({read->context, true, NO_SERVER});
    }
    m_reads.erase(m_reads.begin(), open);
    if (!m_reads.empty() && m_reads.back().round > round && round >= GetBroadcast(0).round)
    {
        StartRound(); // for those that came while the last one was under way
    }
}

void
RaftCore::FailReads()
{
    for (const PendingRead& read : m_reads)
    {
        m_update.reads.push_back({read.context, false, m_leader});
    }
    m_reads.clear();
}

} // namespace ns3::raft
