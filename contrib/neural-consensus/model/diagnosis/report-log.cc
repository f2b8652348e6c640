// SPDX-License-Identifier: MIT
#include "report-log.h"

#include <algorithm>

namespace ns3::neural
{

namespace
{

constexpr Finding NO_FINDING{FailureClass::HEALTHY, FailureCause::NONE};

} // namespace

void
ReportLog::Reports::Replace(Nanos time, Finding finding)
{
    if (finding == standing)
    {
        return;
    }
    if (standing.first != FailureClass::HEALTHY)
    {
        ended[standing].Add({since, time});
    }
    standing = finding;
    since = time;
}

void
ReportLog::TakeReport(Nanos time, uint32_t observer, uint32_t target, Finding finding)
{
    m_reports[target][observer].Replace(time, finding);
}

void
ReportLog::TakeStart(Nanos time, uint32_t observer)
{
    for (auto& [target, byObserver] : m_reports)
    {
        if (const auto own = byObserver.find(observer); own != byObserver.end())
        {
            own->second.Replace(time, NO_FINDING);
        }
    }
}

void
ReportLog::TakeSuspicion(Nanos time, uint32_t target)
{
    m_suspicions.emplace(target, time);
}

void
ReportLog::TakeProof(Nanos time, uint32_t liar)
{
    m_proofs.try_emplace(liar, time);
}

std::map<uint32_t, ReportLog::Findings>
ReportLog::About(uint32_t target, TimeSpan run) const
{
    std::map<uint32_t, Findings> about;
    if (m_reports.count(target) == 0)
    {
        return about;
    }
    for (auto [observer, reports] : m_reports.at(target))
    {
        reports.Replace(run.end, NO_FINDING);
        Findings& findings = about[observer];
        for (const auto& [finding, times] : reports.ended)
        {
            findings[finding] = times.Within(run);
        }
    }
    return about;
}

ReportLog::Nanos
ReportLog::FirstSuspicion(uint32_t target, TimeSpan span) const
{
    const auto first = m_suspicions.lower_bound({target, span.start});
    const bool isFound = first != m_suspicions.end() && first->first == target;
    return isFound ? std::min(first->second, span.end) : span.end;
}

const std::map<uint32_t, ReportLog::Nanos>&
ReportLog::Proofs() const
{
    return m_proofs;
}

} // namespace ns3::neural
