// SPDX-License-Identifier: MIT
#ifndef RUN_NOTES_H
#define RUN_NOTES_H

#include "programs/scenario/figures/client-figures.h"
#include "programs/scenario/figures/cluster-outages.h"

#include <string>
#include <vector>

namespace ns3
{

/**
 * `outages` is null for a protocol without a leader.
 * @return a line for each thing that would mislead a reader of a run's figures, such as the likely
 *         reason why no leader was elected. Lines are the same for all seeds, so that a sweep can
 *         say each once.
 */
std::vector<std::string> NotesOn(const RunRecord& record,
                                 const faults::FaultLog& log,
                                 const RunSpan& span,
                                 const RunSetting& setting,
                                 const ClientFigures& clients,
                                 const ClusterOutages* outages);

/** @return likewise, a line for each floor that the clients set for the figures of a failover */
std::vector<std::string> NotesOnFloors(const RunRecord& record,
                                       const RunSpan& span,
                                       const RunSetting& setting,
                                       const ClusterOutages& outages);

/** @return a line for each fault of a relay, and one for planned faults that came too late */
std::vector<std::string> NotesOnFaults(const faults::FaultPlan& plan,
                                       const std::vector<faults::FaultRecord>& ofRelays,
                                       Time duration);

/** @return how a measured network was read and replayed, where a user might not expect it */
std::vector<std::string> NotesOnReplay(const std::vector<std::string>& ofFile,
                                       Time repetition,
                                       Time end);

} // namespace ns3

#endif /* RUN_NOTES_H */
