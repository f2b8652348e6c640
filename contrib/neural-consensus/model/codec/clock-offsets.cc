// SPDX-License-Identifier: MIT
#include "clock-offsets.h"

#include "nanoseconds.h"

#include <deque>
#include <map>
#include <utility>

namespace ns3::codec
{

namespace
{

/// No path takes longer at its best. A geostationary satellite adds 0.3 s.
constexpr Nanos LONGEST_LEAST_DELAY = std::chrono::seconds(1);

/** What one path tells of the clock at its other end. */
struct ClockEstimate
{
    std::size_t host;
    Nanos ahead;
    bool isTwoWay;
};

using ClockEstimates = std::vector<std::vector<ClockEstimate>>; // by host

/** @return the estimates, or nothing if all delays are possible on one clock */
std::optional<ClockEstimates>
EstimateClocks(std::size_t hosts, const std::vector<LeastDelay>& delays)
{
    std::map<std::pair<std::size_t, std::size_t>, Nanos> byHosts;
    for (const LeastDelay& each : delays)
    {
        byHosts[{each.observer, each.target}] = each.delay;
    }
    ClockEstimates estimates(hosts);
    bool clocksDiffer = false;
    for (const LeastDelay& each : delays)
    {
        const auto back = byHosts.find({each.target, each.observer});
        const bool isTwoWay = back != byHosts.end();
        const bool isImpossible = each.delay < Nanos(0) || (each.delay > LONGEST_LEAST_DELAY &&
                                                            !isTwoWay && !each.isMeasured);
        const Nanos oneWay = isImpossible ? each.delay : Nanos(0);
        const Nanos ahead = isTwoWay ? (each.delay - back->second) / 2 : oneWay;
        estimates[each.target].push_back({each.observer, ahead, isTwoWay});
        estimates[each.observer].push_back({each.target, -ahead, isTwoWay});
        clocksDiffer = clocksDiffer || isImpossible;
    }
    return clocksDiffer ? std::optional(std::move(estimates)) : std::nullopt;
}

} // namespace

std::optional<std::vector<Nanos>>
ClockOffsets(std::size_t hosts, const std::vector<LeastDelay>& delays)
{
    std::vector<Nanos> offsets(hosts);
    const std::optional<ClockEstimates> estimates = EstimateClocks(hosts, delays);
    if (!estimates)
    {
        return offsets;
    }
    std::vector<bool> isKnown(hosts);
    for (const LeastDelay& root : delays)
    {
        // A search that follows paths with both directions first, as their estimates are better.
        std::deque<std::pair<std::size_t, Nanos>> open{{root.observer, Nanos(0)}};
        while (!open.empty())
        {
            const auto [host, offset] = open.front();
            open.pop_front();
            if (isKnown[host])
            {
                continue;
            }
            if (std::chrono::abs(offset) > LARGEST_CLOCK_OFFSET)
            {
                return std::nullopt;
            }
            isKnown[host] = true;
            offsets[host] = offset;
            for (const ClockEstimate& next : (*estimates)[host])
            {
                open.emplace(next.isTwoWay ? open.begin() : open.end(),
                             next.host,
                             offset + next.ahead);
            }
        }
    }
    return offsets;
}

} // namespace ns3::codec
