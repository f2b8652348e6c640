// SPDX-License-Identifier: MIT
#include "incident-merge.h"

#include <algorithm>

namespace ns3::neural
{

IncidentMerge::IncidentMerge(const Contacts& contacts)
    : m_contacts(contacts),
      m_outages(contacts.Servers())
{
    for (uint32_t server = 1; server <= contacts.Servers(); ++server)
    {
        m_slowServers.try_emplace(server, server);
        m_lies.emplace_back(server);
    }
    for (const auto& [path, contact] : contacts.Paths())
    {
        const Link link = std::minmax(path.from, path.to);
        m_slowLinks.try_emplace(link, link);
    }
}

Reports&
IncidentMerge::GetReports()
{
    return m_reports;
}

std::vector<IncidentBook::Event>
IncidentMerge::Step(TimeSpan run)
{
    const ClusterView view(m_contacts, m_reports, run);
    m_outages.Step(view, m_book);
    m_cuts.Step(view, m_book);
    for (auto& [server, incidents] : m_slowServers)
    {
        incidents.Step(view, m_book);
    }
    for (auto& [link, incidents] : m_slowLinks)
    {
        incidents.Step(view,
                       m_book,
                       std::max(m_slowServers.at(link.first).LastSlowOnAllLinks(),
                                m_slowServers.at(link.second).LastSlowOnAllLinks()));
    }
    for (LieIncidents& incidents : m_lies)
    {
        incidents.Step(view, m_book);
    }
    return m_book.TakeEvents();
}

std::vector<Incident>
IncidentMerge::OpenIncidents() const
{
    return m_book.OpenIncidents();
}

} // namespace ns3::neural
