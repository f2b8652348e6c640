// SPDX-License-Identifier: MIT
#ifndef SHARED_PORTS_H
#define SHARED_PORTS_H

#include "ns3/node.h"

namespace ns3
{

/**
 * Prints a warning for each application that is set to listen on a port of this module. ns-3 lets
 * a socket on one address take the packets of a socket on all addresses.
 */
void WarnOfSharedPorts(const Node& node);

} // namespace ns3

#endif /* SHARED_PORTS_H */
