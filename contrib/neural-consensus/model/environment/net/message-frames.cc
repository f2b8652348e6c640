#include "message-frames.h"

#include "ns3/header.h"

#include <boost/endian/conversion.hpp>
#include <ostream>

namespace ns3
{

namespace
{

/** What stands before each message: its length. */
class RaftFrameHeader : public Header
{
  public:
    static TypeId GetTypeId()
    {
        static TypeId tid = TypeId("ns3::RaftFrameHeader")
                                .SetParent<Header>()
                                .SetGroupName("NeuralConsensus")
                                .AddConstructor<RaftFrameHeader>();
        return tid;
    }

    explicit RaftFrameHeader(uint32_t length = 0)
        : m_length(length)
    {
    }

    TypeId GetInstanceTypeId() const override
    {
        return GetTypeId();
    }

    uint32_t GetSerializedSize() const override
    {
        return FRAME_LENGTH_SIZE;
    }

    void Serialize(Buffer::Iterator at) const override
    {
        at.WriteHtonU32(m_length);
    }

    uint32_t Deserialize(Buffer::Iterator at) override
    {
        m_length = at.ReadNtohU32();
        return FRAME_LENGTH_SIZE;
    }

    void Print(std::ostream& os) const override
    {
        os << "frame of " << m_length << " bytes";
    }

  private:
    uint32_t m_length;
};

uint32_t
PeekLength(Ptr<const Packet> packet)
{
    uint8_t bytes[FRAME_LENGTH_SIZE];
    packet->CopyData(bytes, FRAME_LENGTH_SIZE);
    return boost::endian::load_big_u32(bytes);
}

} // namespace

void
AddFrameLength(Ptr<Packet> message)
{
    message->AddHeader(RaftFrameHeader(message->GetSize()));
}

void
FrameReader::Add(Ptr<Packet> bytes)
{
    if (m_bytes)
    {
        m_bytes->AddAtEnd(bytes);
    }
    else
    {
        m_bytes = bytes;
    }
}

bool
FrameReader::IsLongerThan(uint32_t limit) const
{
    return m_bytes && m_bytes->GetSize() >= FRAME_LENGTH_SIZE && PeekLength(m_bytes) > limit;
}

Ptr<Packet>
FrameReader::Next()
{
    if (!m_bytes || m_bytes->GetSize() < FRAME_LENGTH_SIZE)
    {
        return nullptr;
    }
    const uint32_t size = PeekLength(m_bytes);
    const uint32_t arrived = m_bytes->GetSize() - FRAME_LENGTH_SIZE;
    if (arrived < size)
    {
        return nullptr;
    }
    if (arrived == size)
    {
        // As most segments are: one whole frame, which needs no copy.
        Ptr<Packet> message = m_bytes;
        m_bytes = nullptr;
        message->RemoveAtStart(FRAME_LENGTH_SIZE);
        return message;
    }
    Ptr<Packet> message = m_bytes->CreateFragment(FRAME_LENGTH_SIZE, size);
    m_bytes->RemoveAtStart(FRAME_LENGTH_SIZE + size);
    return message;
}

} // namespace ns3
