// SPDX-License-Identifier: MIT
#ifndef OBSERVED_H
#define OBSERVED_H

#include "model/detector/forecast/periods.h"

#include <cstdint>
#include <optional>
#include <vector>

namespace ns3::forecast
{

/** A heartbeat that arrived. */
struct Heard
{
    uint32_t peer{0}; //!< from 1
    uint64_t sequence{0};
    Nanos sent{};
    Nanos arrived{};
    std::optional<detection::HeapReading> heap;
};

/** The heartbeats that one observer got from healthy peers. */
struct Observed
{
    /** @param more from another peer, in the order of arrival */
    void AddPeer(const std::vector<Heard>& more);

    Nanos period{};
    std::vector<Heard> heartbeats; //!< in the order of arrival
};

/** @return so many seconds */
Nanos ToNanos(double seconds);

/**
 * Makes a network like a recorded one, since recordings are few and short: up to four paths, each a
 * recorded one from a random moment on. Time passes more or less quickly, heartbeats may be sent
 * more rarely, and may have more jitter.
 *
 * @param paths that were recorded, each from one peer; at least one. Those with another period
 *        than the first one that is drawn are stretched to it.
 * @param seed the same one makes the same network
 */
Observed Vary(const std::vector<Observed>& paths, uint64_t seed);

} // namespace ns3::forecast

#endif /* OBSERVED_H */
