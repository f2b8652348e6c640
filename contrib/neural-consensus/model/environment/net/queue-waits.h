// SPDX-License-Identifier: MIT
#ifndef QUEUE_WAITS_H
#define QUEUE_WAITS_H

#include "ns3/address.h"
#include "ns3/data-rate.h"
#include "ns3/net-device.h"
#include "ns3/nstime.h"

#include <cstdint>
#include <functional>

namespace ns3
{

/** An IP packet that leaves the queues of a device after a wait, or while its link is loaded. */
struct QueueWait
{
    const NetDevice* device{nullptr};
    Time wait;         //!< in the device's queue disc and its own queue together
    uint32_t bytes{0}; //!< with the IP header
    Address source;
    Address destination;
    uint16_t port{0}; //!< of the receiver; 0 unless the packet shows a UDP header
};

/** @return the rate of a device or of its bus; 0 if it has none, as a radio */
DataRate RateOfDevice(const NetDevice& device);

/**
 * Tells a listener of the packets that wait for a link, on all nodes of the simulation and with
 * both stacks. It sees root queue discs, and the queues of point-to-point, CSMA and simple devices.
 * The queues inside of Wi-Fi and LTE stay hidden. The delay that a NetemQueueDisc adds is no wait.
 * @param shortest only longer waits are told, and all packets of a loaded link (LinkLoad)
 * @param listener is kept by the queues, and may still be called while they are disposed
 */
void WatchQueueWaits(Time shortest, const std::function<void(const QueueWait&)>& listener);

} // namespace ns3

#endif /* QUEUE_WAITS_H */
