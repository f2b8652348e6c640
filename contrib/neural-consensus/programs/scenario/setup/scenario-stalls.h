// SPDX-License-Identifier: MIT
#ifndef SCENARIO_STALLS_H
#define SCENARIO_STALLS_H

#include "model/environment/stalls/host-life.h"
#include "model/faults/fault-log.h"

#include "ns3/node-container.h"
#include "ns3/nstime.h"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{

/** One value of --host-stalls. */
struct StallSource
{
    uint32_t server{0};                           //!< 0 for all that have none of their own
    std::string file;                             //!< empty for random hosts
    std::shared_ptr<const stalls::HostLife> life; //!< of the file
    bool isStretch{false};                        //!< whether --stalls-stretch has cut the file
};

/**
 * @param texts FILE, random, ID=FILE or ID=random each
 * @param servers of the cluster
 * @param stretch the value of --stalls-stretch, or empty
 * @throws std::exception with one line that names the option or the file, and what was expected
 */
std::vector<StallSource> ReadStallSources(const std::vector<std::string>& texts,
                                          uint32_t servers,
                                          const std::string& stretch = "");

/** Has the hosts of the servers pause for as long as a run lasts. */
void InstallStalls(const std::vector<StallSource>& sources, const NodeContainer& servers, Time end);

/** @return the pauses of the servers' hosts that begin before a time, in that order */
std::vector<faults::PauseSpan> PausesOf(const NodeContainer& servers, Time end);

/** Writes pauses.csv (doc/reference/files.md). */
void WritePauses(const std::string& path, const NodeContainer& servers, Time end);

} // namespace ns3

#endif /* SCENARIO_STALLS_H */
