// SPDX-License-Identifier: MIT
#ifndef PROTOCOL_HEADER_H
#define PROTOCOL_HEADER_H

#include "ns3/message-header.h"

#include <string>

namespace ns3
{

/**
 * A message of a user's protocol, in network byte order: magic 'P' (1 byte), version (1), length
 * (4), and the protocol's own bytes.
 */
class ProtocolHeader : public MessageHeader<ProtocolHeader, std::string>
{
  public:
    static constexpr uint8_t MAGIC = 'P';
    static constexpr uint8_t VERSION = 1;

    static TypeId GetTypeId();

    explicit ProtocolHeader(std::string message = {});

    static std::string Encode(const std::string& message);
    static std::size_t Decode(std::string_view bytes, std::string& message);
    void Print(std::ostream& os) const override;
};

} // namespace ns3

#endif /* PROTOCOL_HEADER_H */
