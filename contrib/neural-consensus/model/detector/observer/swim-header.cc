#include "swim-header.h"

#include "model/codec/bytes.h"

#include "ns3/abort.h"

#include <utility>

namespace ns3
{

using detection::SwimMessage;
using detection::SwimStatement;
using detection::SwimStatus;

NS_OBJECT_ENSURE_REGISTERED(SwimHeader);

namespace
{

bool
IsKnown(SwimMessage::Type type)
{
    return type >= SwimMessage::Type::PING && type <= SwimMessage::Type::NACK;
}

bool
IsWellFormed(const SwimStatement& statement)
{
    return statement.status <= SwimStatus::DEAD && statement.member != 0 && statement.from != 0;
}

const char*
NameOf(SwimMessage::Type type)
{
    switch (type)
    {
    case SwimMessage::Type::PING:
        return "ping";
    case SwimMessage::Type::PING_REQ:
        return "ping-req";
    case SwimMessage::Type::ACK:
        return "ack";
    case SwimMessage::Type::NACK:
        return "nack";
    }
    return "unknown";
}

} // namespace

TypeId
SwimHeader::GetTypeId()
{
    static TypeId tid = TypeId("ns3::SwimHeader")
                            .SetParent<Header>()
                            .SetGroupName("NeuralConsensus")
                            .AddConstructor<SwimHeader>();
    return tid;
}

SwimHeader::SwimHeader(SwimMessage message)
    : MessageHeader(std::move(message))
{
}

std::string
SwimHeader::Encode(const SwimMessage& message)
{
    NS_ABORT_MSG_IF(message.statements.size() > MAX_STATEMENTS,
                    "a SWIM message has room for " << MAX_STATEMENTS << " statements, not "
                                                   << message.statements.size());
    std::string out;
    codec::WriteNumber<uint8_t>(out, MAGIC);
    codec::WriteNumber<uint8_t>(out, VERSION);
    codec::WriteNumber(out, static_cast<uint8_t>(message.type));
    codec::WriteNumber(out, static_cast<uint8_t>(message.statements.size()));
    codec::WriteNumber<uint32_t>(out, message.sender);
    codec::WriteNumber<uint32_t>(out, message.sequence);
    codec::WriteNumber<uint32_t>(out, message.subject);
    for (const SwimStatement& statement : message.statements)
    {
        codec::WriteNumber(out, static_cast<uint8_t>(statement.status));
        codec::WriteNumber<uint32_t>(out, statement.member);
        codec::WriteNumber<uint32_t>(out, statement.incarnation);
        codec::WriteNumber<uint32_t>(out, statement.from);
    }
    return out;
}

std::size_t
SwimHeader::Decode(std::string_view bytes, SwimMessage& message)
{
    codec::ByteReader in(bytes);
    const uint8_t magic = in.Number<uint8_t>();
    const uint8_t version = in.Number<uint8_t>();
    message.type = static_cast<SwimMessage::Type>(in.Number<uint8_t>());
    const uint8_t count = in.Number<uint8_t>();
    message.sender = in.Number<uint32_t>();
    message.sequence = in.Number<uint32_t>();
    message.subject = in.Number<uint32_t>();
    bool valid = magic == MAGIC && version == VERSION && IsKnown(message.type) &&
                 message.sender != 0 && message.subject != 0;
    for (uint8_t i = 0; i < count && valid && in.Ok(); ++i)
    {
        SwimStatement statement;
        statement.status = static_cast<SwimStatus>(in.Number<uint8_t>());
        statement.member = in.Number<uint32_t>();
        statement.incarnation = in.Number<uint32_t>();
        statement.from = in.Number<uint32_t>();
        valid = IsWellFormed(statement);
        message.statements.push_back(statement);
    }
    return valid && in.Ok() ? in.Position() : 0;
}

void
SwimHeader::Print(std::ostream& os) const
{
    os << NameOf(m_message.type) << " from=" << m_message.sender << " seq=" << m_message.sequence
       << " subject=" << m_message.subject << " statements=" << m_message.statements.size();
}

} // namespace ns3
