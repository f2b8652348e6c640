// SPDX-License-Identifier: MIT
// Paths between running servers that were silent together. The gaps say which paths belong to a
// cut, and a report on one of them makes it an incident.

#include "cluster-view.h"

#include <algorithm>
#include <list>

namespace ns3::neural
{

namespace
{

using Gaps = std::map<Path, TimeSet>;

struct SilentPaths
{
    std::set<Path> paths;
    TimeSpan certain;  //!< in which nothing else explains their silence
    TimeSpan possible; //!< in which they were silent
};

/** @return the parts of a gap in which both ends ran, and which are not explained otherwise */
TimeSet
UnexplainedParts(const ClusterView& view, Path path, TimeSpan gap, const TimeSet& explained = {})
{
    const ClusterView::Server& from = view.Servers().at(path.from);
    const ClusterView::Server& to = view.Servers().at(path.to);
    TimeSet rest = TimeSet(gap).Without(explained);
    const auto running = rest.Without(from.absent).Without(to.absent).Length();
    if (running == gap.Length())
    {
        return rest;
    }
    // Any silence outlasts its cause a little, and longer if a server has to start first.
    const auto shortest = running < rest.Length()
                              ? view.SettlingTime() + view.Contacts().RoundTrip(path)
                              : view.SettlingTime() / 2;
    return running < shortest ? TimeSet()
                              : rest.Without(from.away).Without(to.away).Lasting(shortest);
}

/**
 * Two cut-off servers share a link, whose gap has the times of neither. So they are found first.
 * @param own the gaps of all paths from and to one server
 * @return when it has lost all of several running peers
 */
std::vector<SilentPaths>
FindIsolations(const ClusterView& view, const Gaps& own)
{
    std::vector<TimeSet> gaps;
    for (const auto& [path, times] : own)
    {
        gaps.push_back(times);
    }
    std::vector<SilentPaths> isolations;
    const TimeSet allSilent = CommonTimes(gaps).Lasting(view.SettlingTime());
    for (const TimeSpan span : allSilent.Spans())
    {
        std::set<Path> paths;
        TimeSet certain;
        bool beginsWithCut = false; // and not with the crash of the last peer
        for (const auto& [path, times] : own)
        {
            if (const TimeSet parts = UnexplainedParts(view, path, span); !parts.IsEmpty())
            {
                paths.insert(path);
                certain.Add(parts);
                beginsWithCut = beginsWithCut || times.Overlapping(span).Hull().start >
                                                     span.start - view.SettlingTime();
            }
        }
        if (beginsWithCut && LinksOf(paths).size() > 1)
        {
            isolations.push_back({paths, certain.Hull(), span});
        }
    }
    return isolations;
}

/** @return whether both may have begun and ended together */
bool
AreSimultaneous(const ClusterView& view, const SilentPaths& a, const SilentPaths& b)
{
    const auto margin =
        std::min({view.SettlingTime(), a.possible.Length(), b.possible.Length()}) / 2;
    return a.possible.Widened(margin).Covers(b.certain) &&
           b.possible.Widened(margin).Covers(a.certain);
}

std::vector<SilentPaths>
JoinSimultaneous(const ClusterView& view, std::vector<SilentPaths> cuts)
{
    std::stable_sort(cuts.begin(), cuts.end(), [](const SilentPaths& a, const SilentPaths& b) {
        return a.certain.start < b.certain.start;
    });
    std::vector<SilentPaths> joined;
    std::list<std::size_t> lasting; // places in `joined`
    for (const SilentPaths& next : cuts)
    {
        lasting.remove_if(
            [&](std::size_t i) { return joined[i].possible.end < next.certain.start; });
        const auto same = std::find_if(lasting.begin(), lasting.end(), [&](std::size_t i) {
            return AreSimultaneous(view, joined[i], next);
        });
        if (same == lasting.end())
        {
            lasting.push_back(joined.size());
            joined.push_back(next);
            continue;
        }
        SilentPaths& cut = joined[*same];
        cut.paths.insert(next.paths.begin(), next.paths.end());
        cut.certain.end = std::max(cut.certain.end, next.certain.end);
        cut.possible = {std::max(cut.possible.start, next.possible.start),
                        std::min(cut.possible.end, next.possible.end)};
    }
    return joined;
}

/** @return all cuts, reported or not */
std::vector<SilentPaths>
GroupGaps(const ClusterView& view, const Gaps& gaps)
{
    std::map<uint32_t, Gaps> ofServers;
    for (const auto& [path, times] : gaps)
    {
        ofServers[path.from][path] = ofServers[path.to][path] = times;
    }
    std::vector<SilentPaths> isolations;
    Gaps isolated;
    for (const auto& [server, own] : ofServers)
    {
        for (const SilentPaths& isolation : FindIsolations(view, own))
        {
            isolations.push_back(isolation);
            for (const Path path : isolation.paths)
            {
                isolated[path].Add(isolation.possible);
            }
        }
    }
    std::vector<SilentPaths> others;
    for (const auto& [path, times] : gaps)
    {
        for (const TimeSpan gap : times.Spans())
        {
            if (const TimeSet parts = UnexplainedParts(view, path, gap, isolated[path]);
                !parts.IsEmpty())
            {
                others.push_back({{path}, parts.Hull(), gap});
            }
        }
    }
    std::vector<SilentPaths> cuts = JoinSimultaneous(view, isolations);
    others = JoinSimultaneous(view, others);
    cuts.insert(cuts.end(), others.begin(), others.end());
    return cuts;
}

/** @return the times of a cut at which an end of one of its links reported the other one */
TimeSet
ReportsOfCut(const ClusterView& view, const Gaps& gaps, const SilentPaths& cut)
{
    const TimeSpan overdue = view.OverduePart(cut.certain);
    TimeSet reported;
    for (const Path path : cut.paths)
    {
        const TimeSpan reverse = gaps.at(path.Reversed()).Overlapping(cut.certain).Hull();
        if (cut.possible.Length() < view.SettlingTime() &&
            reverse.Length() > 2 * view.SettlingTime())
        {
            continue; // the reports are about the other direction
        }
        for (const auto [target, observer] : {path, path.Reversed()})
        {
            const TimeSet reports =
                view.Reported(observer, target, ClusterView::MISSING).Overlapping(overdue);
            // Reports of an absent peer say nothing about the path.
            reported.Add(reports.Without(view.Servers().at(target).away)
                             .Lasting(SHORTEST_REPORT)
                             .Within(overdue));
        }
    }
    return reported;
}

} // namespace

std::vector<Incident>
FindCuts(const ClusterView& view, const Gaps& gaps)
{
    std::map<std::set<Path>, std::vector<SilentPaths>> byPaths;
    for (const SilentPaths& cut : GroupGaps(view, gaps))
    {
        byPaths[cut.paths].push_back(cut);
    }
    std::vector<Incident> incidents;
    for (const auto& [paths, cuts] : byPaths)
    {
        TimeSet reported;
        TimeSet silent;
        for (const SilentPaths& cut : cuts)
        {
            if (const TimeSet reports = ReportsOfCut(view, gaps, cut); !reports.IsEmpty())
            {
                reported.Add(reports);
                silent.Add(cut.certain);
            }
        }
        const TimeSet series = silent.Bridged(LONGEST_BREAK);
        for (const TimeSpan whole : series.Spans())
        {
            const TimeSet outages = silent.Within(whole);
            const TimeSpan span{reported.Within(whole).Hull().start, whole.end};
            // A few lost heartbeats are no cut.
            if (outages.Length() >= view.SettlingTime() ||
                outages.Within(span).Length() >= SHORTEST_REPORT)
            {
                incidents.push_back({span, FailureClass::PARTITIONED, 0, paths});
                incidents.back().times = outages.Spans().size();
            }
        }
    }
    return incidents;
}

} // namespace ns3::neural
