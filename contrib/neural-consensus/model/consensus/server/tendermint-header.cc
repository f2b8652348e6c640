// SPDX-License-Identifier: MIT
#include "tendermint-header.h"

#include "model/codec/format.h"

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(TendermintHeader);

namespace
{

std::string
BlockName(tendermint::ValueId value)
{
    return value == tendermint::NIL ? "nil" : Format("{:016x}", value);
}

void
PrintContent(std::ostream& os, const TendermintVotes& votes)
{
    const char* separator = "";
    for (const tendermint::Vote& vote : votes)
    {
        os << separator << (vote.type == tendermint::VoteType::PREVOTE ? "prevote" : "precommit")
           << " validator=" << vote.validator << " height=" << vote.height
           << " round=" << vote.round << " block=" << BlockName(vote.value);
        separator = ", ";
    }
}

void
PrintContent(std::ostream& os, const TendermintPart& part)
{
    if (const auto* proposal = std::get_if<tendermint::Proposal>(&part.purpose))
    {
        os << "proposal proposer=" << proposal->proposer << " height=" << proposal->height
           << " round=" << proposal->round << ' ';
    }
    else if (const auto* commit = std::get_if<tendermint::Commit>(&part.purpose))
    {
        os << "commit height=" << commit->height << " round=" << commit->round
           << " signatures=" << commit->signatures.size() << ' ';
    }
    os << "part=" << part.index << " block=" << BlockName(part.value) << " size=" << part.size;
}

void
PrintContent(std::ostream& os, const TendermintWant& want)
{
    os << "wants what is missing, height=" << want.height;
}

} // namespace

TypeId
TendermintHeader::GetTypeId()
{
    static TypeId tid = TypeId("ns3::TendermintHeader")
                            .SetParent<Header>()
                            .SetGroupName("NeuralConsensus")
                            .AddConstructor<TendermintHeader>();
    return tid;
}

TendermintHeader::TendermintHeader(const TendermintMessage& message)
    : m_bytes(EncodeTendermint(message))
{
}

TypeId
TendermintHeader::GetInstanceTypeId() const
{
    return GetTypeId();
}

uint32_t
TendermintHeader::GetSerializedSize() const
{
    return static_cast<uint32_t>(m_bytes.size());
}

void
TendermintHeader::Serialize(Buffer::Iterator start) const
{
    start.Write(reinterpret_cast<const uint8_t*>(m_bytes.data()), GetSerializedSize());
}

uint32_t
TendermintHeader::Deserialize(Buffer::Iterator start)
{
    return Read(start, start.GetRemainingSize());
}

uint32_t
TendermintHeader::Deserialize(Buffer::Iterator start, Buffer::Iterator end)
{
    return Read(start, end.GetDistanceFrom(start));
}

uint32_t
TendermintHeader::Read(Buffer::Iterator start, uint32_t size)
{
    m_bytes.resize(size);
    start.Read(reinterpret_cast<uint8_t*>(m_bytes.data()), size);
    return size;
}

void
TendermintHeader::Print(std::ostream& os) const
{
    if (const auto message = DecodeTendermint(m_bytes))
    {
        std::visit([&os](const auto& content) { PrintContent(os, content); }, *message);
    }
    else
    {
        os << "malformed";
    }
}

} // namespace ns3
