// SPDX-License-Identifier: MIT
#ifndef BLOCK_ACK_LIMIT_H
#define BLOCK_ACK_LIMIT_H

#include "ns3/net-device.h"

#include <memory>

namespace ns3
{

/**
 * Keeps a Wi-Fi radio that is down from blocking its neighbours.
 *
 * From 802.11n on, ns-3 repeats an unanswered BlockAckRequest, ahead of all other frames, for as
 * long as any frame waits for that receiver. An access point then serves no other station. Real
 * drivers give up instead. So while the radio is down, a neighbour that has waited for its BlockAck
 * in vain drops the frames that it holds for the radio.
 */
class BlockAckLimit
{
  public:
    /** @param device of any type; only Wi-Fi is concerned */
    explicit BlockAckLimit(Ptr<NetDevice> device);

    /** @param down whether the device's host is silent from now on */
    void SetDown(bool down);

  private:
    void ListenToNeighbours();

    Ptr<NetDevice> m_device;
    std::shared_ptr<bool> m_isDown; //!< shared with the neighbours; null before the first crash
};

} // namespace ns3

#endif /* BLOCK_ACK_LIMIT_H */
