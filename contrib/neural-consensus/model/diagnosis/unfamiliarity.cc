// SPDX-License-Identifier: MIT
#include "unfamiliarity.h"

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
    Peer& peer = m_peers.at(index);
    peer.weakSince = isWeak ? std::optional(peer.weakSince.value_or(now)) : std::nullopt;
    m_lasting -= peer.isLasting ? 1 : 0;
    peer.isLasting = isWeak && now - *peer.weakSince >= LASTING;
    m_lasting += peer.isLasting ? 1 : 0;
}

bool
Unfamiliarity::IsUnfamiliar() const
{
    return m_lasting >= 2 && 2 * m_lasting > m_peers.size();
}

} // namespace ns3::neural
