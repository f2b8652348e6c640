// SPDX-License-Identifier: MIT
#include "cluster-view.h"

#include <algorithm>

namespace ns3::neural
{

ClusterView::ClusterView(const ContactLog& contacts, const ReportLog& reports, TimeSpan run)
    : m_contacts(contacts)
{
    for (uint32_t id = 1; id <= contacts.Servers(); ++id)
    {
        Server& server = m_servers[id];
        server.absences = contacts.AbsencesOf(id, run);
        for (const auto& [span, end] : server.absences)
        {
            server.absent.Add(span);
            if (end != ContactLog::Absence::End::RESUMED || span.Length() >= SettlingTime())
            {
                server.away.Add(span);
            }
        }
    }
    for (auto& [id, server] : m_servers)
    {
        for (const auto& [observer, reported] : reports.About(id, run))
        {
            server.reports[observer] = Interpret(reported, m_servers.at(observer), server);
        }
    }
}

ReportLog::Findings
ClusterView::Interpret(const ReportLog::Findings& reported,
                       const Server& observer,
                       const Server& target) const
{
    TimeSet pauses;
    TimeSet crashes;
    for (const ContactLog::Absence& absence : target.absences)
    {
        (absence.end == ContactLog::Absence::End::RESUMED ? pauses : crashes)
            .Add(WithAftermath(absence));
    }
    ReportLog::Findings findings;
    for (const auto& [finding, times] : reported)
    {
        const auto [failureClass, cause] = finding;
        const bool isSilence =
            failureClass == FailureClass::CRASHED || failureClass == FailureClass::PARTITIONED;
        const bool fitsPause = failureClass == FailureClass::SLOW &&
                               (cause == FailureCause::NONE || cause == FailureCause::PROCESSOR);
        const TimeSet whileRunning = times.Without(observer.away);
        for (const TimeSpan span : whileRunning.Spans())
        {
            const TimeSet standing(span);
            if (isSilence || (fitsPause && standing.Without(pauses).IsEmpty()))
            {
                findings[MISSING].Add(standing);
                continue;
            }
            findings[finding].Add(standing.Without(crashes));
            if (failureClass == FailureClass::PRE_FAILURE)
            {
                findings[{FailureClass::SLOW, cause}].Add(standing.Without(crashes));
            }
        }
    }
    return findings;
}

const ContactLog&
ClusterView::Contacts() const
{
    return m_contacts;
}

const std::map<uint32_t, ClusterView::Server>&
ClusterView::Servers() const
{
    return m_servers;
}

ClusterView::Nanos
ClusterView::SettlingTime() const
{
    return std::max<Nanos>(std::chrono::seconds(1), 5 * m_contacts.Period());
}

TimeSpan
ClusterView::OverduePart(TimeSpan gap) const
{
    return {std::min(gap.start + 2 * m_contacts.ShortestGap() / 3, gap.end), gap.end};
}

TimeSpan
ClusterView::WithAftermath(const ContactLog::Absence& absence) const
{
    const auto [span, end] = absence;
    if (end != ContactLog::Absence::End::RESUMED)
    {
        return span;
    }
    return {span.start,
            span.end + (span.Length() >= SettlingTime() ? LONGEST_BREAK : m_contacts.Period())};
}

const TimeSet&
ClusterView::Reported(uint32_t observer, uint32_t target, Finding finding) const
{
    static const TimeSet never;
    const auto& reports = m_servers.at(target).reports;
    const auto own = reports.find(observer);
    return own != reports.end() && own->second.count(finding) > 0 ? own->second.at(finding) : never;
}

TimeSet
ClusterView::Agreed(uint32_t target, Finding finding) const
{
    std::vector<TimeSet> votes;
    for (const auto& [observer, findings] : m_servers.at(target).reports)
    {
        votes.push_back(Reported(observer, target, finding));
    }
    return TimesWithVotes(votes, AbsencesOfObservers(target), [](auto yes, auto running) {
        return yes == running || (yes >= 2 && 2 * yes >= running);
    });
}

TimeSet
ClusterView::Undisputed(uint32_t target) const
{
    std::vector<TimeSet> votes;
    for (const auto& [observer, findings] : m_servers.at(target).reports)
    {
        TimeSet& faulty = votes.emplace_back();
        for (const auto& [finding, times] : findings)
        {
            faulty.Add(times);
        }
    }
    return TimesWithVotes(votes, AbsencesOfObservers(target), std::equal_to<>());
}

std::vector<TimeSet>
ClusterView::AbsencesOfObservers(uint32_t target) const
{
    std::vector<TimeSet> absences;
    for (const auto& [observer, findings] : m_servers.at(target).reports)
    {
        absences.push_back(m_servers.at(observer).away);
    }
    return absences;
}

} // namespace ns3::neural
