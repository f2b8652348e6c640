// SPDX-License-Identifier: MIT
#ifndef RANDOM_NETWORK_H
#define RANDOM_NETWORK_H

#include "observed.h"

#include <cstdint>

namespace ns3::forecast
{

/**
 * Makes up a network, to learn from many kinds. It has a random few of these troubles, each with
 * random parameters: queues, jitter, single losses and bursts of them, handovers, stalls of paths
 * and of hosts that hold packets back or lose them (with a heavy tail or without, with a warning or
 * without), spells of bad reception, pauses at fixed times, and routes that change.
 *
 * There is no simulated packet in it, so an hour takes a hundredth of a second.
 *
 * @param seed the same one makes the same network
 * @param hours of heartbeats from all peers together, were they sent each 100 ms
 * @return what an observer got from one to six peers
 */
Observed MakeRandomNetwork(uint64_t seed, double hours);

/**
 * Makes up a cluster whose hosts stall (stalls::MakeRandomLife()), mostly on a calm network. In
 * half of the clusters, heartbeats tell the heap. The parameters are as for MakeRandomNetwork().
 */
Observed MakeRandomHosts(uint64_t seed, double hours);

/**
 * As MakeRandomNetwork(), for the first minutes of an observer. These tell little about rare
 * outages, so here outages go with jitter, which shows at once.
 * @param seed of all its random numbers
 * @param periods for which each peer is heard
 */
Observed MakeYoungNetwork(uint64_t seed, int periods);

} // namespace ns3::forecast

#endif /* RANDOM_NETWORK_H */
