#include "raft-client-header.h"

#include "model/codec/bytes.h"

#include <utility>

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(RaftRequestHeader);
NS_OBJECT_ENSURE_REGISTERED(RaftReplyHeader);

TypeId
RaftRequestHeader::GetTypeId()
{
    static TypeId tid = TypeId("ns3::RaftRequestHeader")
                            .SetParent<Header>()
                            .SetGroupName("NeuralConsensus")
                            .AddConstructor<RaftRequestHeader>();
    return tid;
}

RaftRequestHeader::RaftRequestHeader(std::string command)
    : MessageHeader(std::move(command))
{
}

std::string
RaftRequestHeader::Encode(const std::string& command)
{
    std::string out{MAGIC, VERSION};
    codec::WriteText(out, command);
    return out;
}

std::size_t
RaftRequestHeader::Decode(std::string_view bytes, std::string& command)
{
    codec::ByteReader in(bytes);
    const bool isRequest = in.Number<uint8_t>() == MAGIC && in.Number<uint8_t>() == VERSION;
    command = in.Text();
    return isRequest && in.Ok() ? in.Position() : 0;
}

void
RaftRequestHeader::Print(std::ostream& os) const
{
    os << "request of " << m_message.size() << " bytes";
}

RaftClientReply
RaftClientReply::Of(uint64_t request, store::CommandResult result)
{
    RaftClientReply reply;
    reply.request = request;
    if (result.status == store::CommandResult::Status::EXPIRED ||
        result.status == store::CommandResult::Status::FORGOTTEN)
    {
        reply.status = Status::SESSION_EXPIRED;
    }
    else if (result.op == store::CommandOp::REGISTER)
    {
        codec::WriteNumber(reply.value, result.session);
    }
    else if (result.op == store::CommandOp::GET)
    {
        reply.value = std::move(result.value);
    }
    return reply;
}

TypeId
RaftReplyHeader::GetTypeId()
{
    static TypeId tid = TypeId("ns3::RaftReplyHeader")
                            .SetParent<Header>()
                            .SetGroupName("NeuralConsensus")
                            .AddConstructor<RaftReplyHeader>();
    return tid;
}

RaftReplyHeader::RaftReplyHeader(RaftClientReply reply)
    : MessageHeader(std::move(reply))
{
}

std::string
RaftReplyHeader::Encode(const RaftClientReply& reply)
{
    std::string out{MAGIC, VERSION, static_cast<char>(reply.status)};
    codec::WriteNumber<uint64_t>(out, reply.request);
    codec::WriteNumber<uint32_t>(out, reply.leader);
    codec::WriteText(out, reply.value);
    return out;
}

std::size_t
RaftReplyHeader::Decode(std::string_view bytes, RaftClientReply& reply)
{
    codec::ByteReader in(bytes);
    const bool isReply = in.Number<uint8_t>() == MAGIC && in.Number<uint8_t>() == VERSION;
    const auto status = static_cast<RaftClientReply::Status>(in.Number<uint8_t>());
    if (!isReply || status > RaftClientReply::Status::SESSION_EXPIRED)
    {
        return 0;
    }
    reply.status = status;
    reply.request = in.Number<uint64_t>();
    reply.leader = in.Number<uint32_t>();
    reply.value = in.Text();
    return in.Ok() ? in.Position() : 0;
}

void
RaftReplyHeader::Print(std::ostream& os) const
{
    static const char* const names[] = {"ok", "not leader", "session expired"};
    os << "reply " << m_message.request << " " << names[static_cast<uint8_t>(m_message.status)];
}

} // namespace ns3
