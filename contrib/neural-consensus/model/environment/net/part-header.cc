// SPDX-License-Identifier: MIT
#include "part-header.h"

#include "model/codec/format.h"

#include <array>
#include <ostream>

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(PartHeader);

namespace
{

constexpr uint32_t REQUEST_SIZE = 16;

} // namespace

TypeId
PartHeader::GetTypeId()
{
    static TypeId tid = TypeId("ns3::PartHeader")
                            .SetParent<Header>()
                            .SetGroupName("NeuralConsensus")
                            .AddConstructor<PartHeader>();
    return tid;
}

std::optional<PartHeader>
PartHeader::Remove(Packet& packet)
{
    std::array<uint8_t, PART_SIZE> start{};
    packet.CopyData(start.data(), start.size());
    const uint8_t count = start[2];
    const bool isRequest = count == 0 && packet.GetSize() == REQUEST_SIZE;
    const bool isPart =
        count >= 2 && count <= MOST_PARTS && start.back() < count && packet.GetSize() > PART_SIZE;
    if (start[0] != MAGIC || start[1] != VERSION || !(isRequest || isPart))
    {
        return std::nullopt;
    }
    PartHeader header;
    packet.RemoveHeader(header);
    return header;
}

TypeId
PartHeader::GetInstanceTypeId() const
{
    return GetTypeId();
}

uint32_t
PartHeader::GetSerializedSize() const
{
    return count == 0 ? REQUEST_SIZE : PART_SIZE;
}

void
PartHeader::Serialize(Buffer::Iterator start) const
{
    for (const uint8_t byte : {MAGIC, VERSION, count, attempt})
    {
        start.WriteU8(byte);
    }
    start.WriteHtonU32(message);
    count == 0 ? start.WriteHtonU64(missing) : start.WriteU8(index);
}

uint32_t
PartHeader::Deserialize(Buffer::Iterator start)
{
    start.Next(2);
    count = start.ReadU8();
    attempt = start.ReadU8();
    message = start.ReadNtohU32();
    missing = count == 0 ? start.ReadNtohU64() : 0;
    index = count == 0 ? 0 : start.ReadU8();
    return GetSerializedSize();
}

void
PartHeader::Print(std::ostream& os) const
{
    os << (count == 0 ? Format("missing={:#x}", missing) : Format("part={}/{}", index + 1, count))
       << Format(" message={} attempt={}", message, attempt);
}

} // namespace ns3
