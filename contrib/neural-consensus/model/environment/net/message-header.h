// SPDX-License-Identifier: MIT
#ifndef MESSAGE_HEADER_H
#define MESSAGE_HEADER_H

#include "ns3/header.h"
#include "ns3/packet.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace ns3
{

/**
 * A header that is a whole message. It carries the bytes; their format is that of `Derived`, which
 * has GetTypeId(), Print() and
 *
 *     static std::string Encode(const Message& message);
 *     static std::size_t Decode(std::string_view bytes, Message& message);
 *
 * Decode() trusts nothing. It returns how many bytes the message has, or 0 where there is none.
 */
template <typename Derived, typename Message>
class MessageHeader : public Header
{
  public:
    /** @return the message, or nothing unless the packet is exactly one */
    static std::optional<Message> Parse(Ptr<const Packet> packet)
    {
        std::string bytes(packet->GetSize(), '\0');
        packet->CopyData(reinterpret_cast<uint8_t*>(bytes.data()), packet->GetSize());
        Message message;
        if (bytes.empty() || Derived::Decode(bytes, message) != bytes.size())
        {
            return std::nullopt;
        }
        return message;
    }

    /** @return false after reading something that is not a message */
    bool IsValid() const
    {
        return !m_bytes.empty();
    }

    TypeId GetInstanceTypeId() const override
    {
        return Derived::GetTypeId();
    }

    uint32_t GetSerializedSize() const override
    {
        return static_cast<uint32_t>(m_bytes.size());
    }

    void Serialize(Buffer::Iterator start) const override
    {
        start.Write(reinterpret_cast<const uint8_t*>(m_bytes.data()), GetSerializedSize());
    }

    uint32_t Deserialize(Buffer::Iterator start) override
    {
        m_bytes.resize(start.GetRemainingSize());
        start.Read(reinterpret_cast<uint8_t*>(m_bytes.data()), GetSerializedSize());
        m_message = Message();
        m_bytes.resize(Derived::Decode(m_bytes, m_message));
        return GetSerializedSize();
    }

  protected:
    explicit MessageHeader(Message message)
        : m_message(std::move(message)),
          m_bytes(Derived::Encode(m_message))
    {
    }

    Message m_message; //!< that was read or is to be written; only if IsValid()

  private:
    std::string m_bytes;
};

} // namespace ns3

#endif /* MESSAGE_HEADER_H */
