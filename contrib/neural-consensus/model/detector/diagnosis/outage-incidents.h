// SPDX-License-Identifier: MIT
#ifndef OUTAGE_INCIDENTS_H
#define OUTAGE_INCIDENTS_H

#include "cluster-view.h"
#include "incident-book.h"

namespace ns3::neural
{

/**
 * Tells of servers that give no sign of life. Each counts as crashed while it is silent, and the
 * way in which it comes back tells a crash from a pause.
 */
class OutageIncidents
{
  public:
    explicit OutageIncidents(uint32_t servers);

    void Step(const ClusterView& view, IncidentBook& book);

  private:
    struct Server
    {
        std::size_t absences{0};          //!< that have ended, and have been looked at
        std::optional<Nanos> missedSince; //!< by the observers together
        TimeSpan missed;                  //!< their last report that was no flicker
        std::optional<Absence> pause;     //!< that has ended, and may still be reported
        Incident last;                    //!< its latest incident
        Incident series;                  //!< that the open one continues, as it was before
    };

    void FollowAllDown(const ClusterView& view, IncidentBook& book);
    void FollowServer(const ClusterView& view, IncidentBook& book, uint32_t id);
    void Dismiss(const ClusterView& view, IncidentBook& book, uint32_t id);
    std::optional<Nanos> FirstNotice(const ClusterView& view,
                                     uint32_t id,
                                     const Absence& absence) const;
    bool IsPartOfAllDown(const ClusterView& view, TimeSpan absence) const;
    void TellSilence(const ClusterView& view, IncidentBook& book, uint32_t id);
    void TellReturn(const ClusterView& view,
                    IncidentBook& book,
                    uint32_t id,
                    const Absence& absence);
    void Record(const ClusterView& view, const Absence& absence, Incident next);

    std::vector<Server> m_servers; //!< by id
    bool m_areAllAway{false};      //!< at the last step, which may be long ago
    TimeSpan m_allAway;            //!< the last time in which no observer was left
    Incident m_allDown;            //!< of that time, unless a pause was among the absences
    Incident m_withdrawn;          //!< that incident, until a single server takes it over
};

} // namespace ns3::neural

#endif /* OUTAGE_INCIDENTS_H */
