// SPDX-License-Identifier: MIT
#include "silent-paths.h"

#include <algorithm>

namespace ns3::neural
{

namespace
{

Nanos
GapStart(const ClusterView& view, Path path)
{
    return std::max(view.GetContacts().Paths().at(path).lastHeard, view.Begin());
}

bool
HasGap(const ClusterView& view, const Contacts::Contact& contact)
{
    return view.Now() - std::max(contact.lastHeard, view.Begin()) >=
           view.GetContacts().ShortestGap();
}

/** @return since when both ends of a silent path have run, unless that is too short to tell */
std::optional<Nanos>
UnexplainedSince(const ClusterView& view, Path path)
{
    const Contacts& contacts = view.GetContacts();
    const Nanos gapStart = GapStart(view, path);
    const Nanos since =
        std::max({gapStart, contacts.BackSince(path.from), contacts.BackSince(path.to)});
    for (const uint32_t end : {path.from, path.to})
    {
        Nanos needed = view.OverdueFrom(since);
        const std::vector<Absence>& absences = contacts.AbsencesOf(end);
        if (!absences.empty() && absences.back().span.end > gapStart)
        {
            // Any silence outlasts its cause a little, and longer if a server has to start first.
            const TimeSpan absence = absences.back().span;
            needed = since + (absence.end > since ? absence.Length() : Nanos{}) +
                     contacts.SettlingTime() +
                     contacts.Paths().at(path).roundTrip.value_or(Nanos{});
        }
        if (view.IsAway(end) || contacts.LastSign(end) < needed)
        {
            return std::nullopt;
        }
    }
    return since;
}

bool
HasRemovedServer(const ClusterView& view, const Cut& cut)
{
    return std::ranges::any_of(cut.paths, [&view](const auto& each) {
        return view.IsRemoved(each.first.from) || view.IsRemoved(each.first.to);
    });
}

/** @return from when all paths of a cut have been silent */
Nanos
SilentSince(const Cut& cut)
{
    Nanos since{};
    for (const auto& [path, gapStart] : cut.paths)
    {
        since = std::max(since, gapStart);
    }
    return since;
}

} // namespace

const std::list<Cut>&
SilentPaths::Step(const ClusterView& view)
{
    m_cuts.remove_if([](const Cut& cut) { return cut.hasEnded; });
    m_unexplained.clear();
    for (const auto& [path, contact] : view.GetContacts().Paths())
    {
        if (const auto since = HasGap(view, contact) ? UnexplainedSince(view, path) : std::nullopt)
        {
            m_unexplained[path] = std::max(*since, m_released[path]);
        }
    }
    for (Cut& cut : m_cuts)
    {
        if (HasRemovedServer(view, cut))
        {
            End(cut);
        }
        else
        {
            FollowHealing(view, cut);
        }
    }
    Gather(view);
    for (auto cut = m_cuts.begin(); cut != m_cuts.end();)
    {
        // The heartbeats of a server are spread over a period, and paths differ in their delay.
        const bool isComplete =
            cut->hasEnded || view.Now() - cut->grewAt >= 2 * view.GetContacts().Period();
        const bool isNewlyComplete = isComplete && !cut->isComplete;
        const bool isolates = !cut->isComplete && !cut->hasEnded && AddIsolations(view, *cut);
        const bool isJoined =
            isNewlyComplete && !cut->hasEnded && JoinsOlderCut(view, *cut, isolates);
        cut->isComplete = cut->isComplete || isComplete;
        cut = isJoined ? m_cuts.erase(cut) : std::next(cut);
    }
    return m_cuts;
}

void
SilentPaths::FollowHealing(const ClusterView& view, Cut& cut)
{
    std::vector<Path> healed;
    TimeSpan healing{view.Now(), {}};
    std::size_t remaining = 0; // that no other cut explains
    cut.isVisible = false;
    for (const auto& [path, gapStart] : cut.paths)
    {
        if (const Contacts::Contact& contact = view.GetContacts().Paths().at(path);
            contact.lastHeard > gapStart)
        {
            healed.push_back(path);
            healing = {std::min(healing.start, contact.lastGapEnd),
                       std::max(healing.end, contact.lastGapEnd)};
        }
        else if (m_unexplained.contains(path))
        {
            cut.isVisible = true;
            remaining += CutsWith(path) == 1 ? 1 : 0;
        }
    }
    const bool wasVisible = cut.span.end >= view.Now() - DIAGNOSIS_STEP;
    if (cut.isVisible || (wasVisible && !healed.empty()))
    {
        cut.span.end = view.Now();
    }
    const Nanos length = healing.start - cut.span.start;
    const Nanos margin = std::min(view.GetContacts().SettlingTime(), length) / 2;
    if (healed.empty() || (remaining > 0 && view.Now() - healing.start <= margin))
    {
        return;
    }
    const Nanos shortestCut = std::min<Nanos>(LONGEST_BREAK, view.GetContacts().SettlingTime());
    if (length < shortestCut && healed.size() <= remaining) // they had only lost a few heartbeats
    {
        for (const Path path : healed)
        {
            cut.paths.erase(path);
        }
        return;
    }
    cut.span.end = std::max(cut.span.start, std::min(cut.span.end, healing.end));
    End(cut);
}

/** The paths that are still silent become a new cut. */
void
SilentPaths::End(Cut& cut)
{
    cut.hasEnded = true;
    for (const auto& [path, gapStart] : cut.paths)
    {
        m_released[path] = cut.span.end;
        if (const auto silent = m_unexplained.find(path); silent != m_unexplained.end())
        {
            silent->second = std::max(silent->second, cut.span.end);
        }
    }
}

/** Gives each silent path without a cut to one that has begun with it, or to a new one. */
void
SilentPaths::Gather(const ClusterView& view)
{
    const Nanos margin = view.GetContacts().SettlingTime() / 2;
    for (const auto& [path, since] : m_unexplained)
    {
        if (CutsWith(path) > 0 || view.IsAbsent(path.from) || view.IsAbsent(path.to))
        {
            continue;
        }
        auto cut = std::ranges::find_if(m_cuts, [&, start = since](const Cut& each) {
            return !each.hasEnded && std::chrono::abs(each.span.start - start) <= margin;
        });
        if (cut == m_cuts.end())
        {
            cut = m_cuts.insert(cut, {{}, {since, view.Now()}});
            cut->number = ++m_count;
        }
        cut->paths[path] = GapStart(view, path);
        cut->grewAt = view.Now();
    }
}

/**
 * A server that has lost its last peers is cut off from all, also from those that it lost before.
 * @return whether the cut leaves a server without any of several running peers
 */
bool
SilentPaths::AddIsolations(const ClusterView& view, Cut& cut) const
{
    std::set<uint32_t> isolated;
    for (const auto& [path, gapStart] : cut.paths)
    {
        if (CutsWith(path) == 1)
        {
            isolated.insert({path.from, path.to});
        }
    }
    for (const auto& [path, contact] : view.GetContacts().Paths())
    {
        if (!HasGap(view, contact))
        {
            isolated.erase(path.from);
            isolated.erase(path.to);
        }
    }
    std::set<Path> paths;
    for (const auto& [path, since] : m_unexplained)
    {
        if (isolated.contains(path.from) || isolated.contains(path.to))
        {
            paths.insert(path);
            cut.paths.try_emplace(path, GapStart(view, path));
        }
    }
    return LinksOf(paths).size() > 1;
}

/**
 * Paths show late if a server was away, or another cut has hidden them. But a server that is cut
 * off from all is a fact of its own, unless the older cut has been just that.
 */
bool
SilentPaths::JoinsOlderCut(const ClusterView& view, const Cut& cut, bool isolates)
{
    const Nanos silentSince = SilentSince(cut) - view.GetContacts().SettlingTime() / 2;
    const auto isShared = [&cut](const auto& path) { return cut.paths.contains(path.first); };
    const auto older = std::find_if(m_cuts.rbegin(), m_cuts.rend(), [&](const Cut& each) {
        return !each.hasEnded && each.number < cut.number && silentSince <= each.span.start &&
               (!isolates || std::ranges::any_of(each.paths, isShared));
    });
    if (older != m_cuts.rend())
    {
        older->paths.insert(cut.paths.begin(), cut.paths.end());
    }
    return older != m_cuts.rend();
}

std::size_t
SilentPaths::CutsWith(Path path) const
{
    return std::ranges::count_if(m_cuts, [path](const Cut& cut) {
        return !cut.hasEnded && cut.paths.contains(path);
    });
}

} // namespace ns3::neural
