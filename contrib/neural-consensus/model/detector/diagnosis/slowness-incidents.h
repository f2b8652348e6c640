// SPDX-License-Identifier: MIT
#ifndef SLOWNESS_INCIDENTS_H
#define SLOWNESS_INCIDENTS_H

#include "cluster-odds.h"
#include "cluster-view.h"
#include "incident-book.h"

namespace ns3::neural
{

/**
 * Tells when servers or links are slow, and when a server is about to crash. An incident opens when
 * its odds pass the threshold, and closes once they have been well below it for LONGEST_BREAK.
 */
class SlownessIncidents
{
  public:
    void Step(const ClusterView& view,
              const ClusterOdds& odds,
              const OddsThreshold& threshold,
              IncidentBook& book);

  private:
    struct Moment;

    /** An incident about links, which is open or has recently closed. */
    struct SlowPaths
    {
        Incident incident;
        std::map<Link, float> evidence; //!< the highest excess of each, while its links may change
    };

    void StepServer(const Moment& moment, uint32_t server, FailureCause cause);
    void StepLinks(const Moment& moment);
    std::map<Link, float> UntoldLinks(const Moment& moment, const SlowPaths* beside) const;

    std::map<std::pair<uint32_t, Finding>, Incident> m_ofServers; //!< the latest of each kind
    std::vector<SlowPaths> m_ofLinks;
};

} // namespace ns3::neural

#endif /* SLOWNESS_INCIDENTS_H */
