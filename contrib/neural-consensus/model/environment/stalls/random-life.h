// SPDX-License-Identifier: MIT
#ifndef RANDOM_LIFE_H
#define RANDOM_LIFE_H

#include "host-life.h"

#include <cstdint>

namespace ns3::stalls
{

/**
 * Makes up the life of a host. It has some of these causes of pauses, with random parameters:
 *
 * - a garbage collector with a young and an old heap, under a load that wanders and jumps;
 * - freezes at regular times, as for snapshots of a virtual machine;
 * - spells in which a quota throttles it;
 * - rare pauses without any sign.
 *
 * @param kind hosts of the same kind run the same software with the same settings
 * @param seed of what happens to this host
 * @param length of the life
 * @param isMeasured whether a tool reads the heap as it fills; otherwise only a log tells it
 */
HostLife MakeRandomLife(uint64_t kind, uint64_t seed, Nanos length, bool isMeasured);

} // namespace ns3::stalls

#endif /* RANDOM_LIFE_H */
