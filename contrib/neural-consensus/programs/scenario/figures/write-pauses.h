// SPDX-License-Identifier: MIT
#ifndef WRITE_PAUSES_H
#define WRITE_PAUSES_H

#include "programs/files/run-record.h"

#include "ns3/nstime.h"

#include <vector>

namespace ns3
{

/** @return when each committed write was answered, in order */
std::vector<Time> WritesOf(const std::vector<ClientOperation>& operations);

/** @return the longest time without a write from the last one before `start` up to `until` */
Time LongestPause(const std::vector<Time>& writes, Time start, Time until);

} // namespace ns3

#endif /* WRITE_PAUSES_H */
