// SPDX-License-Identifier: MIT
#include "reports.h"

#include <algorithm>

namespace ns3::neural
{

void
Reports::Take(Nanos time, Path path, Finding finding, std::optional<Slowness> slowness)
{
    if (finding.first == FailureClass::PARTITIONED)
    {
        finding = MISSING;
    }
    Report& report = m_reports[path.from][path.to];
    const Slowness certain{HasCause(finding.first) ? CERTAIN_ODDS : -CERTAIN_ODDS, finding.second};
    report = {finding, finding == report.finding ? report.since : time, slowness.value_or(certain)};
}

void
Reports::TakeStart(Nanos time, uint32_t server)
{
    m_trends.erase(server);
    for (const auto& [target, byObserver] : m_reports)
    {
        if (byObserver.contains(server))
        {
            Take(time, {target, server}, NO_FINDING);
        }
    }
}

void
Reports::TakeSuspicion(Nanos time, uint32_t target)
{
    m_suspicions.emplace(target, time);
}

void
Reports::TakeProof(Nanos time, uint32_t liar)
{
    m_proofs.try_emplace(liar, time);
}

void
Reports::TakeAccusation(Nanos time, uint32_t accuser, uint32_t accused, uint32_t needed)
{
    // Accusations expire, since those of servers that lie at different times must not add up.
    constexpr std::chrono::seconds LIFETIME{5};
    m_accusations[accused][accuser] = time;
    Charge charge{time, {}};
    for (const auto& [server, latest] : m_accusations[accused])
    {
        if (time - latest <= LIFETIME)
        {
            charge.accusers.insert(server);
        }
    }
    if (charge.accusers.size() >= needed)
    {
        m_charges[accused] = charge;
    }
}

ResourceTrends&
Reports::TrendsOf(uint32_t server)
{
    return m_trends[server];
}

const Reports::ByObserver&
Reports::About(uint32_t target) const
{
    static const ByObserver none;
    const auto found = m_reports.find(target);
    return found == m_reports.end() ? none : found->second;
}

Nanos
Reports::FirstSuspicion(uint32_t target, TimeSpan span) const
{
    const auto first = m_suspicions.lower_bound({target, span.start});
    const bool isFound = first != m_suspicions.end() && first->first == target;
    return isFound ? std::min(first->second, span.end) : span.end;
}

std::optional<Nanos>
Reports::ProofAgainst(uint32_t server) const
{
    const auto found = m_proofs.find(server);
    return found == m_proofs.end() ? std::nullopt : std::optional(found->second);
}

const Reports::Charge*
Reports::ChargeAgainst(uint32_t server) const
{
    const auto found = m_charges.find(server);
    return found == m_charges.end() ? nullptr : &found->second;
}

std::optional<Nanos>
Reports::TimeLeft(Nanos now, uint32_t server, FailureCause cause) const
{
    const auto found = m_trends.find(server);
    return found == m_trends.end() ? std::nullopt : found->second.TimeLeft(now, cause);
}

} // namespace ns3::neural
