// SPDX-License-Identifier: MIT
#ifndef LIE_INCIDENTS_H
#define LIE_INCIDENTS_H

#include "cluster-odds.h"
#include "incident-book.h"
#include "spell.h"

namespace ns3::neural
{

/**
 * Tells when one server lies. The first proof is an incident by itself, or part of the open one,
 * and so is each charge of the protocol.
 */
class LieIncidents
{
  public:
    explicit LieIncidents(uint32_t server);

    void Step(const ClusterView& view,
              const ClusterOdds& odds,
              const OddsThreshold& threshold,
              IncidentBook& book);

  private:
    std::optional<Nanos> LikelySince(const ClusterView& view,
                                     const ClusterOdds& odds,
                                     const OddsThreshold& threshold) const;
    std::optional<Nanos> ReportedSince(const ClusterView& view) const;

    uint32_t m_server;
    Spell m_spell;
    bool m_hasToldProof{false};
    Nanos m_lastCharge{Nanos::min()}; //!< the time of the last one that was told
    Incident m_incident;
};

} // namespace ns3::neural

#endif /* LIE_INCIDENTS_H */
