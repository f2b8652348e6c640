// SPDX-License-Identifier: MIT
// Networks as users build them, from ns-3's stock helpers alone.
#ifndef USER_NETWORKS_H
#define USER_NETWORKS_H

#include "ns3/node-container.h"

#include <string>
#include <vector>

namespace nctest
{

/** @return the kinds of networks in which every host reaches every other without a relay host */
const std::vector<std::string>& UserNetworks();

/** @return the kinds in which hosts stand in a line, and reach only their neighbours directly */
const std::vector<std::string>& UserLines();

/**
 * @param kind one of the above, "switch", "ripng", "fixed-rss", "dsr-line", or "adhoc-line", which
 *        has no routing. With "-default", Wi-Fi, OLSR and LTE keep all defaults of ns-3.
 * @param hosts how many
 * @return hosts with IP addresses; radios have a ConstantPositionMobilityModel. The last node of
 *         the simulation is the router, switch, access point or mast, if there is one.
 */
ns3::NodeContainer BuildUserNetwork(const std::string& kind, uint32_t hosts);

/** @return a name that GoogleTest takes */
std::string TestNameOf(std::string kind);

} // namespace nctest

#endif /* USER_NETWORKS_H */
