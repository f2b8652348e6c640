#ifndef HEARTBEAT_SECTION_H
#define HEARTBEAT_SECTION_H

#include "ns3/peer-arrival.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace ns3
{

/**
 * Something that peers tell each other with their heartbeats, behind the fields that every
 * heartbeat has: a HeartbeatMonitor carries any number of them and understands none. A section that
 * a receiver doesn't know is passed over. What each of them holds is on the whitelist in
 * doc/design/wire-formats.md.
 */
class HeartbeatSection
{
  public:
    /** Numbers on the wire, from 1 to HeartbeatHeader::MAX_SECTIONS. */
    enum Id : uint8_t
    {
        EVIDENCE = 1,   //!< signed statements that the sender received (evidence::Digest)
        SUSPICIONS = 2, //!< whom the sender suspects, by detector (detection::Suspicions)
        WITNESS = 3,    //!< what it hears of others (detection::WitnessReports)
        VITALS = 4,     //!< how its own resources are (detection::VitalSigns)
        DOUBTS = 5,     //!< which heartbeats its neural detectors miss (forecast::Doubt)
        HEAP = 6,       //!< how full its heap is (detection::HeapReading)
        FITNESS = 7     //!< how well it would lead (leadership::Fitness)
    };

    virtual ~HeartbeatSection() = default;

    virtual Id GetId() const = 0;

    /**
     * @param to a peer that gets a heartbeat
     * @param out empty; what to tell it. Without a byte the section is left out.
     */
    virtual void Write(uint32_t to, std::string& out) = 0;

    /**
     * Likewise, for a section that can leave something for the next heartbeats: one whose packet is
     * cut into fragments is lost with any of them.
     * @param room bytes that are left in the frame
     * @param to as for Write()
     * @param out likewise
     */
    virtual void WriteWithin([[maybe_unused]] uint32_t room, uint32_t to, std::string& out)
    {
        Write(to, out);
    }

    /**
     * @param heartbeat that arrived, from a peer that is watched or not
     * @param bytes what the peer wrote, or what a liar made of it
     * @return false where they make no sense: they are counted as malformed
     */
    virtual bool Read(const detection::PeerArrival& heartbeat, std::string_view bytes) = 0;

    /** Adds what Read() has just taken to the heartbeat that all detectors get. Most add nothing.
     */
    virtual void AddTo(detection::PeerArrival& /* heartbeat */) const
    {
    }
};

} // namespace ns3

#endif /* HEARTBEAT_SECTION_H */
