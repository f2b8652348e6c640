// SPDX-License-Identifier: MIT
#include "fault-costs.h"

#include "programs/judge/time-set.h"

#include <algorithm>
#include <map>

namespace ns3
{

namespace
{

/** Which fault each moment counts for. */
class Claims
{
  public:
    /** Gives a fault the parts of a span that no other one has yet. */
    void Add(std::size_t place, judge::TimeSpan span)
    {
        const judge::TimeSet free = judge::TimeSet(span).Without(m_taken);
        for (const judge::TimeSpan part : free.Spans())
        {
            m_byEnd[part.end] = {part.start, place};
        }
        m_taken.Add(span);
    }

    /** @return the place of the fault that has the longest part of a wait, if any has one */
    std::optional<std::size_t> OwnerOf(judge::TimeSpan wait) const
    {
        std::optional<std::size_t> owner;
        Nanos longest{};
        for (auto at = m_byEnd.upper_bound(wait.start);
             at != m_byEnd.end() && at->second.start < wait.end;
             ++at)
        {
            const Nanos part =
                std::min(at->first, wait.end) - std::max(at->second.start, wait.start);
            if (part > longest)
            {
                longest = part;
                owner = at->second.place;
            }
        }
        return owner;
    }

  private:
    struct Claim
    {
        Nanos start{};
        std::size_t place{0};
    };

    judge::TimeSet m_taken;
    std::map<Nanos, Claim> m_byEnd;
};

void
ForEachWait(const RunSummary& summary, const WaitListener& listener)
{
    MeasureClients(summary.GetRecord(),
                   summary.GetLog(),
                   summary.GetQos().GetSpan(),
                   summary.GetSetting(),
                   listener);
}

/** Clients go on asking the lost leader, so a failover lasts while their late requests overlap. */
Claims
ClaimsOfFailovers(const RunSummary& summary, const ClusterOutages& outages)
{
    constexpr std::chrono::seconds LONGEST_SEARCH{5};
    Claims claims;
    std::map<std::size_t, Nanos, std::greater<>> ends; // by place
    for (std::size_t place = 0; place < outages.failovers.size(); ++place)
    {
        if (const std::optional<faults::Failover>& failover = outages.failovers[place])
        {
            ends[place] = failover->start + failover->Length();
            claims.Add(place, {failover->start, ends[place]});
        }
    }
    judge::TimeSet late;
    ForEachWait(summary, [&late](Nanos call, Nanos waited, bool isLate) {
        if (isLate)
        {
            late.Add({call, call + waited});
        }
    });
    for (const auto& [place, end] : ends)
    {
        const judge::TimeSpan search = late.Overlapping({end - Nanos(1), end}).Hull();
        claims.Add(place, {end, std::clamp(search.end, end, end + LONGEST_SEARCH)});
    }
    return claims;
}

} // namespace

std::vector<FaultCost>
MeasureFaultCosts(const RunSummary& summary, const ClusterOutages* outages)
{
    const std::vector<faults::FaultRecord>& all = summary.GetLog().faults;
    if (all.empty())
    {
        return {};
    }
    const Claims failovers = outages != nullptr ? ClaimsOfFailovers(summary, *outages) : Claims();
    Claims faults;
    for (std::size_t place = all.size(); place-- > 0;)
    {
        faults.Add(place, {all[place].span.start, all[place].span.end.value_or(Nanos::max())});
    }
    std::vector<FaultCost> costs(all.size());
    ForEachWait(summary, [&](Nanos call, Nanos waited, bool isLate) {
        const std::optional<std::size_t> ofFailover = failovers.OwnerOf({call, call + waited});
        if (const auto place = ofFailover ? ofFailover : faults.OwnerOf({call, call + waited}))
        {
            FaultCost& cost = costs[*place];
            ++cost.requests;
            cost.late += isLate ? 1 : 0;
            cost.longestWait = std::max(cost.longestWait, waited);
        }
    });
    return costs;
}

} // namespace ns3
