// SPDX-License-Identifier: MIT
#ifndef BRIDGED_LINKS_H
#define BRIDGED_LINKS_H

#include "ns3/net-device.h"

#include <vector>

namespace ns3
{

/** @return whether the BridgeNetDevices join two devices, but those that are up now do not */
bool AreSeparated(Ptr<NetDevice> from,
                  Ptr<NetDevice> to,
                  const std::vector<Ptr<NetDevice>>& bridges);

} // namespace ns3

#endif /* BRIDGED_LINKS_H */
