// SPDX-License-Identifier: MIT
#ifndef RUN_DATA_H
#define RUN_DATA_H

#include <nlohmann/json.hpp>
#include <string>

namespace ns3
{

/**
 * @param path of a summary.json
 * @return what is in it
 * @throws std::runtime_error in one line, where it is none
 */
nlohmann::ordered_json ReadSummary(const std::string& path);

/**
 * Reads what a report shows of a run from the files that the run left.
 *
 * All times are whole microseconds, and each list of times has the first time and then the steps
 * from one to the next, which is shorter; page/run.js reads both.
 *
 * @param folder of the run, with its summary.json
 * @param name of the run
 * @param quiet whether a terminal shows no progress
 * @return the data; parts whose file the run did not write are missing
 * @throws std::runtime_error in one line, where a file is not as the run wrote it
 */
nlohmann::ordered_json ReadRunData(const std::string& folder, const std::string& name, bool quiet);

} // namespace ns3

#endif /* RUN_DATA_H */
