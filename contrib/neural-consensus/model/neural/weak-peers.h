// SPDX-License-Identifier: MIT
#ifndef WEAK_PEERS_H
#define WEAK_PEERS_H

#include <chrono>
#include <cstddef>
#include <optional>
#include <vector>

namespace ns3::neural
{

/**
 * Tells whether a peer that is reported as slow or about to fail (a *weak* one) differs from the
 * others and from its own past. A classifier judges by the clusters of its training. In one with
 * slower disks or rarer heartbeats it reports every server, and no change of the leader would help.
 *
 * Pure: time comes with the calls, on the observer's clock.
 */
class WeakPeers
{
  public:
    using Nanos = std::chrono::nanoseconds;

    /**
     * @param peers that the observer watches
     * @param period of their heartbeats
     * @param now when it begins to
     */
    WeakPeers(std::size_t peers, Nanos period, Nanos now);

    /**
     * Takes a report on a peer.
     * @return whether the peer is weak and stands out: most other peers have not been weak lately,
     *         and this one either used to be healthy or has been weak for a long time
     */
    bool Take(std::size_t index, bool isWeak, Nanos now);

  private:
    struct Peer
    {
        std::optional<Nanos> lastWeak;
        std::optional<Nanos> weakSince; //!< of the present report
        bool wasHealthy{false};         //!< for long enough to tell, at some time
    };

    Nanos m_firstLookEnd; //!< a peer without a report until then counts as healthy
    std::vector<Peer> m_peers;
};

} // namespace ns3::neural

#endif /* WEAK_PEERS_H */
