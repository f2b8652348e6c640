// SPDX-License-Identifier: MIT
#ifndef UNANSWERED_TIMES_H
#define UNANSWERED_TIMES_H

#include "programs/files/run-record.h"
#include "programs/judge/time-set.h"
#include "run-setting.h"

namespace ns3
{

/**
 * @return the times in which requests waited and none was answered (doc/results/method.md). Slow
 * answers are none of them, and neither is the wait of a single request that was lost.
 */
judge::TimeSet UnansweredTimes(const RunRecord& record, const RunSetting& setting);

} // namespace ns3

#endif /* UNANSWERED_TIMES_H */
