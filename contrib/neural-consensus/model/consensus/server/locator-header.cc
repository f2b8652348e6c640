// SPDX-License-Identifier: MIT
#include "locator-header.h"

#include "model/codec/bytes.h"

#include <algorithm>

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(LocatorHeader);

TypeId
LocatorHeader::GetTypeId()
{
    static TypeId tid = TypeId("ns3::LocatorHeader")
                            .SetParent<Header>()
                            .SetGroupName("NeuralConsensus")
                            .AddConstructor<LocatorHeader>();
    return tid;
}

LocatorHeader::LocatorHeader(LocatorMessage message)
    : MessageHeader(message)
{
}

Ptr<Packet>
LocatorHeader::PacketOf(const LocatorMessage& message)
{
    Ptr<Packet> packet = Create<Packet>();
    packet->AddHeader(LocatorHeader(message));
    return packet;
}

std::string
LocatorHeader::Encode(const LocatorMessage& message)
{
    std::string out{MAGIC, VERSION, static_cast<char>(message.type)};
    if (message.type == LocatorMessage::Type::ANNOUNCEMENT)
    {
        codec::WriteNumber<uint64_t>(out, message.term);
        return out;
    }
    codec::WriteNumber<uint32_t>(out, message.probe);
    if (message.type == LocatorMessage::Type::PROBE)
    {
        codec::WriteNumber<uint32_t>(out, std::min<int64_t>(message.roundTrip.count(), UINT32_MAX));
        codec::WriteNumber<uint32_t>(out, message.requests);
        codec::WriteNumber<uint8_t>(out, message.late.size());
        for (const auto& [leader, late] : message.late)
        {
            codec::WriteNumber(out, leader);
            codec::WriteNumber(out, late);
        }
    }
    return out;
}

std::size_t
LocatorHeader::Decode(std::string_view bytes, LocatorMessage& message)
{
    using Type = LocatorMessage::Type;
    codec::ByteReader in(bytes);
    const bool isLocator = in.Number<uint8_t>() == MAGIC && in.Number<uint8_t>() == VERSION;
    const auto type = static_cast<Type>(in.Number<uint8_t>());
    if (!isLocator || type > Type::ECHO)
    {
        return 0;
    }
    message.type = type;
    if (type == Type::ANNOUNCEMENT)
    {
        message.term = in.Number<uint64_t>();
    }
    else
    {
        message.probe = in.Number<uint32_t>();
    }
    if (type == Type::PROBE)
    {
        message.roundTrip = std::chrono::microseconds(in.Number<uint32_t>());
        message.requests = in.Number<uint32_t>();
        message.late.clear();
        for (int left = in.Number<uint8_t>(); left > 0 && in.Ok(); --left)
        {
            const auto leader = in.Number<uint32_t>();
            if (!message.late.empty() && leader <= message.late.rbegin()->first)
            {
                return 0;
            }
            message.late[leader] = in.Number<uint32_t>();
        }
    }
    return in.Ok() ? in.Position() : 0;
}

void
LocatorHeader::Print(std::ostream& os) const
{
    if (m_message.type == LocatorMessage::Type::ANNOUNCEMENT)
    {
        os << "announcement term=" << m_message.term;
        return;
    }
    os << (m_message.type == LocatorMessage::Type::PROBE ? "probe " : "echo ") << m_message.probe;
}

} // namespace ns3
