// SPDX-License-Identifier: MIT
// What a change of the leader costs: by a transfer, by an election, and by a crash.

#include "cluster-estimate.h"

#include <algorithm>
#include <chrono>
#include <vector>

namespace ns3::leadership
{

namespace
{

/** A transfer takes a message to the successor, a vote and a first entry. */
constexpr int TRANSFER_ROUNDS = 3;

/** An election takes a pre-vote more. */
constexpr int ELECTION_ROUNDS = 4;

/** About this share of the failing servers crash, and the others recover. */
constexpr double CRASH_SHARE = 0.5;

} // namespace

Nanos
ClusterEstimate::Round() const
{
    Nanos farthest{0};
    for (const ServerRecord* peer : VotingPeers())
    {
        farthest = std::max(farthest, peer->RoundTrip().value_or(Nanos(0)));
    }
    return farthest + m_own.fitness.write;
}

Nanos
ClusterEstimate::TransferCost() const
{
    return m_settings.changeCost + TRANSFER_ROUNDS * Round();
}

Nanos
ClusterEstimate::ElectionCost() const
{
    Nanos farthest{0};
    std::vector<Nanos> writes{m_own.fitness.write};
    for (const ServerRecord* peer : VotingPeers())
    {
        farthest = std::max(farthest, peer->Distance());
        if (!peer->Leads())
        {
            writes.push_back(peer->fitness.write);
        }
    }
    // A majority without the leader has to write its votes.
    std::ranges::sort(writes);
    const Nanos round =
        Round() + writes[std::min((VotingPeers().size() + 1) / 2, writes.size() - 1)];
    // Without an order, the winner may be far from the clients.
    const auto relocation = std::chrono::round<Nanos>(LossOfDelay(farthest) * HORIZON);
    return m_settings.changeCost + ELECTION_ROUNDS * round + m_own.fitness.clients +
           m_settings.clientRetry + (m_settings.namesSuccessors ? Nanos(0) : relocation);
}

bool
ClusterEstimate::IsOnTrial(Nanos now) const
{
    return m_changes.IsOnTrial(now);
}

bool
ClusterEstimate::MayChange(Nanos now, Urgency urgency) const
{
    return m_changes.MayChange(now, urgency);
}

void
ClusterEstimate::ReviewChange(Nanos now)
{
    const ServerRecord& leader = LatestLeader();
    double quickest = m_own.DelayLoss();
    for (const ServerRecord* peer : AnsweringPeers(now))
    {
        quickest = peer->hasLied ? quickest : std::min(quickest, peer->DelayLoss());
    }
    const bool isSlow = leader.fitness.condition == Condition::FAILING ||
                        UnheardShare(leader) > 0 || IsClearGain({leader.DelayLoss()}, {quickest});
    m_changes.Review(now, leader.asLeader, isSlow);
}

/**
 * What three servers and a majority have at once will probably reach the others, too. If one of
 * these servers is never diagnosed, it can keep leadership for a minute.
 */
bool
ClusterEstimate::IsTroubleCommon(Nanos now) const
{
    const std::vector<const ServerRecord*> voters = VotingPeers();
    std::size_t troubled = m_own.fitness.condition != Condition::HEALTHY ? 1 : 0;
    for (const ServerRecord* peer : voters)
    {
        troubled += Answers(*peer, now) && peer->fitness.condition != Condition::HEALTHY ? 1 : 0;
    }
    return troubled > 2 && 2 * troubled > voters.size() + 1;
}

/** @return for a failing server, the loss if each request had the expected wait for a failover */
double
ClusterEstimate::CrashRisk(const ServerRecord& server, Nanos now) const
{
    if (server.fitness.condition != Condition::FAILING || IsTroubleCommon(now))
    {
        return 0;
    }
    // Followers first miss a heartbeat, and then the answer to a probe.
    const Nanos failover = m_settings.period + Round() + ElectionCost();
    // An outage of twice the length delays twice as many requests, each for twice as long.
    const double ratio = forecast::Ratio(failover, TransferCost());
    return CRASH_SHARE * ratio * ratio > 1 ? CRASH_SHARE * LossOfDelay(failover) : 0;
}

} // namespace ns3::leadership
