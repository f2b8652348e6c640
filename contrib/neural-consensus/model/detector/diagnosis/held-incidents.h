// SPDX-License-Identifier: MIT
#ifndef HELD_INCIDENTS_H
#define HELD_INCIDENTS_H

#include "incident-book.h"
#include "model/detector/neural/holds.h"

#include <map>

namespace ns3::neural
{

/**
 * Keeps each spell of slowness back until it has lasted for the hold of its cause. A spell
 * includes its breaks of up to LONGEST_BREAK. A shorter spell is never told, and takes no number.
 */
class HeldIncidents
{
  public:
    explicit HeldIncidents(const Holds& holds);

    /**
     * @param now the time of this step
     * @param found has the incidents without any hold, and loses its events
     * @return what has happened to the incidents that are told
     */
    std::vector<IncidentBook::Event> Step(Nanos now, IncidentBook& found);

    std::vector<Incident> OpenIncidents() const;

  private:
    /** What has been told of one incident that was found. */
    struct Telling
    {
        uint32_t number{0};       //!< in m_told; 0 until a spell is told
        Nanos start{};            //!< of the first spell that was told
        bool isSpellTold{false};  //!< the present one
        uint32_t timesBefore{0};  //!< the count before the present spell
        uint32_t timesDropped{0}; //!< the part of the count that was never told
    };

    Nanos HoldOf(const Incident& incident) const;
    void Offer(Nanos now, Incident incident, bool isClosed);

    Holds m_holds;
    std::map<uint32_t, Telling> m_tellings; //!< by the number that an incident was found with
    IncidentBook m_told;
};

} // namespace ns3::neural

#endif /* HELD_INCIDENTS_H */
