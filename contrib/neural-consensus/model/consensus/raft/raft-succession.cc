// SPDX-License-Identifier: MIT
// Elections by an order of successors, which the leader publishes with its heartbeats.
//
// Each follower that gives up on the leader asks all others for pre-votes at once. Its request also
// counts as its own pre-vote for each server whose log is no shorter, which saves half a round
// trip. A server that a majority backs then waits one slot for each successor before it, and raises
// the term. Votes, promises and the election timeout work as without an order.

#include "raft-core.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <tuple>

namespace ns3::raft
{

namespace
{

/** A slot holds a round trip between any two followers, which is two of the leader's, and more. */
constexpr int ROUND_TRIPS_IN_A_SLOT = 3;
constexpr Duration SLOT_MARGIN = std::chrono::milliseconds(2);

constexpr int ROUND_TRIPS_IN_THE_MEAN = 8;
constexpr int HEARTBEATS_OF_TENURE = 20;

/** From here on, the wait before another election is longer than any order lasts. */
constexpr Term MOST_DOUBLINGS = 20;

std::size_t
PlaceIn(const std::vector<ServerId>& servers, ServerId id)
{
    return static_cast<std::size_t>(std::find(servers.begin(), servers.end(), id) -
                                    servers.begin());
}

} // namespace

const Succession&
RaftCore::GetSuccession() const
{
    return m_succession;
}

bool
RaftCore::NamesSuccessors() const
{
    return m_config.policy && m_config.policy->NamesSuccessors();
}

/** @return how long a leader stays after its election, and after a transfer that has failed */
Duration
RaftCore::LeastTenure() const
{
    return NamesSuccessors() ? HEARTBEATS_OF_TENURE * m_config.heartbeatInterval
                             : m_config.electionTimeoutMax;
}

void
RaftCore::MeasureRoundTrip(Peer& peer, Index acknowledged)
{
    const auto oldest = peer.sent.GetOldest();
    if (!NamesSuccessors() || !oldest || acknowledged < m_termStart)
    {
        return;
    }
    // The limit keeps one pause or lost message from lengthening the slots much.
    const Duration took = m_now - *oldest;
    peer.roundTrip +=
        peer.roundTrip == Duration::zero()
            ? took
            : (std::min(took, 2 * peer.roundTrip) - peer.roundTrip) / ROUND_TRIPS_IN_THE_MEAN;
}

/**
 * A server that keeps losing leadership to a leader that it never hears lets all others go
 * first. With the votes of a twin, both would otherwise depose each other for ever.
 */
void
RaftCore::NoteOwnElection()
{
    const Duration span = 2 * m_config.electionTimeoutMax;
    if (NamesSuccessors() && m_electedAt && m_now < *m_electedAt + span)
    {
        m_ignoresOrderUntil = m_now + span;
    }
    m_electedAt = m_now;
}

void
RaftCore::PublishSuccession()
{
    if (!NamesSuccessors())
    {
        return;
    }
    std::vector<std::tuple<bool, std::size_t, Duration, ServerId>> ranked;
    Duration farthest{};
    for (const Peer& peer : m_peers)
    {
        const bool isFit = HealthOf(peer.id) == Health::HEALTHY && peer.matchIndex >= m_termStart &&
                           m_now - peer.heardAt < m_config.electionTimeoutMin;
        if (peer.voter && !HasProofAgainst(peer.id))
        {
            ranked.emplace_back(!isFit, PlaceIn(m_preference, peer.id), peer.roundTrip, peer.id);
            farthest = isFit ? std::max(farthest, peer.roundTrip) : farthest;
        }
    }
    m_orderExpires = m_now + m_config.electionTimeoutMin + m_config.electionTimeoutMax;
    if (m_commitIndex < m_termStart)
    {
        return; // too few round trips are known, so the order of the last leader stays
    }
    std::sort(ranked.begin(), ranked.end());
    ranked.resize(std::min(ranked.size(), Succession::MOST_SERVERS));
    m_succession.order.clear();
    for (const auto& each : ranked)
    {
        m_succession.order.push_back(std::get<ServerId>(each));
    }
    m_succession.slot = std::chrono::ceil<std::chrono::microseconds>(
        ROUND_TRIPS_IN_A_SLOT * farthest + SLOT_MARGIN);
}

/** An order expires, so a wrong one delays an election by two timeouts at most. */
bool
RaftCore::HasOrder() const
{
    return !m_succession.order.empty() && m_now < m_orderExpires && m_now >= m_ignoresOrderUntil;
}

/** @return 0 for the first successor, and the size of the order for a server that is not in it */
std::size_t
RaftCore::PlaceInOrder(ServerId id) const
{
    return PlaceIn(m_succession.order, id);
}

/** A server that goes on asking renews its pre-vote, and those that it gets, with each heartbeat.
 */
bool
RaftCore::IsFresh(TimePoint preVote) const
{
    return m_now < preVote + 2 * m_config.heartbeatInterval;
}

/** @return null unless a voter wants an election now, as far as this server can tell */
const Dissent*
RaftCore::DissentOf(const Peer& peer) const
{
    const bool holds = peer.voter && peer.dissent && peer.dissent->term > m_term &&
                       peer.dissent->at > m_trustedAt && IsFresh(peer.dissent->at);
    return holds ? &*peer.dissent : nullptr;
}

/** @return whether half of the voters that watch the leader want an election, and two at least */
bool
RaftCore::HaveObserversGivenUp() const
{
    if (!HasOrder() || !m_config.observers || m_config.observers->count(m_heardFrom) == 0)
    {
        return false;
    }
    std::size_t voters = 0;
    std::size_t dissenters = 0;
    for (const ServerId id : m_config.observers->at(m_heardFrom))
    {
        const Peer* peer = FindPeer(id);
        voters += GetMembership().IsVoter(id) ? 1 : 0;
        dissenters += peer && DissentOf(*peer) ? 1 : 0;
    }
    return dissenters > 1 && 2 * dissenters >= voters;
}

/**
 * Where few servers watch the leader, these speak for all. But a follower also has to miss a
 * heartbeat itself, so even all observers together cannot depose a leader that a majority hears.
 * @return for how long a leader that this server has nothing against may be silent
 */
Duration
RaftCore::ToleratedSilence() const
{
    const Duration missed = m_config.heartbeatInterval * 3 / 2; // with room for jitter
    return HaveObserversGivenUp() ? std::clamp(missed, LeastPromise(), m_config.electionTimeoutMin)
                                  : m_config.electionTimeoutMin;
}

/** @return why this server no longer waits for the last leader that it has heard, or null */
const char*
RaftCore::WhyGiveUp() const
{
    const char* reason = WhyReplace(m_heardFrom);
    if (reason || !HasOrder())
    {
        return reason;
    }
    if (m_term > m_ledTerm)
    {
        return "a later term has begun";
    }
    std::size_t dissenters = 0;
    for (const Peer& peer : m_peers)
    {
        if (DissentOf(peer) && peer.id == m_heardFrom)
        {
            return "the leader has stepped down";
        }
        dissenters += DissentOf(peer) ? 1 : 0;
    }
    return dissenters >= GetMembership().QuorumSize() ? "a majority has given up on the leader"
                                                      : nullptr;
}

/**
 * A pre-vote binds even if the leader is back meanwhile. The candidate's term deposes that leader
 * in any case, and the cluster would have none until the voters' promises end.
 */
bool
RaftCore::HasAgreedToElection() const
{
    return HasOrder() && m_role != Role::LEADER && m_agreedAt &&
           IsFresh(*m_agreedAt + m_succession.slot) && m_now >= m_boundUntil &&
           (!m_heardAt || m_now >= *m_heardAt + LeastPromise());
}

bool
RaftCore::HasSupport() const
{
    // A server that finds the leader slow may find this one slow, too, so it has to be asked.
    const bool countsDissent = !MayLeaderRetire();
    auto votes = std::count_if(m_peers.begin(), m_peers.end(), [&](const Peer& peer) {
        const Dissent* dissent = countsDissent ? DissentOf(peer) : nullptr;
        return (peer.voter && peer.grantedAt && IsFresh(*peer.grantedAt)) ||
               (dissent && dissent->term == m_term + 1 &&
                std::tie(dissent->lastLogTerm, dissent->lastLogIndex) <=
                    std::make_tuple(m_log.GetLastTerm(), m_log.GetLastIndex()));
    });
    votes += GetMembership().IsVoter(m_config.id) ? 1 : 0;
    return static_cast<std::size_t>(votes) >= GetMembership().QuorumSize();
}

/** @return the successors before this server, without those that cannot take their turn */
int64_t
RaftCore::CountTurnsBefore() const
{
    // A deposed leader that is back comes first: it has the longest log, and the clients.
    const auto placeOf = [this](ServerId id) {
        const bool isBack = id == m_lastLeader && m_term > m_ledTerm && !WhyReplace(id);
        return isBack ? 0 : 1 + PlaceInOrder(id);
    };
    const std::size_t place =
        WhyAvoid(m_config.id) ? 1 + m_succession.order.size() : placeOf(m_config.id);
    return std::count_if(m_peers.begin(), m_peers.end(), [&](const Peer& peer) {
        const Dissent* dissent = DissentOf(peer);
        if (!peer.voter || HasProofAgainst(peer.id) || placeOf(peer.id) >= place)
        {
            return false;
        }
        if (!dissent)
        {
            return peer.id != m_leader && HealthOf(peer.id) != Health::CRASHED;
        }
        // Only in a term without a leader are no entries on their way to a shorter log.
        return m_term == m_ledTerm ||
               std::tie(dissent->lastLogTerm, dissent->lastLogIndex) >=
                   std::make_tuple(m_log.GetLastTerm(), m_log.GetLastIndex());
    });
}

/** @return whether the election of this term has failed for sure, as far as this server knows */
bool
RaftCore::IsElectionLost() const
{
    std::size_t possibleVotes = 1;
    for (const Peer& peer : m_peers)
    {
        if (m_role == Role::FOLLOWER && DissentOf(peer) &&
            (m_vote == peer.id || m_vote == NO_SERVER))
        {
            return true; // the candidate asks anew
        }
        const bool mayVote = peer.answered ? peer.granted : HealthOf(peer.id) != Health::CRASHED;
        possibleVotes += peer.voter && mayVote ? 1 : 0;
    }
    return m_role == Role::CANDIDATE && possibleVotes < GetMembership().QuorumSize();
}

/** @return when the election of this term counts as failed */
TimePoint
RaftCore::ScheduleRetry()
{
    const bool wasRefused = std::any_of(m_peers.begin(), m_peers.end(), [](const Peer& peer) {
        return peer.answered && !peer.granted;
    });
    if (m_hardStateTicket > m_durableTicket || (m_role == Role::CANDIDATE && !wasRefused))
    {
        m_retryAt.reset(); // a vote is still on its way
        return TimePoint::max();
    }
    if (m_term == m_ledTerm + 1 && IsElectionLost())
    {
        return m_now; // mostly to a leader that was back from a pause, and had new entries
    }
    if (!m_retryAt)
    {
        // Doubling makes up for a slot that is too short, and chance for orders that disagree.
        const Term failed = std::clamp<Term>(m_term - m_ledTerm, 1, MOST_DOUBLINGS) - 1;
        const double slots = std::ldexp(1 + m_random, static_cast<int>(failed));
        m_retryAt = m_now + std::chrono::ceil<Duration>(slots * m_succession.slot);
    }
    return *m_retryAt;
}

void
RaftCore::ReviewSuccession()
{
    m_successionDeadline = TimePoint::max();
    const bool follows = m_leader != NO_SERVER;
    if (follows)
    {
        m_retryAt.reset();
    }
    if (!HasOrder() || m_role == Role::LEADER || !MayStand())
    {
        return;
    }
    // An unfit follower waits for its election timeout, which makes it forget the leader.
    const TimePoint asksAt = follows ? (WhyAvoid(m_config.id) ? TimePoint::max() : PromisedUntil())
                             : m_role == Role::PRE_CANDIDATE
                                 ? m_now
                                 : std::max(ScheduleRetry(), PromisedUntil());
    if (m_now < asksAt)
    {
        if (m_role == Role::PRE_CANDIDATE)
        {
            BecomeFollower(m_term, m_leader, "nothing is held against its leader any more");
        }
        m_supportedAt.reset();
        m_successionDeadline = asksAt;
        return;
    }
    if (m_role != Role::PRE_CANDIDATE)
    {
        const char* reason = follows ? WhyGiveUp() : "the election of this term has failed";
        const char* silence =
            HaveObserversGivenUp()
                ? "a heartbeat is missing, and the leader's observers have given up"
                : "the leader was silent for the minimum election timeout";
        m_supportedAt.reset();
        BeginCandidacy(Role::PRE_CANDIDATE, m_leader, reason ? reason : silence);
    }
    if (!HasSupport())
    {
        m_supportedAt.reset();
        return;
    }
    m_supportedAt = m_supportedAt.value_or(m_now);
    const Duration forTransfer = MayLeaderRetire() ? m_config.electionTimeoutMin : Duration::zero();
    const TimePoint turn =
        std::max(*m_supportedAt + forTransfer + CountTurnsBefore() * m_succession.slot,
                 PromisedUntil());
    if (m_now < turn)
    {
        m_successionDeadline = turn;
    }
    else if (m_hardStateTicket <= m_durableTicket)
    {
        m_supportedAt.reset();
        StartElection("its turn has come, and a majority would vote for it (9.6)", false);
    }
}

} // namespace ns3::raft
