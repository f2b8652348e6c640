// SPDX-License-Identifier: MIT
#include "bottlenecks.h"

#include <algorithm>

namespace ns3::neural
{

namespace
{

/** Round trips through one queue rise alike: by no more than this factor apart. */
constexpr int ALIKE_WITHIN = 3;

/**
 * Follows the links whose round trips have risen like those of a first one.
 * @return for each server that they reach, whether it is on the side of the first one's receiver
 */
std::map<uint32_t, bool>
SidesAround(const ClusterView& view, Path first)
{
    const Nanos excess = view.RoundTripsOn(first).Excess();
    std::map<uint32_t, bool> sides{{first.from, false}};
    for (std::vector<uint32_t> next{first.from}; !next.empty();)
    {
        const uint32_t server = next.back();
        next.pop_back();
        for (const uint32_t peer : view.GetContacts().PeersOf(server))
        {
            if (!view.IsAway(peer) &&
                ALIKE_WITHIN * view.RoundTripsOn({server, peer}).Excess() >= excess &&
                sides.emplace(peer, !sides.at(server)).second)
            {
                next.push_back(peer);
            }
        }
    }
    return sides;
}

/** @return the paths between the sides; none unless exactly these are slow, and both are groups */
std::set<Path>
PathsBetween(const ClusterView& view, const std::map<uint32_t, bool>& sides, Nanos excess)
{
    const auto far = static_cast<std::size_t>(
        std::ranges::count_if(sides, [](const auto& side) { return side.second; }));
    if (far < 2 || sides.size() - far < 2)
    {
        return {};
    }
    std::set<Path> between;
    for (const auto& [path, contact] : view.GetContacts().Paths())
    {
        if (!sides.contains(path.from) || !sides.contains(path.to))
        {
            continue;
        }
        const bool crosses = sides.at(path.from) != sides.at(path.to);
        if (crosses != (ALIKE_WITHIN * contact.roundTrips.Excess() >= excess))
        {
            return {};
        }
        if (crosses)
        {
            between.insert(path);
        }
    }
    return between;
}

} // namespace

std::set<Path>
BottleneckAround(const ClusterView& view, Path slow)
{
    return PathsBetween(view, SidesAround(view, slow), view.RoundTripsOn(slow).Excess());
}

} // namespace ns3::neural
