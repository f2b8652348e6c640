// SPDX-License-Identifier: MIT
#include "patience-rule.h"

#include <algorithm>
#include <chrono>

namespace ns3::leadership
{

namespace
{

/** Pauses have heavy tails: the next one may be this much longer than the longest one of late. */
constexpr int LONGEST_MARGIN = 4;
constexpr Nanos LONGEST_MEMORY = std::chrono::minutes(30);

/** The detector learns repeated outages as normal, and then no longer suspects their servers. */
constexpr Nanos OUTAGE_MEMORY = std::chrono::minutes(5);

/** @return how long the sender's host has paused between two heartbeats; about 0 if it has not */
Nanos
PauseBetween(const detection::PeerArrival& before,
             const detection::PeerArrival& after,
             Nanos period)
{
    // A heartbeat that the network held up or lost has left in time.
    const bool isNext = after.kind == before.kind && after.sequence == before.sequence + 1;
    return isNext ? std::min(after.arrived - before.arrived, after.peerClock - before.peerClock) -
                        period
                  : Nanos(0);
}

} // namespace

PatienceRule::PatienceRule(ClusterEstimate& estimate)
    : m_estimate(estimate)
{
}

Patience
PatienceRule::OnMessage(const detection::PeerArrival& message)
{
    const Nanos now = message.arrived;
    const Nanos period = m_estimate.GetSettings().period;
    const ServerRecord& peer = m_estimate.Peer(message.peer);
    if (peer.LastHeartbeat())
    {
        OnPause(now, PauseBetween(*peer.LastHeartbeat(), message, period));
    }
    if (m_estimate.OnMessage(message) >= FAILOVER)
    {
        m_outagesUntil = now + OUTAGE_MEMORY;
    }
    if (!message.status.coordinator)
    {
        return {};
    }
    Patience patience;
    // The forecast cannot tell a pause from a lost heartbeat, which costs clients nothing.
    if ((LongestPause(now) >= period || now < m_outagesUntil) && m_estimate.MayChange(now))
    {
        patience.overdueAt = OverdueAt(peer);
    }
    // Waiting for as long as an election costs at most doubles the loss, whatever the cause.
    const Nanos usual = LONGEST_MARGIN * LongestPause(now);
    if (usual > Nanos(0))
    {
        patience.toleratedUntil = now + std::min(period + usual, m_estimate.ElectionCost());
    }
    return patience;
}

/** @return when to give up on a peer, as of its last message */
std::optional<Nanos>
PatienceRule::OverdueAt(const ServerRecord& peer) const
{
    const auto patience = peer.LastHeartbeat() ? m_estimate.PatienceWith(peer) : std::nullopt;
    if (!patience)
    {
        return std::nullopt;
    }
    // A reply after the next heartbeat was due shows that only the heartbeat is missing.
    const Nanos period = m_estimate.GetSettings().period;
    const Nanos heartbeat = peer.LastHeartbeat()->arrived;
    const Nanos from = *peer.LastMessage() > heartbeat + period ? *peer.LastMessage() : heartbeat;
    return from + period + *patience;
}

void
PatienceRule::OnPause(Nanos now, Nanos pause)
{
    if (pause >= NOTICED && std::min(pause, FAILOVER) > LongestPause(now))
    {
        m_longest = std::min(pause, FAILOVER);
        m_longestAt = now;
    }
}

Nanos
PatienceRule::LongestPause(Nanos now) const
{
    const double kept = 1 - InSeconds(now - m_longestAt) / InSeconds(LONGEST_MEMORY);
    return std::chrono::round<Nanos>(std::clamp(kept, 0.0, 1.0) * m_longest);
}

} // namespace ns3::leadership
