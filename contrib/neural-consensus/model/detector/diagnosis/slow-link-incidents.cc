// SPDX-License-Identifier: MIT
#include "slow-link-incidents.h"

#include "spell.h"

#include <algorithm>
#include <utility>

namespace ns3::neural
{

namespace
{

/** The view may move such a report to the server's link, but it says nothing of one path. */
bool
BlamesProcessor(const ClusterView& view, Path path)
{
    const Reports::ByObserver& reports = view.GetReports().About(path.from);
    const auto own = reports.find(path.to);
    return own != reports.end() && own->second.finding.second == FailureCause::PROCESSOR;
}

} // namespace

SlowLinkIncidents::SlowLinkIncidents(Link link)
    : m_path{link.first, link.second}
{
}

void
SlowLinkIncidents::Step(const ClusterView& view, IncidentBook& book, Nanos slowEnd)
{
    // The first observer of a slow server is ahead of the others, and the last one behind. So a
    // report is about the link if it has lasted by itself, or has ended without such a server.
    if (const std::optional<Nanos> since = ReportedSince(view))
    {
        m_reported = {m_reported ? m_reported->start : *since, view.Now()};
        const TimeSpan own{std::max(m_reported->start, slowEnd), view.Now()};
        const bool goesOn = book.IsOpen(m_incident) && slowEnd < m_reported->start;
        if (goesOn || own.Length() >= LASTING_REPORT)
        {
            Tell(view, book, own);
        }
    }
    else if (const std::optional<TimeSpan> ended = std::exchange(m_reported, std::nullopt);
             ended && slowEnd < ended->start && ended->Length() >= SHORTEST_REPORT)
    {
        Tell(view, book, *ended);
    }
    if (book.IsOpen(m_incident) && view.Now() - m_incident.span.end > LONGEST_BREAK)
    {
        book.Close(view.Now(), m_incident);
    }
}

std::optional<Nanos>
SlowLinkIncidents::ReportedSince(const ClusterView& view) const
{
    for (const Finding& finding : {SLOW_BY_LINK, SLOW_WITHOUT_CAUSE})
    {
        const std::optional<Nanos> one = view.ReportedSince(m_path, finding);
        const auto other = one ? view.ReportedSince(m_path.Reversed(), finding) : std::nullopt;
        if (one && other && !BlamesProcessor(view, m_path) &&
            !BlamesProcessor(view, m_path.Reversed()))
        {
            return std::max(*one, *other);
        }
    }
    for (const Path path : {m_path, m_path.Reversed()})
    {
        // Where all paths lose heartbeats, one of them always has a run of bad luck.
        const std::optional<Nanos> since = view.LastingSince(path, SLOW_BY_LINK);
        if (since && !BlamesProcessor(view, path) &&
            (m_reported || view.GetContacts().StandsOutByLoss(path, *since - LASTING_REPORT)))
        {
            return since;
        }
    }
    return std::nullopt;
}

void
SlowLinkIncidents::Tell(const ClusterView& view, IncidentBook& book, TimeSpan slow)
{
    if (!book.IsOpen(m_incident))
    {
        const Incident earlier = m_incident;
        if (earlier.number == 0 || slow.start - earlier.span.end > LONGEST_RECOVERY)
        {
            m_incident = {slow, FailureClass::SLOW, 0, {m_path, m_path.Reversed()}};
            TakeNumberOfEarlier(earlier, m_incident);
        }
        m_incident.lastStart = std::max(slow.start, earlier.span.end);
    }
    m_incident.span.end = slow.end;
    book.Tell(view.Now(), m_incident);
}

} // namespace ns3::neural
