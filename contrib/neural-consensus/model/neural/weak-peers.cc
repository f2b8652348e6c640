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

} // namespace

WeakPeers::WeakPeers(std::size_t peers, Nanos period, Nanos now)
    : m_firstLookEnd(now + std::max(FIRST_LOOK, FIRST_PERIODS * period)),
      m_peers(peers)
{
}

bool
WeakPeers::Take(std::size_t index, bool isWeak, Nanos now)
{
    Peer& peer = m_peers.at(index);
    peer.wasHealthy = peer.wasHealthy ||
                      (peer.lastWeak ? now - *peer.lastWeak >= SECOND_LOOK : now >= m_firstLookEnd);
    if (!isWeak)
    {
        peer.weakSince.reset();
        return false;
    }
    peer.lastWeak = now;
    peer.weakSince = peer.weakSince.value_or(now);
    const auto weak = std::count_if(m_peers.begin(), m_peers.end(), [now](const Peer& each) {
        return each.lastWeak && now - *each.lastWeak < LATELY;
    });
    const bool areOthersFit = 2 * static_cast<std::size_t>(weak - 1) <= m_peers.size() - 1;
    return areOthersFit && (peer.wasHealthy || now - *peer.weakSince >= LASTING);
}

} // namespace ns3::neural
