// SPDX-License-Identifier: MIT
#ifndef TENDERMINT_HEADER_H
#define TENDERMINT_HEADER_H

#include "tendermint-message.h"

#include "ns3/header.h"

#include <string>

namespace ns3
{

/**
 * A TendermintMessage in a packet, so that text traces can print it. A message does not say how
 * long it is: it takes all bytes that it is given.
 */
class TendermintHeader : public Header
{
  public:
    static TypeId GetTypeId();

    TendermintHeader() = default;
    explicit TendermintHeader(const TendermintMessage& message);

    TypeId GetInstanceTypeId() const override;
    uint32_t GetSerializedSize() const override;
    void Serialize(Buffer::Iterator start) const override;
    uint32_t Deserialize(Buffer::Iterator start) override;
    uint32_t Deserialize(Buffer::Iterator start, Buffer::Iterator end) override;
    void Print(std::ostream& os) const override;

  private:
    uint32_t Read(Buffer::Iterator start, uint32_t size);

    std::string m_bytes;
};

} // namespace ns3

#endif /* TENDERMINT_HEADER_H */
