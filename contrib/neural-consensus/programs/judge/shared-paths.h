// SPDX-License-Identifier: MIT
#ifndef SHARED_PATHS_H
#define SHARED_PATHS_H

#include "cluster-truth.h"

namespace ns3::judge
{

/**
 * Slow paths of a server are not its own trouble if they lead through a backbone. That shows in a
 * neighbour, whose path to the server is fine, and whose paths to the same peers are slow as well.
 * @param server that an incident blames
 * @param cause that an incident names. Times in which a fault has given the server this trouble are
 *        left out.
 * @param span of the incident
 * @param truth of the run
 * @return such a neighbour for most of the server's slow paths in a span, whether a fault or the
 *         network has slowed them; 0 if there is none
 */
uint32_t NeighbourWithSameSlowPaths(uint32_t server,
                                    neural::FailureCause cause,
                                    TimeSpan span,
                                    const ClusterTruth& truth);

} // namespace ns3::judge

#endif /* SHARED_PATHS_H */
