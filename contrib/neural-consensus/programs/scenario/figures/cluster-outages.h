// SPDX-License-Identifier: MIT
#ifndef CLUSTER_OUTAGES_H
#define CLUSTER_OUTAGES_H

#include "downtime.h"
#include "programs/files/run-record.h"
#include "programs/truth/failover.h"
#include "run-qos.h"
#include "run-setting.h"

#include <optional>
#include <vector>

namespace ns3
{

/** How long a cluster was down (doc/results/method.md). */
struct ClusterOutages
{
    bool needsLeader{true};       //!< false for a chain of blocks, or a user's protocol without one
    Time leaderless;              //!< without a running leader, the start-up included
    Time endOfStartUp;            //!< see EndOfStartUp()
    Downtime downtime;            //!< after the start-up
    std::optional<double> uptime; //!< share of the time after the start-up that was none
    std::vector<std::optional<faults::Failover>> failovers; //!< by the place in the log of faults
};

/**
 * `ready` is when the cluster first did what a figure is about, if it ever did.
 * @return from when the figure counts. A start-up that meets a fault or a stall lasts no longer
 * than a healthy one can, so that no outage hides in it.
 */
Time EndOfStartUp(std::optional<Time> ready,
                  const faults::FaultLog& log,
                  const RunSpan& span,
                  const RunSetting& setting);

/** Servers 1 to `voters` are the cluster at first. With none, a leader needs no other server. */
ClusterOutages MeasureOutages(const RunRecord& record,
                              const faults::FaultLog& log,
                              const RunSpan& span,
                              const RunSetting& setting,
                              uint32_t voters);

} // namespace ns3

#endif /* CLUSTER_OUTAGES_H */
