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

bool
ClusterView::HasQuickPath(uint32_t target, Finding finding) const
{
    std::optional<Nanos> leastReported;
    std::optional<Nanos> leastOther;
    for (const uint32_t peer : m_contacts.PeersOf(target))
    {
        const DelayLevel& roundTrips = RoundTripsOn({target, peer});
        const Nanos excess = roundTrips.Excess();
        if (ReportedSince({target, peer}, finding))
        {
            if (!roundTrips.IsRaised()) // the observer may have seen losses
            {
                return false;
            }
            leastReported = std::min(leastReported.value_or(excess), excess);
        }
        else if (!IsAbsent(peer) && !roundTrips.IsRaised())
        {
            leastOther = std::min(leastOther.value_or(excess), excess);
        }
    }
    return leastReported && leastOther && 4 * *leastOther < *leastReported;
}

Finding
ClusterView::FindingOf(Path path, const Reports::Report& report) const
{
    constexpr std::chrono::milliseconds IDLE_WAIT{1};
    if (report.finding != Finding(FailureClass::SLOW, FailureCause::PROCESSOR) ||
        m_contacts.WaitsOf(path.from).Excess() >= IDLE_WAIT ||
        m_reports.TimeLeft(Now(), path.from, FailureCause::PROCESSOR))
    {
        return report.finding;
    }
    const auto isDelayed = [&](uint32_t peer) {
        return RoundTripsOn({path.from, peer}).IsRaised();
    };
    if (isDelayed(path.to))
    {
        return SLOW_BY_LINK;
    }
    // An observer also hears what the others report of the server.
    const std::vector<uint32_t>& peers = m_contacts.PeersOf(path.from);
    return std::any_of(peers.begin(), peers.end(), isDelayed) ? NO_FINDING : report.finding;
}

/** A server that stands still, and then works off its backlog, may look like a slow one. */
bool
ClusterView::IsAboutPause(uint32_t target, const Reports::Report& report) const
{
    const auto [failureClass, cause] = report.finding;
    if (failureClass != FailureClass::SLOW ||
        (cause != FailureCause::NONE && cause != FailureCause::PROCESSOR))
    {
        return false;
    }
    if (IsAway(target))
    {
        return report.since >= SilenceOf(target).start;
    }
    const std::vector<Absence>& absences = m_contacts.AbsencesOf(target);
    return !absences.empty() && report.since >= absences.back().span.start &&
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
    if (report.finding == MISSING || IsAboutPause(path.from, report))
    {
        return finding == MISSING ? std::optional(std::max(report.since, observing)) : std::nullopt;
    }
    const Finding own = FindingOf(path, report);
    const bool isSlow = HasCause(own.first) && finding == Finding(FailureClass::SLOW, own.second);
    if (IsAway(path.from) || (!isSlow && finding != own))
    {
        return std::nullopt;
    }
    return std::max(
        {isSlow ? report.slowSince : report.since, observing, m_contacts.BackSince(path.from)});
}

std::set<Finding>
ClusterView::FindingsAbout(uint32_t target) const
{
    std::set<Finding> findings;
    for (const auto& [observer, report] : m_reports.About(target))
    {
        if (report.finding != NO_FINDING)
        {
            findings.insert(FindingOf({target, observer}, report));
        }
        if (report.finding.first == FailureClass::PRE_FAILURE)
        {
            findings.emplace(FailureClass::SLOW, report.finding.second);
        }
    }
    return findings;
}

std::optional<Nanos>
ClusterView::ReportedSince(Path path, Finding finding) const
{
    const Reports::ByObserver& reports = m_reports.About(path.from);
    const auto own = reports.find(path.to);
    return own == reports.end() ? std::nullopt : Since(path, own->second, finding);
}

std::optional<Nanos>
ClusterView::LastingSince(Path path, Finding finding, Nanos notBefore) const
{
    const std::optional<Nanos> reported = ReportedSince(path, finding);
    if (!reported)
    {
        return std::nullopt;
    }
    // The report of an observer that has just crashed still stands, but does not grow older.
    const Nanos until = IsAbsent(path.to) ? m_contacts.LastSign(path.to) : Now();
    const Nanos since = std::max(*reported, notBefore);
    return until - since >= LASTING_REPORT ? std::optional(since) : std::nullopt;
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

bool
ClusterView::IsUndisputed(uint32_t target) const
{
    const Reports::ByObserver& reports = m_reports.About(target);
    return std::all_of(reports.begin(), reports.end(), [this](const auto& each) {
        return each.second.finding != NO_FINDING || IsAway(each.first);
    });
}

} // namespace ns3::neural
