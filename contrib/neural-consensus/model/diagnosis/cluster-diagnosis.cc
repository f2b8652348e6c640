// SPDX-License-Identifier: MIT
#include "cluster-diagnosis.h"

#include "cluster-view.h"

#include <algorithm>

namespace ns3::neural
{

std::vector<Incident>
Diagnose(const ContactLog& contacts, const ReportLog& reports, TimeSpan run)
{
    const ClusterView view(contacts, reports, run);
    std::vector<Incident> incidents;
    for (const std::vector<Incident>& found : {FindOutages(view, reports),
                                               FindCuts(view, contacts.Gaps(run)),
                                               FindReported(view, reports)})
    {
        incidents.insert(incidents.end(), found.begin(), found.end());
    }
    std::stable_sort(incidents.begin(), incidents.end(), [](const Incident& a, const Incident& b) {
        return a.span.start < b.span.start;
    });
    return incidents;
}

} // namespace ns3::neural
