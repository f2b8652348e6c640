// SPDX-License-Identifier: MIT
#include "congestion-claims.h"

#include "incident-claims.h"

#include <algorithm>

namespace ns3::judge
{

namespace
{

/** @return the places that the incident calls slow; none if congestion cannot be what it means */
std::vector<Condition>
CongestionMeantBy(const neural::Incident& incident, const ClusterTruth& truth)
{
    using neural::FailureCause;
    if (incident.failureClass != neural::FailureClass::SLOW ||
        incident.detail != neural::Incident::Detail::NONE)
    {
        return {};
    }
    const uint32_t server = incident.server;
    if (incident.cause == FailureCause::PROCESSOR)
    {
        return {{Condition::CONGESTED_PROCESSOR, server}};
    }
    std::vector<Condition> places;
    for (const auto& [low, high] : LinksOf(incident.paths))
    {
        places.push_back({Condition::CONGESTED_LINK, low, high});
    }
    for (uint32_t peer = 1; incident.cause == FailureCause::LINK && peer <= truth.Servers(); ++peer)
    {
        if (peer == server ||
            truth.WhenStopped({peer, peer}, incident.span).Contains(incident.span.start))
        {
            continue;
        }
        // A link without heartbeats may carry no packet, so the queue has to be the server's own.
        const bool isWatched = truth.IsWatched({server, peer}) || truth.IsWatched({peer, server});
        places.push_back(isWatched ? Condition{Condition::CONGESTED_LINK,
                                               std::min(server, peer),
                                               std::max(server, peer)}
                                   : Condition{Condition::CONGESTED_LINK, server});
    }
    return places;
}

} // namespace

bool
IsExplainedByCongestion(const neural::Incident& spell, const ClusterTruth& truth)
{
    const TimeSpan span{spell.span.start, spell.span.end + Nanos(1)};
    const auto wasCongested = [&](Condition place) {
        const TimeSet held = truth.When(place).Overlapping(span.Widened(END_TOLERANCE));
        const Path ends{place.server, place.peer};
        return held.Widened(EXPLAINS_WITHIN, EXPLAINS_WITHIN).Contains(span.start) &&
               TimeSet(span)
                   .Without(held.Widened(EXPLAINS_WITHIN, END_TOLERANCE))
                   .Without(truth.WhenStopped(ends, span).Widened(REPORT_LAG, REPORT_LAG))
                   .IsEmpty();
    };
    const std::vector<Condition> places = CongestionMeantBy(spell, truth);
    return !places.empty() && std::all_of(places.begin(), places.end(), wasCongested);
}

} // namespace ns3::judge
