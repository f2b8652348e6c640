// SPDX-License-Identifier: MIT
#include "incident-causes.h"

#include <algorithm>

namespace ns3::judge
{

using neural::FailureClass;
using neural::Incident;

namespace
{

bool
Involves(const Incident& incident, uint32_t server)
{
    const auto endsThere = [server](Path path) { return path.from == server || path.to == server; };
    return server != 0 &&
           (incident.server == server || incident.detail == Incident::Detail::ALL_DOWN ||
            std::ranges::any_of(incident.paths, endsThere));
}

/** @return whether a fact is about the server, and not about one of its peers */
bool
CentresOn(const Incident& truth, uint32_t server)
{
    const std::set<neural::Link> links = LinksOf(truth.paths);
    const auto own = std::ranges::count_if(links, [server](const neural::Link& link) {
        return link.first == server || link.second == server;
    });
    return own > 1 || (own == 1 && links.size() == 1);
}

bool
HasPlaceOf(const TrueFact& fact, const Incident& incident)
{
    const Incident& truth = fact.incident;
    if (truth.cause == neural::FailureCause::DISK) // which delays no heartbeat
    {
        return incident.server == truth.server;
    }
    const auto isShared = [&](Path path) {
        return incident.paths.contains(path) || incident.paths.contains(path.Reversed());
    };
    return Involves(incident, truth.server) || CentresOn(truth, incident.server) ||
           std::ranges::any_of(truth.paths, isShared);
}

} // namespace

bool
Explains(const TrueFact& fact, const Incident& incident)
{
    const Nanos start = incident.span.start;
    return fact.incident.span.Widened(EXPLAINS_WITHIN).Covers({start, start}) &&
           (!fact.faults.empty() || incident.failureClass != FailureClass::BYZANTINE) &&
           HasPlaceOf(fact, incident);
}

bool
HasClassOf(const Incident& incident, const Incident& truth)
{
    // Most faults of a running validator can cost it its votes.
    const bool looksAlike = (truth.detail == Incident::Detail::PAUSED &&
                             incident.failureClass == FailureClass::CRASHED) ||
                            (incident.detail == Incident::Detail::VOTES_MISSING &&
                             truth.failureClass != FailureClass::CRASHED);
    return looksAlike ||
           truth.failureClass == (neural::HasCause(incident.failureClass) ? FailureClass::SLOW
                                                                          : incident.failureClass);
}

Nanos
OverstayOf(const Incident& spell, const ClusterTruth& truth)
{
    const IncidentClaims claims(spell, truth);
    TimeSet excused;
    for (const TrueFact* fact : truth.FactsIn(spell.span.Widened(END_TOLERANCE)))
    {
        if ((HasPlaceOf(*fact, spell) || claims.TellsOf(*fact)) &&
            (truth.IsInjected(*fact) || HasClassOf(spell, fact->incident)))
        {
            excused.Add(fact->incident.span);
        }
    }
    // Shortly before its first cause, a spell may have begun with other trouble.
    const Nanos first = excused.IsEmpty() ? spell.span.start : excused.Hull().start;
    const Nanos early = std::max(first - END_TOLERANCE - spell.span.start, Nanos{});
    return early + TimeSet({std::max(first, spell.span.start), spell.span.end})
                       .Without(excused.Widened(EXPLAINS_WITHIN, END_TOLERANCE))
                       .Length();
}

} // namespace ns3::judge
