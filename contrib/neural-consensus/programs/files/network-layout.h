// SPDX-License-Identifier: MIT
#ifndef NETWORK_LAYOUT_H
#define NETWORK_LAYOUT_H

#include "ns3/consensus-topology.h"
#include "ns3/node.h"
#include "ns3/vector.h"

#include <cstddef>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{

/** A drawing of a network. Nodes with a MobilityModel are where it says, and the others are placed.
 */
struct NetworkLayout
{
    struct Symbol
    {
        Ptr<Node> node; //!< null for a bus
        std::string label;
        Vector position;
    };

    std::vector<Symbol> symbols; //!< the hosts in their order, then all other nodes and the buses
    /** Wires, and Wi-Fi stations with their access point; each as two indices of symbols. */
    std::set<std::pair<std::size_t, std::size_t>> links;
    double extent{0}; //!< the longer side of the drawing
};

/** @return the drawing of all nodes of the simulation, as they stand now */
NetworkLayout LayOutNetwork(const ConsensusTopology& topology);

} // namespace ns3

#endif /* NETWORK_LAYOUT_H */
