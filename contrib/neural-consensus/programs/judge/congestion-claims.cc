// SPDX-License-Identifier: MIT
#include "congestion-claims.h"

#include "incident-claims.h"

#include <algorithm>

namespace ns3::judge
{

namespace
{

/** A place that an incident calls slow. */
struct SlowPlace
{
    Path ends; //!< the server twice, unless it is a link
    TimeSet times;
};

/** @return when two links of a server were slow, or the only one that it has */
TimeSet
WhenTwoLinksWereSlow(uint32_t server, TimeSpan span, const ClusterTruth& truth)
{
    std::vector<TimeSet> slow;
    for (uint32_t peer = 1; peer <= truth.Servers(); ++peer)
    {
        if (peer != server && !truth.WhenStopped({peer, peer}, span).Contains(span.start))
        {
            const auto [low, high] = std::minmax(server, peer);
            slow.push_back(truth.When({Condition::CONGESTED_LINK, low, high})
                               .Overlapping(span.Widened(END_TOLERANCE)));
        }
    }
    return TimesWithVotes(slow, {}, [](std::size_t hit, std::size_t all) {
        return hit >= 2 || hit == all;
    });
}

/** @return none if congestion cannot be what the incident means */
std::vector<SlowPlace>
PlacesOf(const neural::Incident& incident, TimeSpan span, const ClusterTruth& truth)
{
    using neural::FailureCause;
    const auto near = [&](Condition place) {
        return truth.When(place).Overlapping(span.Widened(END_TOLERANCE));
    };
    const uint32_t server = incident.server;
    if (incident.detail == neural::Incident::Detail::VOTES_MISSING)
    {
        return {{{server, server}, near({Condition::QUEUED_MESSAGES, server})}};
    }
    if (incident.failureClass != neural::FailureClass::SLOW ||
        incident.detail != neural::Incident::Detail::NONE)
    {
        return {};
    }
    if (incident.cause == FailureCause::PROCESSOR)
    {
        return {{{server, server}, near({Condition::CONGESTED_PROCESSOR, server})}};
    }
    if (incident.cause == FailureCause::DISK)
    {
        return {{{server, server}, near({Condition::CONGESTED_DISK, server})}};
    }
    if (incident.cause == FailureCause::LINK && server != 0)
    {
        const bool isOwn = IncidentClaims(incident, truth).WrongWords().empty();
        return {{{server, server}, isOwn ? WhenTwoLinksWereSlow(server, span, truth) : TimeSet()}};
    }
    std::vector<SlowPlace> places;
    for (const auto& [low, high] : LinksOf(incident.paths))
    {
        places.push_back({{low, high}, near({Condition::CONGESTED_LINK, low, high})});
    }
    return places;
}

} // namespace

bool
IsExplainedByCongestion(const neural::Incident& spell, const ClusterTruth& truth)
{
    const TimeSpan span{spell.span.start, spell.span.end + Nanos(1)};
    const auto wasSlow = [&](const SlowPlace& place) {
        return place.times.Widened(EXPLAINS_WITHIN, EXPLAINS_WITHIN).Contains(span.start) &&
               TimeSet(span)
                   .Without(place.times.Widened(EXPLAINS_WITHIN, END_TOLERANCE))
                   .Without(truth.WhenStopped(place.ends, span).Widened(REPORT_LAG, REPORT_LAG))
                   .IsEmpty();
    };
    const std::vector<SlowPlace> places = PlacesOf(spell, span, truth);
    return !places.empty() && std::ranges::all_of(places, wasSlow);
}

} // namespace ns3::judge
