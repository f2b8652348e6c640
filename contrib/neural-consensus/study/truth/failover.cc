// SPDX-License-Identifier: MIT
#include "failover.h"

#include <algorithm>
#include <tuple>

namespace ns3::faults
{

namespace
{

constexpr Nanos INSTANT{1};

/** The end of a tenure. */
struct Change
{
    const Tenure& old;
    const Tenure* next; //!< null where the run ended first
    Nanos elected;      //!< when the next leader was, or the end of the run
    Nanos decided;      //!< when the old one stepped down or the next one began to campaign
};

bool
Concerns(const FaultRecord& fault, uint32_t server)
{
    return fault.node == server ||
           std::any_of(fault.links.begin(), fault.links.end(), [server](const Cut& link) {
               return link.from == server || link.to == server;
           });
}

/** @return when a fault hit a leader: a degradation does with its crash, if it comes to that */
Nanos
HitAt(const FaultHistory& history, const FaultRecord& fault, const Leadership& leadership)
{
    const DownSpan* crash = history.NextCrash(fault.span.start, fault.node);
    const bool isFatal = fault.kind == FaultKind::DEGRADE && crash != nullptr && crash->cause &&
                         crash->span.start == leadership.span.end &&
                         crash->span.start <= fault.span.end.value_or(Nanos::max());
    return isFatal ? crash->span.start : fault.span.start;
}

/** @return the first of the campaigns from a time on */
std::vector<Campaign>::const_iterator
CampaignFrom(const std::vector<Campaign>& campaigns, Nanos time)
{
    return std::partition_point(campaigns.begin(), campaigns.end(), [time](const Campaign& each) {
        return each.start < time;
    });
}

Change
ChangeAfter(const Succession& succession, std::size_t place, Nanos end)
{
    const Tenure& old = succession.tenures[place];
    const Nanos steppedDown = old.leadership.span.end.value_or(end);
    if (place + 1 == succession.tenures.size())
    {
        return {old, nullptr, end, steppedDown};
    }
    const Tenure& next = succession.tenures[place + 1];
    const Nanos elected = next.leadership.span.start;
    Nanos began = elected;
    for (auto at = CampaignFrom(succession.campaigns, old.firstCommit);
         at != succession.campaigns.end() && at->start <= elected;
         ++at)
    {
        began = at->server == next.leadership.server ? at->start : began;
    }
    return {old, &next, elected, std::min(steppedDown, began)};
}

/** @return the place in the log of the fault that caused a change, if one did */
std::optional<std::size_t>
CauseOf(const FaultHistory& history, const Succession& succession, const Change& change)
{
    const Leadership& leadership = change.old.leadership;
    const auto canLead = [&](Nanos t) {
        return CanLead(history, t, leadership.server, succession.memberships);
    };
    if (change.next == nullptr && !leadership.span.end && canLead(change.elected - INSTANT))
    {
        return std::nullopt; // it still leads
    }
    const Nanos latest = std::min(leadership.span.end.value_or(change.elected), change.elected);
    std::optional<std::size_t> cause;
    std::tuple<bool, Nanos, bool> best;
    const std::vector<FaultRecord>& faults = history.Log().faults;
    for (std::size_t place = 0; place < faults.size(); ++place)
    {
        const FaultRecord& fault = faults[place];
        if (fault.span.start > latest || fault.span.end.value_or(Nanos::max()) < change.decided)
        {
            continue;
        }
        const Nanos hit = HitAt(history, fault, leadership);
        const bool disables = canLead(hit - INSTANT) && !canLead(hit);
        const bool concerns = Concerns(fault, leadership.server);
        const std::tuple rank{disables, hit, concerns};
        if (hit >= change.old.firstCommit && (disables || concerns) && (!cause || rank > best))
        {
            cause = place;
            best = rank;
        }
    }
    return cause;
}

} // namespace

std::vector<std::optional<Failover>>
FindFailovers(const FaultHistory& history, const Succession& succession, Nanos end)
{
    std::vector<std::optional<Failover>> failovers(history.Log().faults.size());
    for (std::size_t place = 0; place < succession.tenures.size(); ++place)
    {
        const Change change = ChangeAfter(succession, place, end);
        const std::optional<std::size_t> cause = CauseOf(history, succession, change);
        if (!cause)
        {
            continue;
        }
        const Leadership& old = change.old.leadership;
        const Nanos start = HitAt(history, history.Log().faults[*cause], old);
        // What the old leader does on the far side of a partition brings no new one.
        const auto campaign = std::find_if(
            CampaignFrom(succession.campaigns, start),
            succession.campaigns.end(),
            [&](const Campaign& each) {
                return each.server != old.server ||
                       (change.next != nullptr && change.next->leadership.server == old.server);
            });
        const Nanos detected = campaign == succession.campaigns.end()
                                   ? change.elected
                                   : std::min(campaign->start, change.elected);
        const Nanos done = change.next != nullptr ? change.next->firstCommit : end;
        failovers[*cause] = {start, detected - start, done - detected, change.next != nullptr};
    }
    return failovers;
}

} // namespace ns3::faults
