// SPDX-License-Identifier: MIT
#ifndef INCIDENT_BOOK_H
#define INCIDENT_BOOK_H

#include "contacts.h"

#include <vector>

namespace ns3::neural
{

/** Numbers the incidents of one detector, and turns what is said of them into events. */
class IncidentBook
{
  public:
    using Event = std::pair<IncidentChange, Incident>;

    /**
     * Opens an incident, or brings an open one up to date. Only news become an event.
     * @param now the time of this step
     * @param incident gets a number if it has none, and the time at which its words became known
     */
    void Tell(Nanos now, Incident& incident);
    /** Tells the incident in its last words, and closes it. */
    void Close(Nanos now, Incident& incident);

    bool IsOpen(const Incident& incident) const;
    /** @return whether an open incident blames this cause for a slow or failing server */
    bool Blames(uint32_t server, FailureCause cause) const;
    /**
     * @return whether an open incident has called the path slow, or the link of one of its ends,
     * since that time or longer
     */
    bool CallsSlow(Path path, Nanos since) const;
    /** @return by their numbers */
    std::vector<Incident> OpenIncidents() const;
    /** @return the events since the last call, in their order */
    std::vector<Event> TakeEvents();

  private:
    struct Entry
    {
        Incident incident;
        Nanos toldAt{};                    //!< the time of its last event
        std::optional<Nanos> toldTimeLeft; //!< in that event
    };

    void Announce(Nanos now, IncidentChange change, Entry& entry);

    std::vector<Entry> m_entries; //!< by number, from 1
    std::set<uint32_t> m_open;
    std::vector<Event> m_events;
};

} // namespace ns3::neural

#endif /* INCIDENT_BOOK_H */
