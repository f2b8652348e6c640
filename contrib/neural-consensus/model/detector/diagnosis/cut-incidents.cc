// SPDX-License-Identifier: MIT
#include "cut-incidents.h"

#include <algorithm>

namespace ns3::neural
{

namespace
{

/** A cut that comes back within this time is one more time of its incident. */
constexpr std::chrono::minutes LONGEST_FLAPPING_BREAK{1};

std::set<Path>
PathsOf(const Cut& cut)
{
    std::set<Path> paths;
    for (const auto& [path, gapStart] : cut.paths)
    {
        paths.insert(paths.end(), path);
    }
    return paths;
}

/** @return since when an end of one of the cut's links has reported the other one */
std::optional<Nanos>
FirstReportOf(const ClusterView& view, const Cut& cut)
{
    const Contacts& contacts = view.GetContacts();
    const Nanos overdue = view.OverdueFrom(cut.span.start);
    Nanos first = cut.span.end;
    for (const auto& [path, gapStart] : cut.paths)
    {
        const Nanos reverseGap = view.Now() - contacts.Paths().at(path.Reversed()).lastHeard;
        const bool isAboutReverse = cut.span.end - gapStart < contacts.SettlingTime() &&
                                    reverseGap > 2 * contacts.SettlingTime();
        // Reports of an absent peer say nothing about the path.
        if (isAboutReverse || view.IsAbsent(path.from) || view.IsAbsent(path.to))
        {
            continue;
        }
        for (const Path each : {path, path.Reversed()})
        {
            const Nanos since = std::max(view.ReportedSince(each, MISSING).value_or(view.Now()),
                                         contacts.BackSince(each.from));
            if (view.Now() - since >= SHORTEST_REPORT)
            {
                first = std::min(first, std::max(since, overdue));
            }
        }
    }
    return first < cut.span.end ? std::optional(first) : std::nullopt;
}

} // namespace

void
CutIncidents::Step(const ClusterView& view, IncidentBook& book)
{
    for (const Cut& cut : m_silentPaths.Step(view))
    {
        if (const auto known = m_outages.find(cut.number); known != m_outages.end())
        {
            known->second.cut = cut;
        }
        else if (cut.isComplete)
        {
            m_outages.emplace(cut.number, Begin(cut));
        }
    }
    const Nanos forgotten = view.Now() - LONGEST_BREAK - 2 * view.GetContacts().SettlingTime();
    for (auto each = m_outages.begin(); each != m_outages.end();)
    {
        Outage& outage = each->second;
        if (!outage.isOver)
        {
            Tell(view, book, outage);
            // The report of a short cut may count only after its end.
            outage.isOver = outage.cut.hasEnded && outage.reportedSince;
            if (outage.isOver && outage.incident.number != 0)
            {
                m_ended[outage.incident.paths] = outage.incident;
            }
        }
        const bool isForgotten = outage.cut.hasEnded && outage.cut.span.end < forgotten;
        each = isForgotten ? m_outages.erase(each) : std::next(each);
    }
}

CutIncidents::Outage
CutIncidents::Begin(const Cut& cut) const
{
    Outage outage{cut, {}, {{}, FailureClass::PARTITIONED, 0, PathsOf(cut)}};
    for (const auto& [number, last] : m_outages)
    {
        if (last.isOver && last.incident.paths == outage.incident.paths &&
            cut.span.start - last.cut.span.end <= LONGEST_BREAK)
        {
            outage.incident = last.incident;
            ++outage.incident.times;
            outage.earlier = last.earlier + last.cut.span.Length();
        }
    }
    return outage;
}

void
CutIncidents::Tell(const ClusterView& view, IncidentBook& book, Outage& outage)
{
    const Cut& cut = outage.cut;
    Incident& incident = outage.incident;
    if (!outage.reportedSince)
    {
        outage.reportedSince = FirstReportOf(view, cut);
        if (!outage.reportedSince)
        {
            return;
        }
        incident.lastStart = *outage.reportedSince;
        incident.span.start = incident.times == 1 ? incident.lastStart : incident.span.start;
    }
    else if (!cut.isVisible && incident.number != 0 && !book.IsOpen(incident))
    {
        return; // it was closed when its servers went away
    }
    incident.paths = PathsOf(cut);
    incident.span.end = cut.span.end;
    // A few lost heartbeats are no cut.
    if (incident.number == 0 && cut.span.end - incident.lastStart < SHORTEST_REPORT &&
        outage.earlier + cut.span.Length() < view.GetContacts().SettlingTime())
    {
        return;
    }
    // Heavy loss has longer gaps, and its own incident tells that. But a cut of a second can make
    // its paths seem slow, too, so only an earlier incident explains that one.
    const bool isBrief = cut.span.Length() < view.GetContacts().SettlingTime();
    const Nanos since = isBrief ? view.Now() : cut.span.start;
    const auto isLossy = [&](Path path) { return book.CallsSlow(path, since); };
    if (!book.IsOpen(incident) && cut.span.Length() < LONGEST_BREAK &&
        std::ranges::all_of(incident.paths, isLossy))
    {
        return;
    }
    ContinueFlapping(outage);
    if (cut.hasEnded || !cut.isVisible)
    {
        book.Close(view.Now(), incident);
    }
    else
    {
        book.Tell(view.Now(), incident);
    }
}

/** Gives a cut that is told for the first time the incident of the last one on its paths. */
void
CutIncidents::ContinueFlapping(Outage& outage)
{
    Incident& incident = outage.incident;
    const auto ended = m_ended.find(incident.paths);
    if (ended == m_ended.end())
    {
        return;
    }
    const Incident& last = ended->second;
    if (incident.number == 0 && outage.cut.span.start - last.span.end <= LONGEST_FLAPPING_BREAK)
    {
        incident.number = last.number;
        incident.span.start = last.span.start;
        incident.times += last.times;
    }
    m_ended.erase(ended);
}

} // namespace ns3::neural
