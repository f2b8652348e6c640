// SPDX-License-Identifier: MIT
// What only a classifier can tell: slow servers and links, coming crashes, and lies.

#include "cluster-view.h"

#include <algorithm>

namespace ns3::neural
{

namespace
{

/** From this length on, a report needs no second observer, and a new cause is a new incident. */
constexpr std::chrono::seconds LASTING_REPORT{2};
constexpr Finding LIAR{FailureClass::BYZANTINE, FailureCause::NONE};
constexpr Finding SLOW_LINK{FailureClass::SLOW, FailureCause::LINK};
constexpr Finding SLOW_WITHOUT_CAUSE{FailureClass::SLOW, FailureCause::NONE};

/** @return the times with their short breaks closed, but none that consist only of flickers */
TimeSet
SpellsOf(const TimeSet& times)
{
    const TimeSet bridged = times.Bridged(LONGEST_BREAK);
    const TimeSet steady = times.Lasting(SHORTEST_REPORT);
    TimeSet spells;
    for (const TimeSpan span : steady.Spans())
    {
        spells.Add(bridged.Overlapping(span));
    }
    return spells;
}

/** @return the spells of each finding that holds for a whole server */
ReportLog::Findings
SpellsOfServer(const ClusterView& view, uint32_t id)
{
    const TimeSet undisputed = view.Undisputed(id);
    ReportLog::Findings spells;
    for (const auto& [observer, findings] : view.Servers().at(id).reports)
    {
        for (const auto& [finding, times] : findings)
        {
            TimeSet& spell = spells[finding];
            if (finding == LIAR) // which may have a single victim
            {
                spell.Add(times.Lasting(LASTING_REPORT));
            }
            else if (finding !=
                     SLOW_LINK) // all would see a slow host, unless another fault hides it
            {
                spell.Add(CommonTimes({times, undisputed}).Lasting(LASTING_REPORT));
            }
        }
    }
    spells.erase(ClusterView::MISSING);
    for (auto& [finding, times] : spells)
    {
        times.Add(view.Agreed(id, finding));
        times = SpellsOf(times);
    }
    return spells;
}

/** @return whether a brief spell borders on a longer one of the same class */
bool
IsPassingCause(Finding finding, TimeSpan spell, const ReportLog::Findings& all)
{
    const auto isLonger = [&](const auto& other) {
        const TimeSet near = other.second.Overlapping(spell.Widened(LONGEST_BREAK));
        return other.first.first == finding.first &&
               !near.Lasting(spell.Length() + TimeSet::Nanos(1)).IsEmpty();
    };
    return spell.Length() < LASTING_REPORT && std::any_of(all.begin(), all.end(), isLonger);
}

/** @return a spell of slowness up to the warning that takes its place */
TimeSpan
UntilWarning(FailureCause cause, TimeSpan slow, const ReportLog::Findings& all)
{
    const auto warnings = all.find({FailureClass::PRE_FAILURE, cause});
    if (warnings == all.end())
    {
        return slow;
    }
    const TimeSet last = warnings->second.Overlapping({slow.end - LONGEST_BREAK, slow.end});
    return {slow.start, last.IsEmpty() ? slow.end : last.Hull().start};
}

void
AddServerIncidents(uint32_t id, const ReportLog::Findings& spells, std::vector<Incident>& incidents)
{
    for (const auto& [finding, times] : spells)
    {
        const auto [failureClass, cause] = finding;
        for (const TimeSpan spell : times.Spans())
        {
            const TimeSpan span =
                failureClass == FailureClass::SLOW ? UntilWarning(cause, spell, spells) : spell;
            if (span.Length() >= SHORTEST_REPORT && !IsPassingCause(finding, spell, spells))
            {
                incidents.push_back({span, failureClass, id, {}, cause});
            }
        }
    }
}

/** A proof is an incident by itself, and part of any reports of that time. */
void
AddProof(uint32_t liar, TimeSet::Nanos time, std::vector<Incident>& incidents)
{
    auto lie = std::find_if(incidents.begin(), incidents.end(), [&](const Incident& each) {
        return each.server == liar && each.failureClass == FailureClass::BYZANTINE &&
               each.span.Widened(LONGEST_BREAK).Covers({time, time});
    });
    if (lie == incidents.end())
    {
        lie = incidents.insert(lie, {{time, time}, FailureClass::BYZANTINE, liar});
    }
    lie->span = {std::min(lie->span.start, time), std::max(lie->span.end, time)};
    lie->detail = Incident::Detail::PROVEN;
}

/** Where all paths lose heartbeats, one of them always has a run of bad luck. */
TimeSet
LoneReportsOf(const ClusterView& view, Path path)
{
    const TimeSet lasting = view.Reported(path.to, path.from, SLOW_LINK).Lasting(LASTING_REPORT);
    TimeSet credible;
    for (const TimeSpan span : lasting.Spans())
    {
        if (view.Contacts().StandsOutByLoss(path, span.Widened(LASTING_REPORT)))
        {
            credible.Add(span);
        }
    }
    return credible;
}

/** @return when both ends of a link called each other slow, or one blamed the link for long */
TimeSet
SpellsOfLink(const ClusterView& view, Link link, std::map<uint32_t, ReportLog::Findings>& ofServers)
{
    const auto [low, high] = link;
    TimeSet slow;
    for (const Finding& finding : {SLOW_LINK, SLOW_WITHOUT_CAUSE})
    {
        const TimeSet& ofLow = view.Reported(high, low, finding);
        const TimeSet& ofHigh = view.Reported(low, high, finding);
        TimeSet reported = CommonTimes({ofLow, ofHigh});
        if (finding == SLOW_LINK)
        {
            reported.Add(LoneReportsOf(view, {low, high}));
            reported.Add(LoneReportsOf(view, {high, low}));
        }
        // The first observer of a slow server is ahead of the others, and the last one behind.
        const TimeSet own =
            reported.Without(ofServers[low][finding]).Without(ofServers[high][finding]);
        for (const TimeSpan span : own.Spans())
        {
            if (span.Length() >= LASTING_REPORT || span.Covers(reported.Overlapping(span).Hull()))
            {
                slow.Add(span);
            }
        }
    }
    return SpellsOf(slow);
}

} // namespace

std::vector<Incident>
FindReported(const ClusterView& view, const ReportLog& reports)
{
    std::vector<Incident> incidents;
    std::map<uint32_t, ReportLog::Findings> spells;
    std::set<Link> links;
    for (const auto& [id, server] : view.Servers())
    {
        spells[id] = SpellsOfServer(view, id);
        AddServerIncidents(id, spells[id], incidents);
        for (const auto& [observer, findings] : server.reports)
        {
            links.insert(std::minmax(id, observer));
        }
    }
    for (const auto& [liar, time] : reports.Proofs())
    {
        AddProof(liar, time, incidents);
    }
    for (const auto& [low, high] : links)
    {
        const TimeSet slow = SpellsOfLink(view, {low, high}, spells);
        for (const TimeSpan span : slow.Spans())
        {
            incidents.push_back({span, FailureClass::SLOW, 0, {{low, high}, {high, low}}});
        }
    }
    return incidents;
}

} // namespace ns3::neural
