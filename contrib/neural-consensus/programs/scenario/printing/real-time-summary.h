// SPDX-License-Identifier: MIT
#ifndef REAL_TIME_SUMMARY_H
#define REAL_TIME_SUMMARY_H

#include "programs/files/run-record.h"

#include "ns3/nstime.h"

#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{

/** @return seconds as a number of summary.json, null without a time */
nlohmann::ordered_json SecondsOf(std::optional<Time> time);

/** @return the value below which a share of the sorted values lies (nearest rank), in seconds */
nlohmann::ordered_json Percentile(const std::vector<Time>& sorted, double share);

/** @return whether a run in real time kept up with the clock, for summary.json */
nlohmann::ordered_json DescribeRealTime(const RunRecord& run);

/** @return the same in a line for people */
std::string TellRealTime(const RunRecord& run);

} // namespace ns3

#endif /* REAL_TIME_SUMMARY_H */
