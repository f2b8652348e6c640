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

    /**
     * Takes whether a peer says that it leads. If it turns weak right after it has replaced a weak
     * leader, leading itself is the cause. Each time, reports then have to last twice as long.
     */
    void SetLeading(std::size_t index, bool leads, Nanos now);

    /** @return whether most peers, and at least two, have been weak for a long time */
    bool IsUnfamiliar() const;

  private:
    void JudgeSuccessor(std::size_t index, Nanos now);

    struct Peer
    {
        std::optional<Nanos> lastWeak;
        std::optional<Nanos> weakSince; //!< of the present report
        std::optional<Nanos> leadsSince;
        bool wasHealthy{false}; //!< for long enough to tell, at some time
    };

    Nanos m_firstLookEnd; //!< a peer without a report until then counts as healthy
    std::vector<Peer> m_peers;
    Nanos m_now{};                   //!< of the last report
    std::optional<Nanos> m_replaced; //!< when a leader last stood out
    std::size_t m_replacedPeer{0};
    int m_futile{0};  //!< changes of the leader that did not help
    Nanos m_judged{}; //!< when the last of them was found out
};

} // namespace ns3::neural

#endif /* WEAK_PEERS_H */
