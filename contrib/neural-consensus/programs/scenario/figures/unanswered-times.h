// SPDX-License-Identifier: MIT
#ifndef UNANSWERED_TIMES_H
#define UNANSWERED_TIMES_H

#include "programs/files/run-record.h"
#include "programs/judge/time-set.h"
#include "run-setting.h"

/**
 * @file
 * What the requests of clients show about a cluster's downtime (doc/results/method.md).
 */
namespace ns3
{

/**
 * Takes the outages in which the cluster cannot commit, to judge by its leaders and faults.
 * @return the parts of them in which it answered writes all the same
 */
judge::TimeSet AnsweredTimes(const RunRecord& record,
                             const RunSetting& setting,
                             const judge::TimeSet& outages);

/**
 * Takes the outages that are known, including the start-up.
 * @return the times in which requests waited and none was answered. Slow answers are none of them,
 * nor is the wait of a single lost request, nor a client's search for the leader after an outage.
 */
judge::TimeSet UnansweredTimes(const RunRecord& record,
                               const faults::FaultLog& log,
                               const RunSetting& setting,
                               const judge::TimeSet& outages);

} // namespace ns3

#endif /* UNANSWERED_TIMES_H */
