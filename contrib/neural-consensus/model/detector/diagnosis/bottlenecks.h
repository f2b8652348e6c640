// SPDX-License-Identifier: MIT
#ifndef BOTTLENECKS_H
#define BOTTLENECKS_H

#include "cluster-view.h"

namespace ns3::neural
{

/**
 * Behind a bottleneck, round trips have risen alike on all links between two groups of at least two
 * servers, and on none within a group.
 * @return the paths of the bottleneck that a slow path belongs to; none if there is no such one
 */
std::set<Path> BottleneckAround(const ClusterView& view, Path slow);

} // namespace ns3::neural

#endif /* BOTTLENECKS_H */
