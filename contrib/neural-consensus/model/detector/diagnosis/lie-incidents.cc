// SPDX-License-Identifier: MIT
#include "lie-incidents.h"

#include <algorithm>
#include <utility>

namespace ns3::neural
{

LieIncidents::LieIncidents(uint32_t server)
    : m_server(server)
{
}

void
LieIncidents::Step(const ClusterView& view,
                   const ClusterOdds& odds,
                   const OddsThreshold& threshold,
                   IncidentBook& book)
{
    m_spell.Take(view.Now(),
                 odds.judgesLies ? LikelySince(view, odds, threshold) : ReportedSince(view));
    const std::optional<Nanos> proof = view.GetReports().ProofAgainst(m_server);
    const bool hasNewProof =
        proof && !m_hasToldProof && *proof >= view.Begin() && !view.IsRemoved(m_server);
    m_hasToldProof = proof.has_value();
    const Reports::Charge* charge = view.GetReports().ChargeAgainst(m_server);
    const bool isCharged = charge != nullptr && charge->time >= view.Begin() &&
                           std::exchange(m_lastCharge, charge->time) < charge->time;
    const bool isReported = m_spell.Holds() && m_spell.IsConfirmed();
    if (!book.IsOpen(m_incident))
    {
        if (!isReported && !hasNewProof && !isCharged)
        {
            return;
        }
        const Nanos caught = isCharged ? charge->time : proof.value_or(view.Now());
        const Nanos start = m_spell.Holds() ? m_spell.Span().start : caught;
        m_incident = {{start, start}, FailureClass::BYZANTINE, m_server};
        m_incident.lastStart = start;
    }
    if (hasNewProof)
    {
        m_incident.detail = Incident::Detail::PROVEN;
    }
    if (isCharged && m_incident.detail == Incident::Detail::NONE)
    {
        m_incident.detail = Incident::Detail::ACCUSED;
        m_incident.accusers = charge->accusers;
    }
    if (m_spell.Holds() || hasNewProof || isCharged)
    {
        m_incident.span.end = view.Now();
        book.Tell(view.Now(), m_incident);
    }
    else if (view.Now() - m_incident.span.end > LONGEST_BREAK)
    {
        book.Close(view.Now(), m_incident);
    }
}

std::optional<Nanos>
LieIncidents::LikelySince(const ClusterView& view,
                          const ClusterOdds& odds,
                          const OddsThreshold& threshold) const
{
    const auto own = odds.servers.find(m_server);
    if (own == odds.servers.end() || view.IsAway(m_server))
    {
        return std::nullopt;
    }
    const float lie = own->second.lie;
    const bool isLikely = m_spell.IsConfirmed() ? threshold.Holds(lie) : threshold.Opens(lie);
    return isLikely ? std::optional(view.Now() - DIAGNOSIS_STEP) : std::nullopt;
}

std::optional<Nanos>
LieIncidents::ReportedSince(const ClusterView& view) const
{
    constexpr Finding LIAR{FailureClass::BYZANTINE, FailureCause::NONE};
    for (const auto& [observer, report] : view.GetReports().About(m_server))
    {
        // A lie may have a single victim.
        if (const auto since = report.finding == LIAR
                                   ? view.LastingSince({m_server, observer}, LIAR)
                                   : std::nullopt)
        {
            return since;
        }
    }
    return view.AgreedSince(m_server, LIAR);
}

} // namespace ns3::neural
