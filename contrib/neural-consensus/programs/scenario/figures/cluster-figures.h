// SPDX-License-Identifier: MIT
#ifndef CLUSTER_FIGURES_H
#define CLUSTER_FIGURES_H

#include "run-qos.h"

#include <cstdint>
#include <optional>

namespace ns3
{

/** What the servers of a run achieved, by either protocol. */
struct ClusterFigures
{
    uint64_t commits{0};         //!< entries or blocks
    uint64_t elections{0};       //!< that were won
    uint64_t candidacies{0};     //!< of Raft
    uint64_t highestAttempt{0};  //!< term of Raft, or most rounds for a block
    Time longestPause;           //!< without a commit
    std::optional<Time> startUp; //!< until the first commit
};

ClusterFigures MeasureCluster(const RunRecord& run, const RunSpan& span);

/** @return whether every validator ran, had a path to the others, and was honest throughout */
bool CouldAllVote(const faults::FaultLog& log);

} // namespace ns3

#endif /* CLUSTER_FIGURES_H */
