// SPDX-License-Identifier: MIT
#ifndef CUT_INCIDENTS_H
#define CUT_INCIDENTS_H

#include "incident-book.h"
#include "silent-paths.h"

namespace ns3::neural
{

/** Tells of cuts. The gaps say which paths belong to one, and a report makes it an incident. */
class CutIncidents
{
  public:
    void Step(const ClusterView& view, IncidentBook& book);

  private:
    /** A cut that lasts, or has ended a moment ago. */
    struct Outage
    {
        Cut cut;
        std::optional<Nanos> reportedSince;
        Incident incident;  //!< may go back to earlier cuts of the same paths
        Nanos earlier{};    //!< the length of those
        bool isOver{false}; //!< it has been reported, and has ended
    };

    Outage Begin(const Cut& cut) const;
    void Tell(const ClusterView& view, IncidentBook& book, Outage& outage);
    void ContinueFlapping(Outage& outage);

    SilentPaths m_silentPaths;
    std::map<uint32_t, Outage> m_outages;       //!< by the number of their cut
    std::map<std::set<Path>, Incident> m_ended; //!< the last one of these paths, unless reopened
};

} // namespace ns3::neural

#endif /* CUT_INCIDENTS_H */
