// SPDX-License-Identifier: MIT
#ifndef REHEARSAL_RUNS_H
#define REHEARSAL_RUNS_H

#include <cstdint>
#include <functional>
#include <string>

namespace ns3
{

/**
 * The runs that a fine-tuning rehearses by default: random faults on varied networks. The simulator
 * beside this program makes them when they are first needed. They are kept for each build, in
 * neural-consensus/rehearsal below XDG_CACHE_HOME or ~/.cache.
 *
 * @param progress hears how many runs are done, and how many there are; may be null
 * @return the folder of these runs
 * @throws std::runtime_error in one line if they cannot be made or kept
 */
std::string RehearsalRuns(const std::function<void(uint64_t done, uint64_t all)>& progress);

} // namespace ns3

#endif /* REHEARSAL_RUNS_H */
