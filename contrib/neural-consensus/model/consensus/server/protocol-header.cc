// SPDX-License-Identifier: MIT
#include "protocol-header.h"

#include "model/codec/bytes.h"

#include <utility>

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(ProtocolHeader);

TypeId
ProtocolHeader::GetTypeId()
{
    static TypeId tid = TypeId("ns3::ProtocolHeader")
                            .SetParent<Header>()
                            .SetGroupName("NeuralConsensus")
                            .AddConstructor<ProtocolHeader>();
    return tid;
}

ProtocolHeader::ProtocolHeader(std::string message)
    : MessageHeader(std::move(message))
{
}

std::string
ProtocolHeader::Encode(const std::string& message)
{
    std::string out{MAGIC, VERSION};
    codec::WriteText(out, message);
    return out;
}

std::size_t
ProtocolHeader::Decode(std::string_view bytes, std::string& message)
{
    codec::ByteReader in(bytes);
    const bool isMessage = in.Number<uint8_t>() == MAGIC && in.Number<uint8_t>() == VERSION;
    message = in.Text();
    return isMessage && in.Ok() ? in.Position() : 0;
}

void
ProtocolHeader::Print(std::ostream& os) const
{
    os << "message of " << m_message.size() << " bytes";
}

} // namespace ns3
