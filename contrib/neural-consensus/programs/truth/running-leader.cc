// SPDX-License-Identifier: MIT
#include "running-leader.h"

#include <algorithm>
#include <iterator>
#include <set>

namespace ns3::faults
{

namespace
{

bool
Runs(const FaultHistory& history, Nanos t, uint32_t server)
{
    return !history.DownAt(t, server) && !history.IsPaused(t, server);
}

const Membership&
MembershipAt(Nanos t, const std::vector<Membership>& memberships)
{
    static const Membership nobody;
    const auto later =
        std::ranges::partition_point(memberships, [t](const auto& each) { return each.from <= t; });
    return later == memberships.begin() ? nobody : *std::prev(later);
}

/** @param writes says of a server whether its disk works */
template <typename Writes>
bool
HasQuorum(const FaultHistory& history,
          Nanos t,
          uint32_t leader,
          const Membership& membership,
          const Writes& writes)
{
    const std::vector<uint32_t>& voters = membership.voters;
    const std::size_t quorum = membership.quorum > 0 ? membership.quorum : voters.size() / 2 + 1;
    const auto votes = std::ranges::count_if(voters, [&](uint32_t voter) {
        return writes(voter) &&
               (voter == leader || (Runs(history, t, voter) && !history.IsCut(t, leader, voter) &&
                                    !history.IsCut(t, voter, leader)));
    });
    return voters.empty() || static_cast<std::size_t>(votes) >= quorum;
}

} // namespace

bool
CanLead(const FaultHistory& history,
        Nanos t,
        uint32_t server,
        const std::vector<Membership>& memberships)
{
    return Runs(history, t, server) &&
           HasQuorum(history, t, server, MembershipAt(t, memberships), [](uint32_t) {
               return true;
           });
}

std::vector<Span>
TimesLed(const FaultHistory& history,
         const std::vector<Leadership>& leaderships,
         const std::vector<Membership>& memberships,
         Nanos begin,
         Nanos end,
         const StalledDisks& disks)
{
    // Nothing changes between two of these moments.
    std::set<Nanos> moments{begin, end};
    const auto addEnds = [&moments](const auto& spans) {
        for (const auto& each : spans)
        {
            moments.insert(each.span.start);
            moments.insert(each.span.end.value_or(each.span.start));
        }
    };
    addEnds(leaderships);
    addEnds(history.Log().downs);
    addEnds(history.Log().pauses);
    addEnds(history.Log().cuts);
    addEnds(disks.spans);
    for (const Membership& membership : memberships)
    {
        moments.insert(membership.from);
    }
    const SpanIndex<Leadership> leaders(leaderships);
    const SpanIndex<PauseSpan> stalls(disks.spans);
    std::vector<Span> led;
    for (auto at = moments.find(begin); *at < end; ++at)
    {
        const Nanos t = *at;
        const auto writes = [&](uint32_t server) {
            return !stalls.Any(t, [server](const PauseSpan& each) { return each.node == server; });
        };
        const bool isLed = leaders.Any(t, [&](const Leadership& each) {
            return Runs(history, t, each.server) && (!disks.holdLeader || writes(each.server)) &&
                   HasQuorum(history, t, each.server, MembershipAt(t, memberships), writes);
        });
        if (isLed)
        {
            led.push_back({t, *std::next(at)});
        }
    }
    return led;
}

} // namespace ns3::faults
