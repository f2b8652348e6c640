// SPDX-License-Identifier: MIT
#ifndef BOTTLENECK_QUEUE_H
#define BOTTLENECK_QUEUE_H

#include "ns3/net-device-container.h"
#include "ns3/object-factory.h"

namespace ns3
{

/**
 * Gives each device a root queue disc, and shortens the device's own queue to one packet. Packets
 * then wait in the disc, whose trace source SojournTime tells for how long.
 *
 * @param devices point-to-point ones
 * @param factory of a QueueDisc
 * @throws std::invalid_argument if such a disc cannot work there
 */
void InstallQueueDiscs(const NetDeviceContainer& devices, const ObjectFactory& factory);

} // namespace ns3

#endif /* BOTTLENECK_QUEUE_H */
