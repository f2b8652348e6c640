// SPDX-License-Identifier: MIT
#include "unfamiliarity.h"

#include <algorithm>
#include <utility>

namespace ns3::neural
{

Unfamiliarity::Unfamiliarity(std::size_t peers)
    : m_peers(peers)
{
}

void
Unfamiliarity::Take(std::size_t index, bool isWeak, Nanos now)
{
    constexpr Nanos LASTING = std::chrono::seconds(20);
    constexpr Nanos BRIDGED = std::chrono::seconds(5);
    Peer& peer = m_peers.at(index);
    const Nanos elapsed = now - std::exchange(peer.reportedAt, now);
    const bool wasWeak = std::exchange(peer.isWeak, isWeak);
    peer.weakFor =
        std::clamp(peer.weakFor + (wasWeak ? elapsed : -elapsed), Nanos{}, LASTING + BRIDGED);
    m_lasting -= peer.isLasting ? 1 : 0;
    peer.isLasting = peer.weakFor >= LASTING;
    m_lasting += peer.isLasting ? 1 : 0;
}

bool
Unfamiliarity::IsUnfamiliar() const
{
    return m_lasting >= 2 && 2 * m_lasting > m_peers.size();
}

} // namespace ns3::neural
