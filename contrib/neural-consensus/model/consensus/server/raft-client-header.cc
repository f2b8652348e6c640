#include "raft-client-header.h"

#include "model/codec/bytes.h"

#include <utility>

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(ClientRequestHeader);
NS_OBJECT_ENSURE_REGISTERED(ClientReplyHeader);

TypeId
ClientRequestHeader::GetTypeId()
{
    // ASCII traces print this name.
    static TypeId tid = TypeId("ns3::RaftRequestHeader")
                            .SetParent<Header>()
                            .SetGroupName("NeuralConsensus")
                            .AddConstructor<ClientRequestHeader>();
    return tid;
}

ClientRequestHeader::ClientRequestHeader(std::string command)
    : MessageHeader(std::move(command))
{
}

std::string
ClientRequestHeader::Encode(const std::string& command)
{
    std::string out{MAGIC, VERSION};
    codec::WriteText(out, command);
    return out;
}

std::size_t
ClientRequestHeader::Decode(std::string_view bytes, std::string& command)
{
    codec::ByteReader in(bytes);
    const bool isRequest = in.Number<uint8_t>() == MAGIC && in.Number<uint8_t>() == VERSION;
    command = in.Text();
    return isRequest && in.Ok() ? in.Position() : 0;
}

void
ClientRequestHeader::Print(std::ostream& os) const
{
    os << "request of " << m_message.size() << " bytes";
}

ClientReply
ClientReply::Of(uint64_t request, store::CommandResult result)
{
    ClientReply reply;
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
    else if (result.op != store::CommandOp::PUT)
    {
        reply.value = std::move(result.value);
    }
    return reply;
}

TypeId
ClientReplyHeader::GetTypeId()
{
    // ASCII traces print this name.
    static TypeId tid = TypeId("ns3::RaftReplyHeader")
                            .SetParent<Header>()
                            .SetGroupName("NeuralConsensus")
                            .AddConstructor<ClientReplyHeader>();
    return tid;
}

ClientReplyHeader::ClientReplyHeader(ClientReply reply)
    : MessageHeader(std::move(reply))
{
}

std::string
ClientReplyHeader::Encode(const ClientReply& reply)
{
    std::string out{MAGIC, VERSION, static_cast<char>(reply.status)};
    codec::WriteNumber<uint64_t>(out, reply.request);
    codec::WriteNumber<uint32_t>(out, reply.leader);
    codec::WriteText(out, reply.value);
    return out;
}

std::size_t
ClientReplyHeader::Decode(std::string_view bytes, ClientReply& reply)
{
    codec::ByteReader in(bytes);
    const bool isReply = in.Number<uint8_t>() == MAGIC && in.Number<uint8_t>() == VERSION;
    const auto status = static_cast<ClientReply::Status>(in.Number<uint8_t>());
    if (!isReply || status > ClientReply::Status::SESSION_EXPIRED)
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
ClientReplyHeader::Print(std::ostream& os) const
{
    static const char* const names[] = {"ok", "not leader", "session expired"};
    os << "reply " << m_message.request << " " << names[static_cast<uint8_t>(m_message.status)];
}

} // namespace ns3
