// SPDX-License-Identifier: MIT
#include "shared-paths.h"

#include "incident-claims.h"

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

/** @return when faults of the server itself excuse an incident with this cause */
TimeSet
WhenItselfSlow(uint32_t server,
               neural::FailureCause cause,
               TimeSpan span,
               const ClusterTruth& truth)
{
    TimeSet own;
    for (const TrueFact* fact : truth.FactsIn(span.Widened(END_TOLERANCE)))
    {
        const neural::Incident& fault = fact->incident;
        if (fault.server == server && neural::HasCause(fault.failureClass) &&
            (cause == fault.cause || cause == neural::FailureCause::NONE))
        {
            own.Add(fault.span);
        }
    }
    return own.Widened(EXPLAINS_WITHIN, END_TOLERANCE);
}

} // namespace

uint32_t
NeighbourWithSameSlowPaths(uint32_t server,
                           neural::FailureCause cause,
                           TimeSpan span,
                           const ClusterTruth& truth)
{
    const TimeSet own = WhenItselfSlow(server, cause, span, truth);
    std::map<uint32_t, TimeSet> slow; // by peer
    Nanos all{};
    Nanos longest{};
    for (uint32_t peer = 1; peer <= truth.Servers(); ++peer)
    {
        if (truth.IsWatched({server, peer}) || truth.IsWatched({peer, server}))
        {
            slow[peer] = WhenLinkWasSlow(server, peer, span, truth).Without(own);
            all += slow[peer].Length();
            longest = std::max(longest, slow[peer].Length());
        }
    }
    if (2 * all < 3 * longest) // a single slow path may be the peer's own
    {
        return 0;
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
