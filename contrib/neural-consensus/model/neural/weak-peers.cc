// SPDX-License-Identifier: MIT
#include "weak-peers.h"

#include <algorithm>

namespace ns3::neural
{

namespace
{

using namespace std::chrono_literals;

/// Reports on servers that are all alike mostly begin within this time, and so many periods.
constexpr WeakPeers::Nanos FIRST_LOOK = 7s;
constexpr int FIRST_PERIODS = 70;
/// A peer that was reported so early counts as healthy only after this long without a report,
constexpr WeakPeers::Nanos SECOND_LOOK = 5min;
/// and until then stands out only once a report has lasted this long. By then others have theirs.
constexpr WeakPeers::Nanos LASTING = 20s;
/// Reports on servers that are barely weak come and go.
constexpr WeakPeers::Nanos LATELY = 30s;
/// A new leader that turns weak within this time is no better than the last one.
constexpr WeakPeers::Nanos PROBATION = 10s;
/// The wait after such changes doubles so often, and ends after this long without a further one.
constexpr int MOST_FUTILE = 7;
constexpr WeakPeers::Nanos FORGIVEN = 1h;

} // namespace

WeakPeers::WeakPeers(std::size_t peers, Nanos period, Nanos now)
    : m_firstLookEnd(now + std::max(FIRST_LOOK, FIRST_PERIODS * period)),
      m_peers(peers)
{
}

bool
WeakPeers::Take(std::size_t index, bool isWeak, Nanos now)
{
    m_now = now;
    Peer& peer = m_peers.at(index);
    peer.wasHealthy = peer.wasHealthy ||
                      (peer.lastWeak ? now - *peer.lastWeak >= SECOND_LOOK : now >= m_firstLookEnd);
    if (!isWeak)
    {
        peer.weakSince.reset();
        return false;
    }
    if (!peer.weakSince)
    {
        JudgeSuccessor(index, now);
    }
    peer.lastWeak = now;
    peer.weakSince = peer.weakSince.value_or(now);
    const auto weak = std::count_if(m_peers.begin(), m_peers.end(), [now](const Peer& each) {
        return each.lastWeak && now - *each.lastWeak < LATELY;
    });
    const bool areOthersFit = 2 * static_cast<std::size_t>(weak - 1) <= m_peers.size() - 1;
    // One such change may be chance: two servers can weaken one after the other.
    const Nanos wait = m_futile > 1      ? LASTING * (1 << (m_futile - 2))
                       : peer.wasHealthy ? 0s
                                         : LASTING;
    const bool standsOut = areOthersFit && !IsUnfamiliar() && now - *peer.weakSince >= wait;
    if (standsOut && peer.leadsSince)
    {
        m_replaced = now;
        m_replacedPeer = index;
    }
    return standsOut;
}

/** A peer has just turned weak. */
void
WeakPeers::JudgeSuccessor(std::size_t index, Nanos now)
{
    m_futile = now - m_judged < FORGIVEN ? m_futile : 0;
    const std::optional<Nanos>& leads = m_peers[index].leadsSince;
    if (leads && now - *leads < PROBATION && m_replaced && index != m_replacedPeer &&
        *leads - *m_replaced < PROBATION)
    {
        m_futile = std::min(m_futile + 1, MOST_FUTILE);
        m_judged = now;
        m_replaced.reset();
    }
}

void
WeakPeers::SetLeading(std::size_t index, bool leads, Nanos now)
{
    std::optional<Nanos>& since = m_peers.at(index).leadsSince;
    since = leads ? std::optional(since.value_or(now)) : std::nullopt;
}

bool
WeakPeers::IsUnfamiliar() const
{
    const auto lasting = std::count_if(m_peers.begin(), m_peers.end(), [this](const Peer& each) {
        return each.weakSince && m_now - *each.weakSince >= LASTING;
    });
    return lasting >= 2 && 2 * static_cast<std::size_t>(lasting) > m_peers.size();
}

} // namespace ns3::neural
