// SPDX-License-Identifier: MIT
#ifndef RUN_HEARTBEATS_H
#define RUN_HEARTBEATS_H

#include "model/codec/csv-table.h"
#include "programs/options/pass-progress.h"

#include <cstdint>
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{

/** Observer and target. */
using WatchedPair = std::pair<uint32_t, uint32_t>;

/** @return the pair as a report writes it: 1>2 */
std::string NameOf(const WatchedPair& pair);

/** @return the seconds in a cell in microseconds; -1 where it is empty */
int64_t MicrosOf(const codec::CsvTable& table, std::size_t column);

/** Moments at which an observer begins to suspect a target, in microseconds. */
using Alarms = std::map<WatchedPair, std::vector<int64_t>>;

/**
 * Reads heartbeats.csv.
 * @param path of the file
 * @param begin of the report in microseconds, from which the seconds of `links` count
 * @param alarms around which heartbeats are wanted one by one
 * @param progress hears how much of the file is read; may be null
 * @return `links`: by pair and second, the median delay in microseconds (-1 without any arrival)
 * and the number lost; `heartbeats`: those around alarms, by pair
 */
nlohmann::ordered_json ReadHeartbeats(const std::string& path,
                                      int64_t begin,
                                      const Alarms& alarms,
                                      const PassListener& progress);

} // namespace ns3

#endif /* RUN_HEARTBEATS_H */
