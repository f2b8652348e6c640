// SPDX-License-Identifier: MIT
// Servers that gave no sign of life. How they came back tells a crash from a pause.

#include "cluster-view.h"

#include <algorithm>

namespace ns3::neural
{

namespace
{

using Absence = ContactLog::Absence;

/** @return when no server was left to report another one */
TimeSet
TimesWithAllAbsent(const ClusterView& view, bool countsPauses)
{
    std::vector<TimeSet> downs;
    for (const auto& [id, server] : view.Servers())
    {
        TimeSet& down = downs.emplace_back();
        for (const auto& [span, end] : server.absences)
        {
            if ((countsPauses && span.Length() >= view.SettlingTime()) ||
                end != Absence::End::RESUMED)
            {
                down.Add(view.OverduePart(span));
            }
        }
    }
    // A single server sends no heartbeats.
    return downs.size() > 1 ? CommonTimes(downs).Lasting(SHORTEST_REPORT) : TimeSet();
}

/** @return from when observers missed the server because of this absence, if they did */
std::optional<ClusterView::Nanos>
FirstNotice(const ClusterView& view, const Absence& absence, const TimeSet& missed)
{
    const TimeSet reports = missed.Overlapping(view.OverduePart(view.WithAftermath(absence)));
    const bool isBrief = absence.span.Length() < view.SettlingTime();
    if (reports.IsEmpty() || (isBrief && reports.Hull().start < absence.span.start))
    {
        return std::nullopt;
    }
    return std::max(reports.Hull().start, view.OverduePart(absence.span).start);
}

Incident
OutageOf(uint32_t server, const Absence& absence, ClusterView::Nanos start)
{
    Incident outage{{start, absence.span.end}, FailureClass::CRASHED, server};
    if (absence.end == Absence::End::RESUMED)
    {
        outage.failureClass = FailureClass::SLOW;
        outage.detail = Incident::Detail::PAUSED;
    }
    else if (absence.end == Absence::End::RESTARTED &&
             (absence.span.Length() <= LONGEST_BREAK || start == absence.span.end))
    {
        outage.detail = Incident::Detail::RESTARTED;
    }
    return outage;
}

} // namespace

std::vector<Incident>
FindOutages(const ClusterView& view, const ReportLog& reports)
{
    std::vector<Incident> outages;
    const TimeSet allDown = TimesWithAllAbsent(view, false);
    const TimeSet allAbsent = TimesWithAllAbsent(view, true);
    for (const TimeSpan span : allDown.Spans())
    {
        outages.push_back(
            {span, FailureClass::CRASHED, 0, {}, FailureCause::NONE, Incident::Detail::ALL_DOWN});
    }
    const TimeSet aroundAllDown = allDown.Widened(view.SettlingTime(), view.SettlingTime());
    for (const auto& [id, server] : view.Servers())
    {
        TimeSet missed = view.Agreed(id, ClusterView::MISSING).Lasting(SHORTEST_REPORT);
        missed.Add(allAbsent);
        for (const Absence& absence : server.absences)
        {
            const auto notice = FirstNotice(view, absence, missed);
            const bool isRestart = absence.end == Absence::End::RESTARTED;
            if ((!notice && !isRestart) ||
                aroundAllDown.Overlapping(absence.span).Hull().Covers(absence.span))
            {
                continue;
            }
            const auto suspicion = std::max(reports.FirstSuspicion(id, absence.span),
                                            view.OverduePart(absence.span).start);
            const bool isInTime = notice && *notice < absence.span.end;
            const Incident next = OutageOf(id, absence, isInTime ? *notice : suspicion);
            Incident* last = outages.empty() ? nullptr : &outages.back();
            if (!last || server.reports.empty() || last->server != id ||
                last->failureClass != next.failureClass ||
                absence.span.start > last->span.end + LONGEST_BREAK)
            {
                outages.push_back(next);
                continue;
            }
            last->span.end = next.span.end;
            last->detail = isRestart ? Incident::Detail::RESTARTED : next.detail;
            ++last->times;
        }
    }
    return outages;
}

} // namespace ns3::neural
