// SPDX-License-Identifier: MIT
// Elections by an order of successors, which the leader publishes with its heartbeats.
//
// Each follower that gives up on the leader asks all others for pre-votes at once. Its request also
// counts as its own pre-vote for each server whose log is no shorter, which saves half a round
// trip. A server that a majority backs then waits one slot for each successor before it, and raises
// the term. Votes, promises and the election timeout work as without an order.

#include "election-advice.h"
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

/** From here on, the wait before another election is longer than any order lasts. */
constexpr Term MOST_DOUBLINGS = 20;

std::size_t
PlaceIn(const std::vector<ServerId>& servers, ServerId id)
{
    return static_cast<std::size_t>(std::ranges::find(servers, id) - servers.begin());
}

} // namespace

const Succession&
ElectionAdvice::GetSuccession() const
{
    return m_succession;
}

void
ElectionAdvice::OnPreference(const Preference& preference)
{
    m_preference = preference.servers;
}

void
ElectionAdvice::OnSuccession(const Succession& succession)
{
    if (!succession.order.empty() && NamesSuccessors())
    {
        m_succession = succession;
    }
}

void
ElectionAdvice::OnNewTerm()
{
    m_agreedAt.reset();
}

void
ElectionAdvice::OnPreVote()
{
    m_agreedAt = m_core.m_now;
}

bool
ElectionAdvice::NamesSuccessors() const
{
    return m_core.m_config.policy && m_core.m_config.policy->NamesSuccessors();
}

Duration
ElectionAdvice::UpdatedRoundTrip(const Peer& peer, Index acknowledged) const
{
    const auto oldest = peer.sent.GetOldest();
    if (!NamesSuccessors() || !oldest || acknowledged < m_core.m_termStart)
    {
        return peer.roundTrip;
    }
    // The limit keeps one pause or lost message from lengthening the slots much.
    const Duration took = m_core.m_now - *oldest;
    const Duration mean = peer.roundTrip;
    return mean == Duration::zero()
               ? took
               : mean + (std::min(took, 2 * mean) - mean) / ROUND_TRIPS_IN_THE_MEAN;
}

/**
 * A server that keeps losing leadership to a leader that it never hears lets all others go
 * first. With the votes of a twin, both would otherwise depose each other for ever.
 */
void
ElectionAdvice::OnElected()
{
    const Duration span = 2 * m_core.m_config.electionTimeoutMax;
    if (NamesSuccessors() && m_electedAt && m_core.m_now < *m_electedAt + span)
    {
        m_ignoresOrderUntil = m_core.m_now + span;
    }
    m_electedAt = m_core.m_now;
    m_lastLeader = m_core.m_config.id;
    m_ledTerm = m_core.m_term;
    m_mayRetireAt = m_core.m_now + LeastTenure();
}

void
ElectionAdvice::RenewOrder()
{
    m_orderExpires =
        m_core.m_now + m_core.m_config.electionTimeoutMin + m_core.m_config.electionTimeoutMax;
}

void
ElectionAdvice::PublishSuccession()
{
    if (!NamesSuccessors())
    {
        return;
    }
    std::vector<std::tuple<bool, std::size_t, Duration, ServerId>> ranked;
    Duration farthest{};
    for (const Peer& peer : m_core.m_peers)
    {
        const bool isFit = m_opinions.HealthOf(peer.id) == Health::HEALTHY &&
                           peer.matchIndex >= m_core.m_termStart &&
                           m_core.m_now - peer.heardAt < m_core.m_config.electionTimeoutMin;
        if (peer.voter && !m_opinions.HasProofAgainst(peer.id))
        {
            ranked.emplace_back(!isFit, PlaceIn(m_preference, peer.id), peer.roundTrip, peer.id);
            farthest = isFit ? std::max(farthest, peer.roundTrip) : farthest;
        }
    }
    RenewOrder();
    if (m_core.m_commitIndex < m_core.m_termStart)
    {
        return; // too few round trips are known, so the order of the last leader stays
    }
    std::ranges::sort(ranked);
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
ElectionAdvice::HasOrder() const
{
    return !m_succession.order.empty() && m_core.m_now < m_orderExpires && !IgnoresOrder();
}

bool
ElectionAdvice::IgnoresOrder() const
{
    return m_core.m_now < m_ignoresOrderUntil;
}

/** @return 0 for the first successor, and the size of the order for a server that is not in it */
std::size_t
ElectionAdvice::PlaceInOrder(ServerId id) const
{
    return PlaceIn(m_succession.order, id);
}

/** A server that goes on asking renews its pre-vote, and those that it gets, with each heartbeat.
 */
bool
ElectionAdvice::IsFresh(TimePoint preVote) const
{
    return m_core.m_now < preVote + 2 * m_core.m_config.heartbeatInterval;
}

/** @return null unless a voter wants an election now, as far as this server can tell */
const Dissent*
ElectionAdvice::DissentOf(const Peer& peer) const
{
    const bool holds = peer.voter && peer.dissent && peer.dissent->term > m_core.m_term &&
                       peer.dissent->at > m_trustedAt && IsFresh(peer.dissent->at);
    return holds ? &*peer.dissent : nullptr;
}

/** @return whether half of the voters that watch the leader want an election, and two at least */
bool
ElectionAdvice::HaveObserversGivenUp() const
{
    if (!HasOrder() || !m_core.m_config.observers ||
        !m_core.m_config.observers->contains(m_core.m_heardFrom))
    {
        return false;
    }
    std::size_t voters = 0;
    std::size_t dissenters = 0;
    for (const ServerId id : m_core.m_config.observers->at(m_core.m_heardFrom))
    {
        const Peer* peer = m_core.FindPeer(id);
        voters += m_core.GetMembership().IsVoter(id) ? 1 : 0;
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
ElectionAdvice::ToleratedSilence() const
{
    const Duration missed = m_core.m_config.heartbeatInterval * 3 / 2; // with room for jitter
    return HaveObserversGivenUp()
               ? std::clamp(missed, m_core.LeastPromise(), m_core.m_config.electionTimeoutMin)
               : m_core.m_config.electionTimeoutMin;
}

/** @return why this server no longer waits for the last leader that it has heard, or null */
const char*
ElectionAdvice::WhyGiveUp() const
{
    const char* reason = m_opinions.WhyReplace(m_core.m_heardFrom);
    if (reason || !HasOrder())
    {
        return reason;
    }
    if (m_core.m_term > m_ledTerm)
    {
        return "a later term has begun";
    }
    std::size_t dissenters = 0;
    for (const Peer& peer : m_core.m_peers)
    {
        if (DissentOf(peer) && peer.id == m_core.m_heardFrom)
        {
            return "the leader has stepped down";
        }
        dissenters += DissentOf(peer) ? 1 : 0;
    }
    return dissenters >= m_core.GetMembership().QuorumSize()
               ? "a majority has given up on the leader"
               : nullptr;
}

/**
 * A pre-vote binds even if the leader is back meanwhile. The candidate's term deposes that leader
 * in any case, and the cluster would have none until the voters' promises end.
 */
bool
ElectionAdvice::HasAgreedToElection() const
{
    return HasOrder() && m_core.m_role != Role::LEADER && m_agreedAt &&
           IsFresh(*m_agreedAt + m_succession.slot) && m_core.m_now >= m_core.m_boundUntil &&
           (!m_core.m_heardAt || m_core.m_now >= *m_core.m_heardAt + m_core.LeastPromise());
}

bool
ElectionAdvice::HasSupport() const
{
    // A server that finds the leader slow may find this one slow, too, so it has to be asked.
    const bool countsDissent = !MayLeaderRetire();
    return m_core.IsMajority([&](const Peer& peer) {
        const Dissent* dissent = countsDissent ? DissentOf(peer) : nullptr;
        return (peer.grantedAt && IsFresh(*peer.grantedAt)) ||
               (dissent && dissent->term == m_core.m_term + 1 &&
                std::tie(dissent->lastLogTerm, dissent->lastLogIndex) <=
                    std::make_tuple(m_core.m_log.GetLastTerm(), m_core.m_log.GetLastIndex()));
    });
}

/** @return the successors before this server, without those that cannot take their turn */
int64_t
ElectionAdvice::CountTurnsBefore() const
{
    // A deposed leader that is back comes first: it has the longest log, and the clients.
    const auto placeOf = [this](ServerId id) {
        const bool isBack =
            id == m_lastLeader && m_core.m_term > m_ledTerm && !m_opinions.WhyReplace(id);
        return isBack ? 0 : 1 + PlaceInOrder(id);
    };
    const std::size_t place = m_opinions.WhyAvoid(m_core.m_config.id)
                                  ? 1 + m_succession.order.size()
                                  : placeOf(m_core.m_config.id);
    return std::ranges::count_if(m_core.m_peers, [&](const Peer& peer) {
        const Dissent* dissent = DissentOf(peer);
        if (!peer.voter || m_opinions.HasProofAgainst(peer.id) || placeOf(peer.id) >= place)
        {
            return false;
        }
        if (!dissent)
        {
            return peer.id != m_core.m_leader && m_opinions.HealthOf(peer.id) != Health::CRASHED;
        }
        // Only in a term without a leader are no entries on their way to a shorter log.
        return m_core.m_term == m_ledTerm ||
               std::tie(dissent->lastLogTerm, dissent->lastLogIndex) >=
                   std::make_tuple(m_core.m_log.GetLastTerm(), m_core.m_log.GetLastIndex());
    });
}

/** @return whether the election of this term has failed for sure, as far as this server knows */
bool
ElectionAdvice::IsElectionLost() const
{
    std::size_t possibleVotes = 1;
    for (const Peer& peer : m_core.m_peers)
    {
        if (m_core.m_role == Role::FOLLOWER && DissentOf(peer) &&
            (m_core.m_vote == peer.id || m_core.m_vote == NO_SERVER))
        {
            return true; // the candidate asks anew
        }
        const bool mayVote =
            peer.answered ? peer.granted : m_opinions.HealthOf(peer.id) != Health::CRASHED;
        possibleVotes += peer.voter && mayVote ? 1 : 0;
    }
    return m_core.m_role == Role::CANDIDATE && possibleVotes < m_core.GetMembership().QuorumSize();
}

/** @return when the election of this term counts as failed */
TimePoint
ElectionAdvice::ScheduleRetry()
{
    const bool wasRefused = std::ranges::any_of(m_core.m_peers, [](const Peer& peer) {
        return peer.answered && !peer.granted;
    });
    if (m_core.m_hardStateTicket > m_core.m_durableTicket ||
        (m_core.m_role == Role::CANDIDATE && !wasRefused))
    {
        m_retryAt.reset(); // a vote is still on its way
        return TimePoint::max();
    }
    if (m_core.m_term == m_ledTerm + 1 && IsElectionLost())
    {
        return m_core.m_now; // mostly to a leader that was back from a pause, and had new entries
    }
    if (!m_retryAt)
    {
        // Doubling makes up for a slot that is too short, and chance for orders that disagree.
        const Term failed = std::clamp<Term>(m_core.m_term - m_ledTerm, 1, MOST_DOUBLINGS) - 1;
        const double slots = std::ldexp(1 + m_core.m_random, static_cast<int>(failed));
        m_retryAt = m_core.m_now + std::chrono::ceil<Duration>(slots * m_succession.slot);
    }
    return *m_retryAt;
}

Move
ElectionAdvice::ReviewSuccession()
{
    m_successionDeadline = TimePoint::max();
    const bool follows = m_core.m_leader != NO_SERVER;
    if (follows)
    {
        m_retryAt.reset();
    }
    if (!HasOrder() || m_core.m_role == Role::LEADER || !m_core.MayStand())
    {
        return {};
    }
    // An unfit follower waits for its election timeout, which makes it forget the leader.
    const TimePoint asksAt =
        follows
            ? (m_opinions.WhyAvoid(m_core.m_config.id) ? TimePoint::max() : m_core.PromisedUntil())
        : m_core.m_role == Role::PRE_CANDIDATE ? m_core.m_now
                                               : std::max(ScheduleRetry(), m_core.PromisedUntil());
    if (m_core.m_now < asksAt)
    {
        m_supportedAt.reset();
        m_successionDeadline = asksAt;
        return m_core.m_role == Role::PRE_CANDIDATE
                   ? Move{Move::Kind::FOLLOW, "nothing is held against its leader any more"}
                   : Move{};
    }
    if (m_core.m_role == Role::PRE_CANDIDATE)
    {
        return {};
    }
    const char* reason = follows ? WhyGiveUp() : "the election of this term has failed";
    const char* silence = HaveObserversGivenUp()
                              ? "a heartbeat is missing, and the leader's observers have given up"
                              : "the leader was silent for the minimum election timeout";
    m_supportedAt.reset();
    return {Move::Kind::ASK, reason ? reason : silence};
}

Move
ElectionAdvice::ReviewTurn()
{
    if (m_core.m_role != Role::PRE_CANDIDATE || !HasOrder() || !m_core.MayStand())
    {
        return {};
    }
    if (!HasSupport())
    {
        m_supportedAt.reset();
        return {};
    }
    m_supportedAt = m_supportedAt.value_or(m_core.m_now);
    const Duration forTransfer =
        MayLeaderRetire() ? m_core.m_config.electionTimeoutMin : Duration::zero();
    const TimePoint turn =
        std::max(*m_supportedAt + forTransfer + CountTurnsBefore() * m_succession.slot,
                 m_core.PromisedUntil());
    if (m_core.m_now < turn)
    {
        m_successionDeadline = turn;
    }
    else if (m_core.m_hardStateTicket <= m_core.m_durableTicket)
    {
        m_supportedAt.reset();
        return {Move::Kind::STAND, "its turn has come, and a majority would vote for it (9.6)"};
    }
    return {};
}

} // namespace ns3::raft
