// SPDX-License-Identifier: MIT
#ifndef SLOW_SERVER_INCIDENTS_H
#define SLOW_SERVER_INCIDENTS_H

#include "incident-book.h"
#include "spell.h"

namespace ns3::neural
{

/**
 * Tells when one server is slow or about to crash, and why. Its causes may flicker, so each keeps
 * its incident until the server has been well for LONGEST_RECOVERY, or has restarted.
 */
class SlowServerIncidents
{
  public:
    explicit SlowServerIncidents(uint32_t server);

    void Step(const ClusterView& view, IncidentBook& book);

    /** @return when observers last agreed on a slowness that also slows the server's links */
    Nanos LastSlowOnAllLinks() const;

  private:
    struct Trouble
    {
        Spell spell;
        Incident incident;    //!< without a number until it is told
        bool flickers{false}; //!< it takes turns with another cause, so both stay open
    };

    void FollowSpells(const ClusterView& view);
    std::optional<Nanos> HoldsSince(const ClusterView& view, Finding finding) const;
    void ForgetIfRecovered(const ClusterView& view, const IncidentBook& book);
    const Trouble* WarningInPlaceOf(Finding finding) const;
    void Continue(const ClusterView& view, IncidentBook& book, Finding finding, Trouble& trouble);
    void Begin(const ClusterView& view, IncidentBook& book, Finding finding, Trouble& trouble);
    bool TakesOver(const ClusterView& view, IncidentBook& book, Finding finding, TimeSpan span);

    uint32_t m_server;
    std::map<Finding, Trouble> m_troubles;
    Incident m_earlierOfLink; //!< the last one that blamed the link, before the server recovered
    std::optional<Nanos> m_undisputedSince;
    Nanos m_lastReported{}; //!< the last step at which a confirmed finding held
    Nanos m_lastSlow{};     //!< the end of its incidents so far
    Nanos m_lastSlowOnAllLinks{};
    std::size_t m_absences{0}; //!< of the server, that have been looked at
};

} // namespace ns3::neural

#endif /* SLOW_SERVER_INCIDENTS_H */
