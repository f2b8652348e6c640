// SPDX-License-Identifier: MIT
#include "incident-merge.h"

/**
 * @file
 * The rules that the parts of the diagnosis follow together. cluster-view.h has most constants.
 *
 * When an incident opens:
 * - Slowness needs odds over the threshold, from a cluster network or pooled over the observers.
 *   So does a lie without a proof, if there is such a network.
 * - Any other report needs half of the running observers, and at least two if two are running. It
 *   has to stand for 0.4 s. One observer suffices for a cut, and after 2 s for a lie.
 * - A silence of under 2 s is not told while an incident of slowness explains it. From 1 s on,
 *   silent paths need one that is older than their silence.
 * - A restart needs no report. A silence of all servers needs none either, since no observer is
 *   left.
 * - Missing votes need no report either, and one validator that lacks them suffices. They are not
 *   told if an open incident already has their cause.
 * - Paths whose silences begin together are one cut. If some of them heal, the rest is a new one.
 * - An incident begins with its first report, and an unreported restart with the first suspicion.
 *
 * When it closes, and opens again under its number:
 * - A crash or pause that comes back within 2 s counts as one more time of its incident, and so
 *   does a cut within a minute. But a silence that follows a pause so soon is told only after 2 s,
 *   and gets an incident of its own.
 * - A server that the operator has removed is no observer, and its incidents end.
 * - A cut is also closed while its servers are down, since nothing shows it then.
 * - Slowness, missing votes and lies are closed 2 s after their last report. The first two reopen
 *   their incident if the same words come back within 15 s. Slow links also do within 10 minutes,
 *   with a higher count.
 * - No incident is taken back. One that ends at once is judged like any other.
 */
namespace ns3::neural
{

IncidentMerge::IncidentMerge(const Contacts& contacts)
    : m_contacts(contacts),
      m_outages(contacts.Servers())
{
    for (uint32_t server = 1; server <= contacts.Servers(); ++server)
    {
        m_lies.emplace_back(server);
    }
}

void
IncidentMerge::SetHolds(const Holds& holds)
{
    if (holds != Holds{} && !m_held)
    {
        m_held.emplace(holds);
    }
}

void
IncidentMerge::SetWrongReports(double wrongReports)
{
    m_threshold = OddsThreshold(wrongReports);
}

LearnedOdds&
IncidentMerge::UseNetwork(const ClusterNetwork& network, Nanos tick)
{
    return m_learned ? *m_learned : m_learned.emplace(network, tick);
}

Reports&
IncidentMerge::GetReports()
{
    return m_reports;
}

IncidentExplainer&
IncidentMerge::GetExplainer()
{
    return m_explainer;
}

const ClusterOdds&
IncidentMerge::GetOdds() const
{
    return *m_odds;
}

const OddsThreshold&
IncidentMerge::GetThreshold() const
{
    return m_threshold;
}

std::vector<IncidentBook::Event>
IncidentMerge::Step(TimeSpan run)
{
    const ClusterView view(m_contacts, m_reports, run);
    m_outages.Step(view, m_book);
    m_cuts.Step(view, m_book);
    const ClusterOdds& odds = m_learned ? m_learned->Step(view) : m_pooled.Step(view);
    m_odds = &odds;
    m_slowness.Step(view, odds, m_threshold, m_book);
    for (LieIncidents& incidents : m_lies)
    {
        incidents.Step(view, odds, m_threshold, m_book);
    }
    m_votes.Step(view, m_book);
    auto events = m_held ? m_held->Step(run.end, m_book) : m_book.TakeEvents();
    m_explainer.Step(view, odds, m_learned ? &*m_learned : nullptr, events);
    return events;
}

std::vector<Incident>
IncidentMerge::OpenIncidents() const
{
    std::vector<Incident> open = m_held ? m_held->OpenIncidents() : m_book.OpenIncidents();
    for (Incident& incident : open)
    {
        m_explainer.Complete(incident);
    }
    return open;
}

} // namespace ns3::neural
