#ifndef HEARTBEAT_HEADER_H
#define HEARTBEAT_HEADER_H

#include "ns3/header.h"
#include "ns3/peer-arrival.h"
#include "ns3/ptr.h"

#include <array>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace ns3
{

class Packet;

/**
 * The one message of the heartbeat protocol, alone in a UDP datagram, in network byte order:
 *
 * | offset | bytes | field |
 * |---:|---:|---|
 * | 0 | 1 | magic, 0x4e |
 * | 1 | 1 | version, 4 |
 * | 2 | 1 | type: 1 heartbeat, 2 reply, 3 news, 4 probe, 5 reply to a probe |
 * | 3 | 1 | flags: bit 0 the sender is coordinator; the others 0 |
 * | 4 | 4 | sender, 1..n |
 * | 8 | 8 | sequence: of this heartbeat, per receiver, from 1; in a reply of the one answered, in
 * news and probes of the latest one |
 * | 16 | 8 | the sender's clock at sending, ns, signed |
 * | 24 | 8 | in a reply the clock of the heartbeat answered, ns, signed; otherwise 0 |
 * | 32 | 8 | the sender's attempt (Raft: term) |
 * | 40 | 8 | its progress (Raft: index of its last log entry) |
 * | 48 | 8 | what it knows to be settled (Raft: commit index) |
 * | 56 | | in a heartbeat and in news sections, each an id (1), a length (2) from 1 up, and as many
 * bytes, by id |
 *
 * These are the whole whitelist of what a failure detector may learn of a peer from the peer's own
 * words; what sections hold stands in doc/design/wire-formats.md.
 */
class HeartbeatHeader : public Header
{
  public:
    /** Type of message, as on the wire. */
    enum Type : uint8_t
    {
        HEARTBEAT = 1,  //!< sent on the sender's own schedule
        REPLY = 2,      //!< answers a heartbeat
        NEWS = 3,       //!< sections that cannot wait for the next heartbeat
        PROBE = 4,      //!< asks for a sign of life at once
        PROBE_REPLY = 5 //!< answers a probe
    };

    static constexpr uint32_t SIZE = 56;                //!< bytes on the wire without sections
    static constexpr uint32_t FRAME_SIZE = 1472;        //!< with UDP and IPv4 an Ethernet frame's
    static constexpr std::size_t MAX_SECTIONS = 8;      //!< ids 1 to this
    static constexpr std::size_t SECTION_HEAD_SIZE = 3; //!< bytes before those of a section

    HeartbeatHeader();
    ~HeartbeatHeader() override;

    /**
     * Reads a datagram that consists of exactly one valid header.
     * @return nothing where it is shorter or longer, or where a field or the frame of a
     * section is not as in the table; what sections hold is not looked at
     */
    static std::optional<HeartbeatHeader> Parse(Ptr<const Packet> packet);

    /** @return whether the last Deserialize() met a complete, valid header; true before it */
    bool IsValid() const;

    void SetType(Type type);
    Type GetType() const;

    /** @param sender the sending server, from 1 */
    void SetSender(uint32_t sender);
    uint32_t GetSender() const;

    /** @param sequence from 1 */
    void SetSequence(uint64_t sequence);
    uint64_t GetSequence() const;

    /** @param clock what the sender's clock showed at sending */
    void SetSentAt(std::chrono::nanoseconds clock);
    std::chrono::nanoseconds GetSentAt() const;

    /** @param clock the sending time of the heartbeat that is answered, as it was read from there
     */
    void SetEchoedAt(std::chrono::nanoseconds clock);
    std::chrono::nanoseconds GetEchoedAt() const;

    /** @param status how far the sender says it is */
    void SetStatus(const detection::PeerStatus& status);
    const detection::PeerStatus& GetStatus() const;

    /**
     * @param id of a section, from 1 to MAX_SECTIONS; replies and probes have none
     * @return its bytes, none where it is left out
     */
    const std::string& GetSection(uint8_t id) const;
    /** @copydoc GetSection() */
    std::string& GetSection(uint8_t id);

    /** @return bytes that a section may have, beside the others, to fit into one Ethernet frame */
    uint32_t GetRoom(uint8_t id) const;

    /** Leaves all sections out, but keeps their memory. */
    void ClearSections();

    bool operator==(const HeartbeatHeader& other) const;

    static TypeId GetTypeId();
    TypeId GetInstanceTypeId() const override;
    uint32_t GetSerializedSize() const override;
    void Serialize(Buffer::Iterator start) const override;
    /** @return bytes read, up to the end of the buffer, or 0 where it is too short; IsValid() tells
     * whether the fields make sense */
    uint32_t Deserialize(Buffer::Iterator start) override;
    void Print(std::ostream& os) const override;

  private:
    uint32_t Decode(std::string_view message);

    Type m_type{HEARTBEAT};
    uint32_t m_sender{0};                             //!< sending server
    uint64_t m_sequence{0};                           //!< of this heartbeat, or of the one answered
    std::chrono::nanoseconds m_sentAt{};              //!< sender's clock
    std::chrono::nanoseconds m_echoedAt{};            //!< receiver's own clock, echoed
    detection::PeerStatus m_status;                   //!< how far the sender is
    std::array<std::string, MAX_SECTIONS> m_sections; //!< by id - 1
    bool m_valid{true};                               //!< outcome of Deserialize()
};

} // namespace ns3

#endif /* HEARTBEAT_HEADER_H */
