// SPDX-License-Identifier: MIT
#ifndef LOCATOR_HEADER_H
#define LOCATOR_HEADER_H

#include "ns3/message-header.h"
#include "ns3/raft-types.h"

#include <chrono>
#include <cstdint>
#include <map>
#include <string>

namespace ns3
{

/** A message by which clients learn where the leader is, and servers where the clients are. */
struct LocatorMessage
{
    enum class Type : uint8_t
    {
        ANNOUNCEMENT = 0, //!< a server tells a client that it leads
        PROBE = 1, //!< a client measures its round trip to a server, and reports the last ones
        ECHO = 2   //!< the server's answer
    };

    Type type{Type::ANNOUNCEMENT};
    raft::Term term{0};                     //!< of an announcement
    uint32_t probe{0};                      //!< number of a probe, which its echo repeats
    std::chrono::microseconds roundTrip{0}; //!< of a probe, with retries; 0 while it is not known
    uint32_t requests{0};                   //!< of a probe: those begun since the last one
    //! Of a probe: requests that have become late since the last one, by the leader at their start
    std::map<uint32_t, uint32_t> late{};
};

/**
 * A LocatorMessage in network byte order: magic 'L', version, type (1 byte each). An announcement
 * goes on with the term (8). A probe has its number (4), the round trip in us (4), the requests
 * (4) and a count (1) of leaders, each with its id (4) and late requests (4). An echo has that
 * number (4).
 */
class LocatorHeader : public MessageHeader<LocatorHeader, LocatorMessage>
{
  public:
    static constexpr uint8_t MAGIC = 'L';
    static constexpr uint8_t VERSION = 1;

    /** @return the registered type. */
    static TypeId GetTypeId();

    explicit LocatorHeader(LocatorMessage message = {});

    /** @return a message as it is sent */
    static Ptr<Packet> PacketOf(const LocatorMessage& message);

    static std::string Encode(const LocatorMessage& message);
    static std::size_t Decode(std::string_view bytes, LocatorMessage& message);
    void Print(std::ostream& os) const override;
};

} // namespace ns3

#endif /* LOCATOR_HEADER_H */
