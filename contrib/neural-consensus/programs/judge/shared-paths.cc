// SPDX-License-Identifier: MIT
#include "shared-paths.h"

#include <algorithm>

namespace ns3::judge
{

namespace
{

TimeSet
WhenLinkWasSlow(uint32_t a, uint32_t b, TimeSpan span, const ClusterTruth& truth)
{
    TimeSet slow =
        truth.When({Condition::CONGESTED_LINK, std::min(a, b), std::max(a, b)}).Within(span);
    slow.Add(truth.When({Condition::SLOW_PATH, a, b}).Within(span));
    slow.Add(truth.When({Condition::SLOW_PATH, b, a}).Within(span));
    return slow;
}

} // namespace

uint32_t
NeighbourWithSameSlowPaths(uint32_t server, TimeSpan span, const ClusterTruth& truth)
{
    const auto slowsServer = [server](const TrueFact* fact) {
        return fact->incident.server == server && neural::HasCause(fact->incident.failureClass);
    };
    if (std::ranges::any_of(truth.FactsIn(span), slowsServer))
    {
        return 0;
    }
    std::map<uint32_t, TimeSet> slow; // by peer
    Nanos all{};
    Nanos longest{};
    for (uint32_t peer = 1; peer <= truth.Servers(); ++peer)
    {
        if (truth.IsWatched({server, peer}) || truth.IsWatched({peer, server}))
        {
            const Nanos length = (slow[peer] = WhenLinkWasSlow(server, peer, span, truth)).Length();
            all += length;
            longest = std::max(longest, length);
        }
    }
    for (const auto& [neighbour, between] : slow)
    {
        if (2 * between.Length() >= longest)
        {
            continue;
        }
        Nanos shared{};
        for (const auto& [peer, times] : slow)
        {
            if (peer != neighbour && !times.IsEmpty())
            {
                shared +=
                    CommonTimes({times, WhenLinkWasSlow(neighbour, peer, span, truth)}).Length();
            }
        }
        if (2 * shared > all)
        {
            return neighbour;
        }
    }
    return 0;
}

} // namespace ns3::judge
