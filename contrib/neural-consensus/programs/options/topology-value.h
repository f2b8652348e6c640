// SPDX-License-Identifier: MIT
#ifndef TOPOLOGY_VALUE_H
#define TOPOLOGY_VALUE_H

#include "ns3/consensus-topology.h"

#include <string>
#include <utility>

namespace ns3
{

/** What --topology takes, for help texts. */
inline constexpr const char* TOPOLOGY_HELP =
    "lan, star, mesh, dumbbell, wan, multi-az, internet, starlink, lte, lte-driving, anything, "
    "shifting, leaf-spine, wifi, csma; wan:REGION,... as wan:frankfurt,dublin,virginia; a file "
    "with a network; or radios:FILE, which puts each server behind a radio from a recording of "
    "round trips (doc/reference/topologies.md)";

/**
 * Reads --topology, and the file that it may name, so that errors come before any result.
 * @param text the value
 * @param servers given by the user; 0 for as many as `text` names, or the usual 5
 * @param topology takes the name, the number of servers and the file
 * @throws std::exception in one line that names what is wrong
 */
void ReadTopologyValue(const std::string& text, uint32_t servers, TopologyOptions& topology);

/**
 * @return the two rising shares of a value FROM:TO
 * @throws std::invalid_argument in one line that names the option
 */
std::pair<double, double> ReadStretchShares(const std::string& option, const std::string& text);

/**
 * Reads --stretch, and cuts the topology's trace or recording to it.
 * @throws std::invalid_argument in one line that names what is wrong
 */
void ReadStretchValue(const std::string& text, TopologyOptions& topology);

} // namespace ns3

#endif /* TOPOLOGY_VALUE_H */
