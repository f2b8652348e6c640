// SPDX-License-Identifier: MIT
#ifndef PART_HEADER_H
#define PART_HEADER_H

#include "ns3/header.h"
#include "ns3/packet.h"

#include <cstdint>
#include <optional>

namespace ns3
{

/**
 * Begins a datagram with one part of a large message, or with a request for parts that are missing.
 * In network byte order, it has magic 'F', version, count, attempt (1 byte each) and the number of
 * the message (4).
 *
 * - A part has the number of all parts as its count, from 2 to 64. Its index (1) and its bytes
 *   follow. The attempt is 0, or that of the request which it answers.
 * - A request has a count of 0. A bit for each missing part follows (8), the lowest for index 0.
 *   The attempt counts the requests for this message from 1.
 */
class PartHeader : public Header
{
  public:
    static constexpr uint8_t MAGIC = 'F';
    static constexpr uint8_t VERSION = 1;
    static constexpr uint32_t PART_SIZE = 9; //!< bytes of the header of a part
    static constexpr uint32_t MOST_PARTS = 64;

    /** @return the registered type. */
    static TypeId GetTypeId();

    /** @return the header, which is taken off the packet, or nothing if it is malformed */
    static std::optional<PartHeader> Remove(Packet& packet);

    TypeId GetInstanceTypeId() const override;
    uint32_t GetSerializedSize() const override;
    void Serialize(Buffer::Iterator start) const override;
    uint32_t Deserialize(Buffer::Iterator start) override;
    void Print(std::ostream& os) const override;

    uint32_t message{0}; //!< number of the message, which is unique for its sender
    uint8_t count{0};    //!< of all parts; 0 in a request
    uint8_t attempt{0};
    uint8_t index{0};    //!< of a part
    uint64_t missing{0}; //!< of a request
};

} // namespace ns3

#endif /* PART_HEADER_H */
