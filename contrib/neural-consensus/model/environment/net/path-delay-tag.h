#ifndef PATH_DELAY_TAG_H
#define PATH_DELAY_TAG_H

#include "ns3/nstime.h"
#include "ns3/tag.h"

namespace ns3
{

/**
 * On a packet that has met the delay of its path before it reaches the device of its sender. None
 * means no delay.
 */
class PathDelayTag : public Tag
{
  public:
    /** @return the TypeId */
    static TypeId GetTypeId();

    /** @param delay that the packet has met */
    explicit PathDelayTag(Time delay = Time(0));

    /** @return the delay that the packet has met. */
    Time GetDelay() const;

    TypeId GetInstanceTypeId() const override;
    uint32_t GetSerializedSize() const override;
    void Serialize(TagBuffer buffer) const override;
    void Deserialize(TagBuffer buffer) override;
    void Print(std::ostream& os) const override;

  private:
    Time m_delay;
};

} // namespace ns3

#endif /* PATH_DELAY_TAG_H */
