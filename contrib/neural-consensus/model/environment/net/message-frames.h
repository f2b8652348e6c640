#ifndef MESSAGE_FRAMES_H
#define MESSAGE_FRAMES_H

#include "ns3/packet.h"
#include "ns3/ptr.h"

#include <cstdint>

namespace ns3
{

/** Bytes of the length that stands before each message of a stream, in network order. */
inline constexpr uint32_t FRAME_LENGTH_SIZE = 4;

/** Puts the length before a message. */
void AddFrameLength(Ptr<Packet> message);

/** Takes messages out of a stream of bytes, however it was cut into segments. */
class FrameReader
{
  public:
    /** @param bytes that arrived next; at least one, and the packet is the reader's from then on */
    void Add(Ptr<Packet> bytes);

    /** @return whether the next message claims more than so many bytes. */
    bool IsLongerThan(uint32_t limit) const;

    /** @return the next message, null if it is not yet complete */
    Ptr<Packet> Next();

  private:
    Ptr<Packet> m_bytes; //!< null where there are none
};

} // namespace ns3

#endif /* MESSAGE_FRAMES_H */
