// SPDX-License-Identifier: MIT
#ifndef CONGESTION_WATCH_H
#define CONGESTION_WATCH_H

#include "programs/judge/congestion.h"
#include "programs/scenario/setup/cluster-observation.h"
#include "programs/truth/running-leader.h"

#include "ns3/consensus-topology.h"

#include <memory>

namespace ns3
{

/**
 * Measures for the truth when packets wait too long for a link or heartbeats for a processor, when
 * the cluster keeps one of these busy, and when a disk is slow.
 */
class CongestionWatch
{
  public:
    /** Measures from now on. */
    CongestionWatch(const ConsensusTopology& topology, const ClusterObservation& observation);

    /**
     * @param log of the faults. What these cost a processor or a disk is no congestion.
     * @param stalls of healthy hosts, which are none either
     * @param slowPaths when each path was naturally slow; what a queue explains is left out
     * @param run the time that is judged
     * @return the links between servers, the processors, the paths and the disks, by cause and then
     * the longest first
     */
    std::vector<judge::Congestion> Finish(const faults::FaultLog& log,
                                          const std::vector<faults::PauseSpan>& stalls,
                                          const std::map<neural::Path, judge::TimeSet>& slowPaths,
                                          neural::TimeSpan run) const;

  private:
    class Waits;

    std::shared_ptr<Waits> m_waits; //!< shared with the queues, which outlive this
};

} // namespace ns3

#endif /* CONGESTION_WATCH_H */
