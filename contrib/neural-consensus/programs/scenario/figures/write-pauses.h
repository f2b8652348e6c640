// SPDX-License-Identifier: MIT
#ifndef WRITE_PAUSES_H
#define WRITE_PAUSES_H

#include "programs/files/run-record.h"

#include "ns3/nstime.h"

#include <vector>

namespace ns3
{

/** @return when each write was answered, in order */
std::vector<Time> WritesOf(const RunRecord& record);

/** A time in which no write was answered. */
struct WritePause
{
    Time start;
    Time length;
};

/** @return the longest one from the last write before `start` up to `until` */
WritePause LongestPause(const std::vector<Time>& writes, Time start, Time until);

} // namespace ns3

#endif /* WRITE_PAUSES_H */
