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

bool
HasMajority(const FaultHistory& history,
            Nanos t,
            uint32_t leader,
            const std::vector<uint32_t>& voters)
{
    const auto votes = std::count_if(voters.begin(), voters.end(), [&](uint32_t voter) {
        return voter == leader || (Runs(history, t, voter) && !history.IsCut(t, leader, voter) &&
                                   !history.IsCut(t, voter, leader));
    });
    return voters.empty() || 2 * static_cast<std::size_t>(votes) > voters.size();
}

} // namespace

Nanos
TimeLed(const FaultHistory& history,
        const std::vector<Leadership>& leaderships,
        const std::vector<Membership>& memberships,
        Nanos begin,
        Nanos end)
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
    std::vector<uint32_t> voters;
    auto change = memberships.begin();
    for (const Membership& membership : memberships)
    {
        moments.insert(membership.from);
    }
    const SpanIndex<Leadership> leaders(leaderships);
    Nanos led{};
    for (auto at = moments.find(begin); *at < end; ++at)
    {
        const Nanos t = *at;
        for (; change != memberships.end() && change->from <= t; ++change)
        {
            voters = change->voters;
        }
        const bool isLed = leaders.Any(t, [&](const Leadership& each) {
            return Runs(history, t, each.server) && HasMajority(history, t, each.server, voters);
        });
        led += isLed ? *std::next(at) - t : Nanos(0);
    }
    return led;
}

} // namespace ns3::faults
