// SPDX-License-Identifier: MIT
// Whether a leader is slow only because it leads.

#include "cluster-estimate.h"

#include <algorithm>
#include <chrono>
#include <vector>

namespace ns3::leadership
{

namespace
{

/** With so many slow terms, slowness has followed the leadership twice. */
constexpr int SLOW_TERMS_OF_LOAD = 3;

/** The earlier terms were short, so load explains delays of up to this factor times their worst. */
constexpr double MARGIN_OF_LOAD = 1.5;

/** Load comes in bursts. After such a gap, it explains only delays that clients hardly notice. */
constexpr Nanos LONGEST_GAP_IN_LOAD = std::chrono::minutes(1);

/** Detectors get used to a steady load, so it is over only after this long without slowness. */
constexpr Nanos END_OF_LOAD = std::chrono::minutes(10);

/**
 * Reports blame now this resource for load, now that one. Only a lack of memory shows in no delay.
 * @return the cause by which terms count; NONE counts all
 */
neural::FailureCause
CauseOfLoad(neural::FailureCause reported)
{
    return reported == neural::FailureCause::MEMORY ? reported : neural::FailureCause::NONE;
}

} // namespace

bool
ClusterEstimate::IsLeaderLoaded(Nanos now) const
{
    return m_loadedAt && now - *m_loadedAt < HORIZON; // a queue may be longer for a moment
}

/** Adds the leader's slowness to its record, and compares it with that of the earlier leaders. */
void
ClusterEstimate::ReviewLoad(Nanos now)
{
    using detection::FailureClass;
    ForgetPastSlowness(now);
    TakeWordOfLastLeader(now);
    ServerRecord& leader = LatestLeader();
    if (!leader.Leads())
    {
        return;
    }
    std::vector<const ServerRecord*> followers = VotingPeers();
    followers.push_back(&m_own);
    const auto isNoFollower = [&](const ServerRecord* each) {
        return each == &leader || !Answers(*each, now);
    };
    std::erase_if(followers, isNoFollower);

    double quickest = leader.DelayLoss();
    Nanos slowestWrite{};
    int slowTerms = 0;
    double load = 0;
    for (const ServerRecord* follower : followers)
    {
        quickest = std::min(quickest, follower->DelayLoss());
        slowestWrite = std::max(slowestWrite, follower->fitness.write);
        // Load leaves a server together with the leadership, and a fault stays.
        if (follower->report == FailureClass::HEALTHY)
        {
            slowTerms += follower->asLeader.SlowTerms(CauseOfLoad(leader.cause));
            load = std::max(load, follower->asLeader.WorstSlowness() - follower->DelayLoss());
        }
    }
    // The timers of a loaded leader are late, which looks like pauses.
    const FailureClass report =
        IsLeaderLoaded(now) ? leader.report : leader.ReportBesidePauses(now);
    if (report == FailureClass::SLOW || IsClearGain({leader.DelayLoss()}, {quickest}))
    {
        m_slowAt = now;
        leader.asLeader.AddSlowness(m_term, leader.cause, leader.DelayLoss());
    }
    slowTerms += leader.asLeader.SlowTerms(CauseOfLoad(leader.cause));

    // Followers write the same entries, so load does not slow down the leader's disk alone.
    if (slowTerms < SLOW_TERMS_OF_LOAD ||
        IsClearGain({LossOfDelay(leader.fitness.write)}, {LossOfDelay(slowestWrite)}))
    {
        m_loadedAt.reset();
    }
    else if (leader.DelayLoss() - quickest <= std::max(MARGIN_OF_LOAD * load, LossOfDelay(NOTICED)))
    {
        m_loadedAt = now;
    }
}

/** A leader may leave before this server has found it slow. Its heartbeats then say why it did. */
void
ClusterEstimate::TakeWordOfLastLeader(Nanos now)
{
    if (!m_lastLeader || m_lastLeader->first == OWN || now - m_termSince >= HORIZON)
    {
        return;
    }
    ServerRecord& last = Peer(m_lastLeader->first);
    if (last.fitness.condition != Condition::HEALTHY || last.fitness.motive == Motive::LATENCY)
    {
        m_slowAt = now;
        last.asLeader.AddSlowness(m_lastLeader->second, last.cause, 0);
    }
}

/** Slowness that reaches the next leader only after a while has not followed the leadership. */
void
ClusterEstimate::ForgetPastSlowness(Nanos now)
{
    if (m_slowAt && now - *m_slowAt >= (IsLeaderLoaded(now) ? END_OF_LOAD : AFTERMATH))
    {
        m_slowAt.reset();
        m_own.asLeader.ForgetSlowness();
        for (auto& [id, peer] : m_peers)
        {
            peer.asLeader.ForgetSlowness();
        }
    }
    else if (m_slowAt && now - *m_slowAt >= LONGEST_GAP_IN_LOAD)
    {
        m_own.asLeader.ForgetWorstSlowness();
        for (auto& [id, peer] : m_peers)
        {
            peer.asLeader.ForgetWorstSlowness();
        }
    }
}

} // namespace ns3::leadership
