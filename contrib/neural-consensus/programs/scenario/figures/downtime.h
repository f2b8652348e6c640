// SPDX-License-Identifier: MIT
#ifndef DOWNTIME_H
#define DOWNTIME_H

#include "programs/files/run-record.h"
#include "programs/judge/time-set.h"
#include "run-setting.h"

#include <ostream>

namespace ns3
{

/** When a cluster was down, as doc/results/method.md defines it. */
struct Downtime
{
    judge::TimeSet outages; //!< in which it could not commit a write
    judge::TimeSet stalls;  //!< other times, in which writes waited and none was answered

    Time Length() const;
};

/**
 * @param record of the run
 * @param setting of the run
 * @param leaderless the failovers, and when no leader could commit; none for a chain of blocks
 * @param run from the end of the start-up
 */
Downtime MeasureDowntime(const RunRecord& record,
                         const RunSetting& setting,
                         const judge::TimeSet& leaderless,
                         judge::TimeSpan run);

/** Writes downtime.csv. */
void WriteDowntime(std::ostream& out, const Downtime& downtime);

} // namespace ns3

#endif /* DOWNTIME_H */
