// SPDX-License-Identifier: MIT
#ifndef SLOW_LINK_INCIDENTS_H
#define SLOW_LINK_INCIDENTS_H

#include "cluster-view.h"
#include "incident-book.h"

namespace ns3::neural
{

/** Tells when both ends of one link call each other slow, or one blames the link for long. */
class SlowLinkIncidents
{
  public:
    explicit SlowLinkIncidents(Link link);

    /** `slowEnd` is when the link was last part of a slow server's links, or of a bottleneck. */
    void Step(const ClusterView& view, IncidentBook& book, Nanos slowEnd);

  private:
    std::optional<Nanos> ReportedSince(const ClusterView& view) const;
    void Tell(const ClusterView& view, IncidentBook& book, TimeSpan slow);

    Path m_path;
    std::optional<TimeSpan> m_reported; //!< without a break, up to the last step
    Incident m_incident;
};

} // namespace ns3::neural

#endif /* SLOW_LINK_INCIDENTS_H */
