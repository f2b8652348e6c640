// SPDX-License-Identifier: MIT
#ifndef UNFAMILIARITY_H
#define UNFAMILIARITY_H

#include "ns3/nanoseconds.h"

#include <cstddef>
#include <vector>

namespace ns3::neural
{

/**
 * Tells when a classifier is far from its training: it then reports most peers as slow or about to
 * fail (as *weak*), most of the time.
 *
 * Pure: time comes with the calls, on the observer's clock.
 */
class Unfamiliarity
{
  public:
    /** @param peers that the observer watches */
    explicit Unfamiliarity(std::size_t peers);

    /** Takes a report on a peer. */
    void Take(std::size_t index, bool isWeak, Nanos now);

    /** @return whether most peers, and at least two, have been weak for a long time */
    bool IsUnfamiliar() const;

  private:
    struct Peer
    {
        Nanos reportedAt{};
        Nanos weakFor{}; //!< less the time for which it was not
        bool isWeak{false};
        bool isLasting{false};
    };

    std::vector<Peer> m_peers;
    std::size_t m_lasting{0}; //!< peers with a lasting report
};

} // namespace ns3::neural

#endif /* UNFAMILIARITY_H */
