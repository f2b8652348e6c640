// SPDX-License-Identifier: MIT
#include "cluster-view.h"

#include <algorithm>

namespace ns3::neural
{

ClusterView::ClusterView(const Contacts& contacts, const Reports& reports, TimeSpan run)
    : m_contacts(contacts),
      m_reports(reports),
      m_run(run)
{
}

const Contacts&
ClusterView::GetContacts() const
{
    return m_contacts;
}

const Reports&
ClusterView::GetReports() const
{
    return m_reports;
}

Nanos
ClusterView::Begin() const
{
    return m_run.start;
}

Nanos
ClusterView::Now() const
{
    return m_run.end;
}

TimeSpan
ClusterView::SilenceOf(uint32_t server) const
{
    return {std::max(m_contacts.LastSign(server), Begin()), Now()};
}

bool
ClusterView::IsRemoved(uint32_t server) const
{
    return m_contacts.GetRemovals().IsRemoved(server);
}

bool
ClusterView::IsAbsent(uint32_t server) const
{
    return SilenceOf(server).Length() >= m_contacts.ShortestGap() || IsRemoved(server);
}

bool
ClusterView::IsAway(uint32_t server) const
{
    return SilenceOf(server).Length() >= m_contacts.SettlingTime() || IsRemoved(server);
}

Nanos
ClusterView::OverdueFrom(Nanos silentSince) const
{
    return silentSince + 2 * m_contacts.ShortestGap() / 3;
}

Nanos
ClusterView::EndOfAftermath(const Absence& absence) const
{
    const auto [span, end] = absence;
    if (end != Absence::End::RESUMED)
    {
        return span.end;
    }
    const bool isBrief = span.Length() < m_contacts.SettlingTime();
    return span.end + (isBrief ? m_contacts.Period() : LONGEST_BREAK);
}

const DelayLevel&
ClusterView::RoundTripsOn(Path path) const
{
    return m_contacts.Paths().at(path).roundTrips;
}

/** A server that stands still, and then works off its backlog, may look like a slow one. */
bool
ClusterView::IsAboutPause(uint32_t target, FailureCause cause, Nanos since) const
{
    if (cause != FailureCause::NONE && cause != FailureCause::PROCESSOR)
    {
        return false;
    }
    if (IsAway(target))
    {
        return since >= SilenceOf(target).start;
    }
    const std::vector<Absence>& absences = m_contacts.AbsencesOf(target);
    return !absences.empty() && since >= absences.back().span.start &&
           Now() <= EndOfAftermath(absences.back());
}

std::optional<Nanos>
ClusterView::Since(Path path, const Reports::Report& report, Finding finding) const
{
    if (report.finding == NO_FINDING || IsAway(path.to))
    {
        return std::nullopt;
    }
    const Nanos observing = std::max(Begin(), m_contacts.BackSince(path.to));
    const auto [failureClass, cause] = report.finding;
    if (report.finding == MISSING ||
        (failureClass == FailureClass::SLOW && IsAboutPause(path.from, cause, report.since)))
    {
        return finding == MISSING ? std::optional(std::max(report.since, observing)) : std::nullopt;
    }
    if (IsAway(path.from) || finding != report.finding)
    {
        return std::nullopt;
    }
    return std::max({report.since, observing, m_contacts.BackSince(path.from)});
}

std::optional<Slowness>
ClusterView::SlownessOn(Path path) const
{
    const Reports::ByObserver& reports = m_reports.About(path.from);
    const auto own = reports.find(path.to);
    if (own == reports.end() || own->second.finding == MISSING || IsAway(path.to))
    {
        return std::nullopt;
    }
    const auto& [finding, since, slowness] = own->second;
    const bool isOfPause =
        IsAboutPause(path.from, slowness.cause, HasCause(finding.first) ? since : Now());
    return isOfPause ? Slowness() : slowness;
}

std::optional<Nanos>
ClusterView::ReportedSince(Path path, Finding finding) const
{
    const Reports::ByObserver& reports = m_reports.About(path.from);
    const auto own = reports.find(path.to);
    return own == reports.end() ? std::nullopt : Since(path, own->second, finding);
}

std::optional<Nanos>
ClusterView::LastingSince(Path path, Finding finding) const
{
    const std::optional<Nanos> reported = ReportedSince(path, finding);
    if (!reported)
    {
        return std::nullopt;
    }
    // The report of an observer that has just crashed still stands, but does not grow older.
    const Nanos until = IsAbsent(path.to) ? m_contacts.LastSign(path.to) : Now();
    return until - *reported >= LASTING_REPORT ? reported : std::nullopt;
}

std::optional<Nanos>
ClusterView::AgreedSince(uint32_t target, Finding finding) const
{
    std::size_t running = 0;
    std::size_t votes = 0;
    Nanos latest = Now() - DIAGNOSIS_STEP;
    for (const auto& [observer, report] : m_reports.About(target))
    {
        running += IsAway(observer) ? 0 : 1;
        if (const std::optional<Nanos> since = Since({target, observer}, report, finding))
        {
            ++votes;
            latest = std::max(latest, *since);
        }
    }
    const bool isAgreed = votes > 0 && (votes == running || (votes >= 2 && 2 * votes >= running));
    return isAgreed ? std::optional(latest) : std::nullopt;
}

} // namespace ns3::neural
