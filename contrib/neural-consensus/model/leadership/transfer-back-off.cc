// SPDX-License-Identifier: MIT
#include "transfer-back-off.h"

#include <algorithm>

namespace ns3::leadership
{

namespace
{

/** Bursts of loss are mostly over by then, and a client that is cut off has no service meanwhile.
 */
constexpr Nanos LONGEST_WAIT_FOR_CLIENTS = std::chrono::seconds(4);

/** @return the advice without the peers that were silent of late, unless the leader was, too */
Advice
WithoutPausingPeers(Advice advice, const ClusterEstimate& estimate, Nanos now)
{
    const auto pauses = [&](uint32_t id) {
        return estimate.Peers().at(id).WasSilent(now) && !estimate.Own().WasSilent(now);
    };
    auto& peers = advice.successors;
    std::erase_if(peers, pauses);
    return peers.empty() ? Advice{{}, "a peer would be quicker, but has paused of late"} : advice;
}

} // namespace

TransferBackOff::TransferBackOff(Nanos period)
    : m_lostClients(period, LONGEST_WAIT_FOR_CLIENTS),
      m_latency(period, MEMORY),
      m_toldFor(HORIZON + period)
{
}

Advice
TransferBackOff::Restrain(const Advice& advice, const ClusterEstimate& estimate, Nanos now)
{
    if (advice.successors.empty() || advice.motive == Motive::DOWNTIME)
    {
        return advice;
    }
    const ServerRecord& own = estimate.Own();
    const bool failsClients = own.asLeader.LostInLast(1) >= MOST_REQUESTS;
    const bool isDue =
        advice.motive == Motive::LOST_CLIENTS
            ? m_lostClients.Observe(now) || estimate.UnheardShare(own) >= MOST_REQUESTS
            : m_latency.Observe(now) || failsClients;
    if (!isDue)
    {
        return {{}, "this reason has moved leadership before, and has to last longer now"};
    }
    // Once such a peer leads, its short distance outweighs the requests that its pauses make late.
    const bool canWait =
        advice.motive == Motive::LATENCY && m_latency.HasMovedBefore() && !failsClients;
    return canWait ? WithoutPausingPeers(advice, estimate, now) : advice;
}

/** A byzantine leader can claim a motive, and so lengthen the wait once in each of its terms. */
void
TransferBackOff::WatchLeaders(const ClusterEstimate& estimate, Nanos now)
{
    for (const auto& [id, peer] : estimate.Peers())
    {
        const auto led = m_terms.find(id);
        if (peer.Leads())
        {
            m_terms[id] = peer.Term();
        }
        else if (led != m_terms.end() && led->second < estimate.Own().Term())
        {
            m_terms.erase(led); // a term ends only once, whatever its leader claims
            CountMove(peer.fitness.motive, now);
        }
    }
}

void
TransferBackOff::OnTransfer(Motive motive, Nanos now)
{
    CountMove(motive, now);
    m_motive = motive;
    m_transferredAt = now;
}

Motive
TransferBackOff::RecentMotive(Nanos now) const
{
    return now - m_transferredAt < m_toldFor ? m_motive : Motive::DOWNTIME;
}

void
TransferBackOff::CountMove(Motive motive, Nanos now)
{
    if (motive != Motive::DOWNTIME)
    {
        RecurringReason& reason = motive == Motive::LOST_CLIENTS ? m_lostClients : m_latency;
        reason.Observe(now);
        reason.CountMove();
    }
}

} // namespace ns3::leadership
