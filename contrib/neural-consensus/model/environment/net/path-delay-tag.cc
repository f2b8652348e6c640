#include "path-delay-tag.h"

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(PathDelayTag);

TypeId
PathDelayTag::GetTypeId()
{
    static TypeId tid = TypeId("ns3::PathDelayTag")
                            .SetParent<Tag>()
                            .SetGroupName("NeuralConsensus")
                            .AddConstructor<PathDelayTag>();
    return tid;
}

PathDelayTag::PathDelayTag(Time delay)
    : m_delay(delay)
{
}

Time
PathDelayTag::GetDelay() const
{
    return m_delay;
}

TypeId
PathDelayTag::GetInstanceTypeId() const
{
    return GetTypeId();
}

uint32_t
PathDelayTag::GetSerializedSize() const
{
    return sizeof(uint64_t);
}

void
PathDelayTag::Serialize(TagBuffer buffer) const
{
    buffer.WriteU64(static_cast<uint64_t>(m_delay.GetNanoSeconds()));
}

void
PathDelayTag::Deserialize(TagBuffer buffer)
{
    m_delay = NanoSeconds(buffer.ReadU64());
}

void
PathDelayTag::Print(std::ostream& os) const
{
    os << "path delay " << m_delay.As(Time::MS);
}

} // namespace ns3
