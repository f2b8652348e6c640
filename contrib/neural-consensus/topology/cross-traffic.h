// SPDX-License-Identifier: MIT
#ifndef CROSS_TRAFFIC_H
#define CROSS_TRAFFIC_H

#include "consensus-topology-builder.h"

#include "ns3/csma-channel.h"

#include <array>

/**
 * @file
 * Hosts outside of the cluster that load a bottleneck or a bus. Nothing is added unless the options
 * ask for it. These hosts have fixed random streams, so the cluster draws the same losses and
 * delays with and without them.
 */
namespace ns3
{

/** The link between the two routers of a dumbbell. */
struct Bottleneck
{
    /** A router and its interface on the link. */
    struct End
    {
        Ptr<Node> router;
        Ipv4Address address;
        uint32_t interface;
    };

    std::array<End, 2> ends;
    DataRate rate;
    Time delay; //!< one way
};

/** Adds TCP downloads from the first end to the second, and bursts of UDP in both directions. */
void AddCrossTraffic(ConsensusTopologyBuilder& builder, const Bottleneck& bottleneck);

/** Adds two hosts that send each other bursts of UDP. */
void AddCrossTraffic(ConsensusTopologyBuilder& builder, Ptr<CsmaChannel> bus);

} // namespace ns3

#endif /* CROSS_TRAFFIC_H */
