// SPDX-License-Identifier: MIT
#ifndef BOTTLENECK_INCIDENTS_H
#define BOTTLENECK_INCIDENTS_H

#include "cluster-view.h"
#include "incident-book.h"

namespace ns3::neural
{

/**
 * Tells when the paths between two groups of servers are slow. The detector's reports decide when,
 * and the round trips decide which paths: they have risen alike on all links between the groups,
 * and on none within a group. Each group has at least two servers.
 */
class BottleneckIncidents
{
  public:
    /** `slowServers` are slow on all of their links now, and so belong to no group. */
    void Step(const ClusterView& view, IncidentBook& book, const std::set<uint32_t>& slowServers);

    /** @return when a link was last part of a reported bottleneck, even of one too brief to tell */
    Nanos LastSlow(Link link) const;

  private:
    struct Bottleneck
    {
        TimeSpan reported; //!< for the last time, without a break
        Incident incident; //!< without a number until it is told
    };

    std::map<std::set<Path>, Bottleneck> m_bottlenecks; //!< by both paths of each link
    std::map<Link, Nanos> m_lastSlow;
};

} // namespace ns3::neural

#endif /* BOTTLENECK_INCIDENTS_H */
