// SPDX-License-Identifier: MIT
#ifndef TRANSFER_RULE_H
#define TRANSFER_RULE_H

#include "cluster-estimate.h"

#include "ns3/raft-types.h"

#include <cstdint>
#include <vector>

namespace ns3::leadership
{

/** To which peers a leader should transfer leadership. */
struct Advice
{
    std::vector<uint32_t> successors; //!< the best one first; mostly none
    const char* reason{""};           //!< also for none; a literal sentence
    raft::TransferCause cause{raft::TransferCause::EXPECTED_OUTAGE};
};

/** @return for a leader: the peers under which clients would clearly lose less */
Advice AdviseTransfer(const ClusterEstimate& estimate, Nanos now);

/**
 * The baseline that needs no forecast, after Blade (Terei and Levy, arXiv 1504.02578): a leader
 * whose young heap is fuller than Settings::heapLimit transfers to the peer with the emptiest one.
 * @return otherwise the advice of AdviseTransfer(); in both cases only peers below that limit
 */
Advice AdviseByHeap(const ClusterEstimate& estimate, Nanos now);

/**
 * @param estimate of the leader
 * @param before the last result. Peers keep their places unless another one is better beyond noise,
 *        since followers that miss a heartbeat would otherwise disagree on the order.
 * @param now the time
 * @return the peers by the loss under them once the leader is gone, the best one first
 */
std::vector<uint32_t> RankSuccessors(const ClusterEstimate& estimate,
                                     const std::vector<uint32_t>& before,
                                     Nanos now);

} // namespace ns3::leadership

#endif /* TRANSFER_RULE_H */
