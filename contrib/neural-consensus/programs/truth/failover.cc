// SPDX-License-Identifier: MIT
#include "failover.h"

#include <algorithm>
#include <chrono>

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

/** A fault that removed a leader. */
struct Cause
{
    std::size_t place{0}; //!< in the log
    Nanos lost{};         //!< from when the leader counts as lost
};

bool
Concerns(const FaultRecord& fault, uint32_t server)
{
    const auto touches = [server](const Cut& link) {
        return link.from == server || link.to == server;
    };
    return fault.node != 0 ? fault.node == server : std::ranges::any_of(fault.links, touches);
}

bool
HasOtherReason(const Succession& succession, const Change& change)
{
    const auto overlaps = [&change](const Span& span) {
        return span.start <= change.elected && span.end.value_or(Nanos::max()) >= change.decided;
    };
    const auto holdsLeader = [&change](const PauseSpan& stall) {
        return stall.node == change.old.leadership.server && stall.span.Contains(change.decided);
    };
    return std::ranges::any_of(succession.operations, overlaps) ||
           std::ranges::any_of(succession.stalls, holdsLeader);
}

/** @return whether a degradation ended a leadership by its crash, which has a record of its own */
bool
EndsInCrash(const FaultHistory& history, const FaultRecord& fault, const Leadership& leadership)
{
    const DownSpan* crash = history.NextCrash(fault.span.start, fault.node);
    return fault.kind == FaultKind::DEGRADE && crash != nullptr && crash->cause &&
           crash->span.start == leadership.span.end &&
           crash->span.start <= fault.span.end.value_or(Nanos::max());
}

/** @return the first of the campaigns from a time on */
std::vector<Campaign>::const_iterator
CampaignFrom(const std::vector<Campaign>& campaigns, Nanos time)
{
    return std::ranges::partition_point(campaigns,
                                        [time](const Campaign& each) { return each.start < time; });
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

std::optional<Cause>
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
    // Late acknowledgements may let it commit old entries after another one was elected.
    const Nanos lastCommit =
        change.old.lastCommit <= change.elected ? change.old.lastCommit : change.decided;
    std::optional<Cause> disabling;
    std::optional<Cause> weakening; // the one that began nearest to the last commit
    Nanos weakFrom = Nanos::max();
    const std::vector<FaultRecord>& faults = history.Log().faults;
    for (std::size_t place = 0; place < faults.size(); ++place)
    {
        const FaultRecord& fault = faults[place];
        if (fault.span.start > latest || fault.span.end.value_or(Nanos::max()) < change.decided)
        {
            continue;
        }
        const Nanos hit = fault.span.start;
        if (hit < change.old.firstCommit || EndsInCrash(history, fault, leadership))
        {
            continue;
        }
        const bool concerns = Concerns(fault, leadership.server);
        if (canLead(hit - INSTANT) && !canLead(hit))
        {
            if (!disabling || hit > disabling->lost || (hit == disabling->lost && concerns))
            {
                disabling = {place, hit};
            }
        }
        else if (concerns)
        {
            weakFrom = std::min(weakFrom, hit);
            if (!weakening ||
                std::chrono::abs(hit - lastCommit) < std::chrono::abs(weakening->lost - lastCommit))
            {
                weakening = {place, hit};
            }
        }
    }
    if (disabling || !weakening || HasOtherReason(succession, change))
    {
        return disabling;
    }
    return Cause{weakening->place, std::max(weakFrom, lastCommit)};
}

} // namespace

std::vector<std::optional<Failover>>
FindFailovers(const FaultHistory& history, const Succession& succession, Nanos end)
{
    std::vector<std::optional<Failover>> failovers(history.Log().faults.size());
    for (std::size_t place = 0; place < succession.tenures.size(); ++place)
    {
        const Change change = ChangeAfter(succession, place, end);
        const std::optional<Cause> cause = CauseOf(history, succession, change);
        if (!cause)
        {
            continue;
        }
        const Leadership& old = change.old.leadership;
        const Nanos start = cause->lost;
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
        failovers[cause->place] = {place,
                                   start,
                                   detected - start,
                                   done - detected,
                                   change.next != nullptr};
    }
    return failovers;
}

} // namespace ns3::faults
