// What opinions about servers lead to. A suspicion alone never raises a term: it may start a
// pre-vote (dissertation 9.6), which those grant who suspect the leader themselves.

#include "raft-core.h"

#include <algorithm>
#include <chrono>

namespace ns3::raft
{

void
RaftCore::OnOpinion(const Opinion& opinion)
{
    if (!m_config.policy)
    {
        return;
    }
    m_rounds[opinion.server] = opinion.round;
    if (opinion.health == Health::BYZANTINE)
    {
        m_liars.insert(opinion.server); // for good: a detector that trusts it refutes no proof
    }
    if (opinion.health == Health::HEALTHY || opinion.health == Health::BYZANTINE)
    {
        m_health.erase(opinion.server);
    }
    else
    {
        m_health[opinion.server] = opinion.health;
    }
    if (m_role == Role::PRE_CANDIDATE && opinion.server == m_leader)
    {
        CountVotes(); // the leader may be beyond handing over by now
    }
    if (opinion.health == Health::BYZANTINE)
    {
        m_update.actions.push_back({opinion.server, "is reported", "the server lies"});
    }
}

Health
RaftCore::HealthOf(ServerId id) const
{
    const auto known = m_health.find(id);
    if (known != m_health.end())
    {
        return known->second;
    }
    return HasProofAgainst(id) ? Health::BYZANTINE : Health::HEALTHY;
}

bool
RaftCore::Suspects(ServerId id) const
{
    return HealthOf(id) == Health::CRASHED || HealthOf(id) == Health::PARTITIONED;
}

bool
RaftCore::HasProofAgainst(ServerId id) const
{
    return m_liars.count(id) > 0;
}

bool
RaftCore::IsBehind() const
{
    return m_log.GetLastIndex() < m_heardCommitIndex;
}

const char*
RaftCore::WhyReplace(ServerId leader) const
{
    if (!m_config.policy)
    {
        return nullptr;
    }
    const char* reason =
        HasProofAgainst(leader) ? m_config.policy->WhyReplace(Health::BYZANTINE) : nullptr;
    return reason ? reason : m_config.policy->WhyReplace(HealthOf(leader));
}

const char*
RaftCore::WhyShun(ServerId server) const
{
    return HasProofAgainst(server) ? m_config.policy->WhyAvoid(Health::BYZANTINE) : nullptr;
}

/** @return why a server should lead only if no other one can */
const char*
RaftCore::WhyAvoid(ServerId server) const
{
    return HasProofAgainst(server) ? "the server lies" : WhySpare(server);
}

/** @return what the policy holds against a follower */
const char*
RaftCore::WhySpare(ServerId server) const
{
    const char* reason = WhyShun(server);
    return reason || !m_config.policy ? reason : m_config.policy->WhyAvoid(HealthOf(server));
}

/**
 * A proven liar may be the only server that can win an election, or its vote may be needed and its
 * term really be the highest. So it is ignored only while that cannot block the cluster.
 * @return whether there is a leader, or the correct servers may still elect one in time
 */
bool
RaftCore::CanDoWithoutLiars() const
{
    if (m_leader != NO_SERVER)
    {
        return m_role != Role::LEADER || !HasLostQuorum();
    }
    const std::vector<ServerId>& voters = GetMembership().voters;
    const auto correct = std::count_if(voters.begin(), voters.end(), [this](ServerId id) {
        return !HasProofAgainst(id) && !Suspects(id);
    });
    const TimePoint leaderlessSince = std::max(m_heardAt.value_or(m_ledUntil), m_ledUntil);
    return static_cast<std::size_t>(correct) >= GetMembership().QuorumSize() &&
           m_now < leaderlessSince + m_config.electionTimeoutMax;
}

const char*
RaftCore::WhyIgnoreForHealth(ServerId candidate, const RequestVote& request) const
{
    if (const char* lies = WhyShun(candidate))
    {
        return lies; // who lies does not ask first, and gets no vote at all
    }
    // All others had the time to stand before: an unfit leader is better than none.
    const bool hasRivals = m_heardAt && m_now < *m_heardAt + m_config.electionTimeoutMax;
    return request.preVote && hasRivals ? WhySpare(candidate) : nullptr;
}

void
RaftCore::ReviewLeader()
{
    const bool follows = m_leader != NO_SERVER && m_leader != m_config.id;
    if (HasOrder())
    {
        m_standDeadline = TimePoint::max(); // ReviewSuccession() decides
        return;
    }
    const bool mayStand = follows && !WhyAvoid(m_config.id) && MayStand();
    if (!mayStand || !WhyReplace(m_leader))
    {
        m_standDeadline = TimePoint::max();
        if (follows && m_role == Role::PRE_CANDIDATE)
        {
            BecomeFollower(m_term, m_leader, "nothing is held against its leader any more");
        }
    }
    else if (m_standDeadline == TimePoint::max())
    {
        m_standDeadline = std::max({m_now, PromisedUntil(), m_mayStandAt}) +
                          std::max(DrawDelayAgainstLeader(), Duration(1)); // not within this step
    }
}

Duration
RaftCore::DrawDelayAgainstLeader() const
{
    // Split votes are rare in a range of ten round trips (section 5.6).
    constexpr int ROUNDS = 10;
    const auto round = m_rounds.find(m_leader);
    const Duration range = m_config.electionTimeoutMax - m_config.electionTimeoutMin;
    if (round == m_rounds.end() || round->second <= Duration(0) || round->second >= range / ROUNDS)
    {
        return DrawCandidacyDelay();
    }
    const double share =
        static_cast<double>(DrawCandidacyDelay().count()) / static_cast<double>(range.count());
    return std::chrono::round<Duration>(share * ROUNDS * round->second);
}

void
RaftCore::StandAgainstLeader()
{
    m_standDeadline = TimePoint::max(); // until this step's review
    if (HasPromised())
    {
        return; // it has heard from the leader meanwhile, whose lease may rest on that
    }
    // It goes on following until a majority agrees, and the hard timeout runs on.
    m_mayStandAt = m_now + m_config.electionTimeoutMin;
    m_asksLeader = m_askedLeaderIn < m_term;
    m_askedLeaderIn = m_term;
    BeginCandidacy(Role::PRE_CANDIDATE, m_leader, WhyReplace(m_leader));
}

/** @return whether the leader still works, and so should transfer leadership by itself */
bool
RaftCore::MayLeaderRetire() const
{
    // While a leader goes on writing, the logs of voters outgrow that of a candidate, whose own
    // stands still: the slow leader would be elected again. It can hand over, and has been asked.
    const Health health = HealthOf(m_leader);
    return m_leader != NO_SERVER && (health == Health::SLOW || health == Health::PRE_FAILURE);
}

void
RaftCore::YieldTo(ServerId candidate, const RequestVote& request)
{
    // A detector tells all at once, and who asks at the same time would split the votes. Of two the
    // one with the shorter log yields, then the one of the higher id; and only once, since the
    // other may be cut off from a majority.
    const bool comesFirst =
        candidate < m_config.id || request.lastLogTerm > m_log.GetLastTerm() ||
        request.lastLogIndex > m_log.GetLastIndex(); // it is not less up to date
    if (m_config.policy && !HasOrder() && m_role == Role::PRE_CANDIDATE && comesFirst &&
        !m_hasYielded)
    {
        m_hasYielded = true;
        BecomeFollower(m_term, m_leader, "another one asks at the same time and comes first");
    }
}

void
RaftCore::ReviewFollowers()
{
    for (Peer& peer : m_peers)
    {
        const char* reason = WhySpare(peer.id);
        const bool spared = reason && CanSpare(peer);
        if (spared && !peer.spared)
        {
            m_update.actions.push_back({peer.id, "gets entries with heartbeats only", reason});
        }
        peer.spared = spared;
        if (spared)
        {
            Replicate(peer);
        }
    }
}

bool
RaftCore::CanSpare(const Peer& peer) const
{
    // It counts for every majority as before, so it may wait only while there is one without it.
    auto others = std::count_if(m_peers.begin(), m_peers.end(), [&](const Peer& other) {
        return other.voter && other.id != peer.id && !WhySpare(other.id) &&
               m_now - other.heardAt < m_config.electionTimeoutMin;
    });
    others += GetMembership().IsVoter(m_config.id) ? 1 : 0;
    return static_cast<std::size_t>(others) >= GetMembership().QuorumSize();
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
        ReviewOwnLead();
    }
}

bool
RaftCore::HasDissented(const Peer& peer) const
{
    return peer.dissent && m_now < peer.dissent->at + m_config.electionTimeoutMin;
}

const char*
RaftCore::WhyRetire(Health advised) const
{
    if (advised != Health::HEALTHY)
    {
        const char* reason = m_config.policy ? m_config.policy->WhyReplace(advised) : nullptr;
        return reason && advised == Health::PRE_FAILURE ? "the leader expects a pause or a failure"
                                                        : reason;
    }
    const auto dissenters = std::count_if(m_peers.begin(), m_peers.end(), [this](const Peer& peer) {
        return peer.voter && HasDissented(peer);
    });
    return static_cast<std::size_t>(dissenters) >= GetMembership().QuorumSize()
               ? "a majority would replace the leader"
               : WhyReplace(m_config.id);
}

const char*
RaftCore::WhyStay(const Peer* successor) const
{
    if (const char* refusal = WhyNoTransfer(successor ? successor->id : NO_SERVER))
    {
        return refusal;
    }
    if (m_now < m_mayRetireAt)
    {
        // Writes pause for a transfer (3.10), so these are rare whatever detectors say.
        return "the last election or transfer was too recent";
    }
    const bool answers = m_now - successor->heardAt <= 2 * m_config.heartbeatInterval;
    if (!HasDissented(*successor) && (HealthOf(successor->id) != Health::HEALTHY || !answers))
    {
        return "the successor is unfit or does not answer";
    }
    // Under load, a far server always lacks the last commits. They are on their way.
    const auto oldest = successor->sent.GetOldest();
    const bool keepsUp = !successor->lags && oldest && m_now - *oldest < 2 * successor->roundTrip;
    return successor->matchIndex >= m_commitIndex || keepsUp ? nullptr
                                                             : "the successor's log is behind";
}

/** Decides on each transfer that no operator has asked for. */
void
RaftCore::ReviewOwnLead(const TransferLeadership& advice)
{
    const bool isAdvised = advice.cause != Health::HEALTHY;
    const char* reason = WhyRetire(advice.cause);
    if (!isAdvised && (!reason || IsTransferring()))
    {
        return;
    }
    const Peer* successor = isAdvised ? FindPeer(advice.target) : FindHeir();
    if (const char* refusal = reason ? WhyStay(successor) : "the policy keeps such a leader")
    {
        Reject(NO_SERVER, refusal);
        return;
    }
    m_mayRetireAt = m_now + LeastTenure();
    m_update.actions.push_back({successor->id, "is asked to lead", reason});
    OnTransfer(successor->id);
    m_isOwnTransfer = true;
    m_failedTransfers = 0;
}

} // namespace ns3::raft
