#ifndef HEARTBEAT_ORDER_H
#define HEARTBEAT_ORDER_H

#include "peer-arrival.h"

namespace ns3::detection
{

/**
 * Tells new heartbeats of a peer from duplicates and latecomers.
 *
 * Within one life of the peer's process a new heartbeat has a higher number than all before. After
 * a restart the numbers begin anew while the peer's clock goes on, so a lower number with a later
 * stamp is new, too, and begins another life. A clock that was wrong may be set back before the
 * restart. Then the number shows the new life: it is so low that the peer can have counted to it
 * since its last heartbeat.
 */
class HeartbeatOrder
{
  public:
    /** What a heartbeat is. */
    enum class Verdict : uint8_t
    {
        NEXT,    //!< newer than all before
        RESTART, //!< the first that arrived after a restart of the peer
        LATE     //!< a duplicate, or overtaken by a newer one
    };

    /** Takes the next heartbeat in order of arrival. */
    Verdict Take(const PeerArrival& heartbeat)
    {
        const bool numberRises = !m_any || heartbeat.sequence > m_sequence;
        const bool clockRises = !m_any || heartbeat.peerClock > m_clock;
        const bool restarted = !numberRises && (clockRises || FitsIntoSilence(heartbeat));
        if (!m_any || restarted)
        {
            m_firstSequence = heartbeat.sequence;
            m_firstArrived = heartbeat.arrived;
        }
        m_arrived = heartbeat.arrived;
        if (!numberRises && !restarted)
        {
            return Verdict::LATE;
        }
        m_any = true;
        m_sequence = heartbeat.sequence;
        m_clock = heartbeat.peerClock;
        return numberRises ? Verdict::NEXT : Verdict::RESTART;
    }

  private:
    /** @return whether the peer had time to count from 1 to this number since the last one */
    bool FitsIntoSilence(const PeerArrival& heartbeat) const
    {
        constexpr uint64_t OVERTAKING = 20; // heartbeats that one may be behind on its way
        if (m_sequence < heartbeat.sequence + OVERTAKING)
        {
            return false;
        }
        const uint64_t periods = m_sequence - m_firstSequence;
        const Nanos lasted = m_arrived - m_firstArrived;
        return periods > 0 && lasted > Nanos(0) &&
               static_cast<double>((heartbeat.arrived - m_arrived).count()) / lasted.count() >=
                   static_cast<double>(heartbeat.sequence) / periods;
    }

    bool m_any{false};           //!< whether one was taken
    uint64_t m_sequence{0};      //!< of the newest
    Nanos m_clock{};             //!< the peer's stamp in the newest
    Nanos m_arrived{};           //!< when the last one arrived, new or not
    uint64_t m_firstSequence{0}; //!< of the first in this life
    Nanos m_firstArrived{};      //!< when the first in this life arrived
};

} // namespace ns3::detection

#endif /* HEARTBEAT_ORDER_H */
