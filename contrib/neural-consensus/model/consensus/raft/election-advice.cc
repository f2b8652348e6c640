// SPDX-License-Identifier: MIT
// A suspicion alone never raises a term. It may start a pre-vote (dissertation 9.6), which only
// servers grant that suspect the leader themselves.

#include "election-advice.h"

#include "raft-core.h"

#include <algorithm>
#include <chrono>

namespace ns3::raft
{

ElectionAdvice::ElectionAdvice(const RaftCore& core)
    : m_core(core),
      m_opinions(core.GetConfig().policy)
{
}

const Opinions&
ElectionAdvice::GetOpinions() const
{
    return m_opinions;
}

TimePoint
ElectionAdvice::GetDeadline() const
{
    return std::min(m_standDeadline, m_successionDeadline);
}

void
ElectionAdvice::OnOpinion(const Opinion& opinion)
{
    m_opinions.Take(opinion);
}

void
ElectionAdvice::OnLeaderHeard()
{
    m_hasYielded = false;
    m_electedAt.reset();
    m_ignoresOrderUntil = m_abstainsUntil = TimePoint::min();
    m_lastLeader = m_core.m_leader;
    m_ledTerm = m_core.m_term;
    RenewOrder();
    m_trustedAt = m_opinions.WhyReplace(m_core.m_leader) ? m_trustedAt : m_core.m_now;
}

bool
ElectionAdvice::Abstains() const
{
    return m_core.m_now < m_abstainsUntil;
}

bool
ElectionAdvice::WaitsForTransfer() const
{
    return m_asksLeader && MayLeaderRetire();
}

/**
 * A proven liar may be the only server that can win an election, or its vote may be needed and its
 * term really be the highest. So it is ignored only while that cannot block the cluster.
 * @return whether there is a leader, or the correct servers may still elect one in time
 */
bool
ElectionAdvice::CanDoWithoutLiars() const
{
    if (m_core.m_leader != NO_SERVER)
    {
        return m_core.m_role != Role::LEADER || !m_core.HasLostQuorum();
    }
    const std::vector<ServerId>& voters = m_core.GetMembership().voters;
    const auto correct = std::ranges::count_if(voters, [this](ServerId id) {
        return !m_opinions.HasProofAgainst(id) && !m_opinions.Suspects(id);
    });
    const TimePoint leaderlessSince =
        std::max(m_core.m_heardAt.value_or(m_core.m_ledUntil), m_core.m_ledUntil);
    return static_cast<std::size_t>(correct) >= m_core.GetMembership().QuorumSize() &&
           m_core.m_now < leaderlessSince + m_core.m_config.electionTimeoutMax;
}

const char*
ElectionAdvice::WhyIgnoreVoteRequest(ServerId candidate, const RequestVote& request) const
{
    if (const char* lies = m_opinions.WhyShun(candidate))
    {
        return lies; // who lies does not ask first, and gets no vote at all
    }
    // All others had the time to stand before: an unfit leader is better than none.
    const bool hasRivals =
        m_core.m_heardAt && m_core.m_now < *m_core.m_heardAt + m_core.m_config.electionTimeoutMax;
    return request.preVote && hasRivals ? m_opinions.WhySpare(candidate) : nullptr;
}

Move
ElectionAdvice::ReviewLeader()
{
    const bool follows = m_core.m_leader != NO_SERVER && m_core.m_leader != m_core.m_config.id;
    if (HasOrder())
    {
        m_standDeadline = TimePoint::max(); // ReviewSuccession() decides
        return {};
    }
    const bool mayStand = follows && !m_opinions.WhyAvoid(m_core.m_config.id) && m_core.MayStand();
    if (!mayStand || !m_opinions.WhyReplace(m_core.m_leader))
    {
        m_standDeadline = TimePoint::max();
        if (follows && m_core.m_role == Role::PRE_CANDIDATE)
        {
            return {Move::Kind::FOLLOW, "nothing is held against its leader any more"};
        }
    }
    else if (m_standDeadline == TimePoint::max())
    {
        m_standDeadline = std::max({m_core.m_now, m_core.PromisedUntil(), m_mayStandAt}) +
                          std::max(DrawDelayAgainstLeader(), Duration(1)); // not within this step
    }
    return {};
}

Duration
ElectionAdvice::DrawDelayAgainstLeader() const
{
    // Split votes are rare in a range of ten round trips (section 5.6).
    constexpr int ROUNDS = 10;
    const Duration round = m_opinions.RoundOf(m_core.m_leader);
    const Duration range = m_core.m_config.electionTimeoutMax - m_core.m_config.electionTimeoutMin;
    if (round <= Duration(0) || round >= range / ROUNDS)
    {
        return m_core.DrawCandidacyDelay();
    }
    const double share = static_cast<double>(m_core.DrawCandidacyDelay().count()) /
                         static_cast<double>(range.count());
    return std::chrono::round<Duration>(share * ROUNDS * round);
}

Move
ElectionAdvice::StandAgainstLeader()
{
    if (m_core.m_now < m_standDeadline)
    {
        return {};
    }
    m_standDeadline = TimePoint::max(); // until this step's review
    if (m_core.HasPromised())
    {
        return {}; // it has heard from the leader meanwhile, whose lease may rest on that
    }
    // It goes on following until a majority agrees, and the hard timeout runs on.
    m_mayStandAt = m_core.m_now + m_core.m_config.electionTimeoutMin;
    m_asksLeader = m_askedLeaderIn < m_core.m_term;
    m_askedLeaderIn = m_core.m_term;
    return {Move::Kind::ASK, m_opinions.WhyReplace(m_core.m_leader)};
}

/** @return whether the leader still works, and so should transfer leadership by itself */
bool
ElectionAdvice::MayLeaderRetire() const
{
    // While a leader goes on writing, the logs of voters outgrow that of a candidate, whose own
    // stands still: the slow leader would be elected again. It can hand over, and has been asked.
    const Health health = m_opinions.HealthOf(m_core.m_leader);
    return m_core.m_leader != NO_SERVER &&
           (health == Health::SLOW || health == Health::PRE_FAILURE);
}

Move
ElectionAdvice::YieldTo(ServerId candidate, const RequestVote& request)
{
    // A detector tells all at once, and who asks at the same time would split the votes. Of two the
    // one with the shorter log yields, then the one of the higher id; and only once, since the
    // other may be cut off from a majority.
    const bool comesFirst =
        candidate < m_core.m_config.id || request.lastLogTerm > m_core.m_log.GetLastTerm() ||
        request.lastLogIndex > m_core.m_log.GetLastIndex(); // it is not less up to date
    if (m_core.m_config.policy && !HasOrder() && m_core.m_role == Role::PRE_CANDIDATE &&
        comesFirst && !m_hasYielded)
    {
        m_hasYielded = true;
        return {Move::Kind::FOLLOW, "another one asks at the same time and comes first"};
    }
    return {};
}

} // namespace ns3::raft
