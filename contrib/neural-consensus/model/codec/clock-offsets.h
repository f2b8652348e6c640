// SPDX-License-Identifier: MIT
#ifndef CLOCK_OFFSETS_H
#define CLOCK_OFFSETS_H

#include <chrono>
#include <cstddef>
#include <optional>
#include <vector>

namespace ns3::codec
{

/// 63 years: as far as two clocks may be apart.
constexpr std::chrono::nanoseconds LARGEST_CLOCK_OFFSET = std::chrono::seconds(2000000000);

/** The quickest heartbeat from one host to another. */
struct LeastDelay
{
    std::size_t observer{0};          //!< index of the host that received it
    std::size_t target{0};            //!< index of the host that sent it
    std::chrono::nanoseconds delay{}; //!< arrival by one clock, less sending by the other
    bool isMeasured{false};           //!< whether the file says that one clock took both times
};

/**
 * Estimates how far the clocks of a recording's hosts are apart.
 *
 * The clocks count as one unless a delay is impossible: it is negative, or it exceeds a second on a
 * path that was recorded in one direction only. Otherwise the two directions of a path get the same
 * least delay, as in NTP, and an impossible delay without an opposite direction becomes 0.
 *
 * @param hosts their number
 * @param delays of each pair with an arrival, none beyond LARGEST_CLOCK_OFFSET
 * @return how far each host's clock is ahead of that of the first observer among the hosts that it
 *         is connected with; nothing if that exceeds LARGEST_CLOCK_OFFSET
 */
std::optional<std::vector<std::chrono::nanoseconds>> ClockOffsets(
    std::size_t hosts,
    const std::vector<LeastDelay>& delays);

} // namespace ns3::codec

#endif /* CLOCK_OFFSETS_H */
