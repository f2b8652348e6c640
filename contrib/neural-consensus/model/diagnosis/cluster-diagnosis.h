// SPDX-License-Identifier: MIT
#ifndef CLUSTER_DIAGNOSIS_H
#define CLUSTER_DIAGNOSIS_H

#include "contact-log.h"
#include "report-log.h"

namespace ns3::neural
{

/**
 * Merges what all observers know into the incidents of their cluster (doc/diagnosis.md).
 * @param contacts of the observers
 * @param reports of one detector
 * @param run the time to diagnose
 * @return the incidents by their start
 */
std::vector<Incident> Diagnose(const ContactLog& contacts, const ReportLog& reports, TimeSpan run);

} // namespace ns3::neural

#endif /* CLUSTER_DIAGNOSIS_H */
