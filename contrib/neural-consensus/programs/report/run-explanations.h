// SPDX-License-Identifier: MIT
#ifndef RUN_EXPLANATIONS_H
#define RUN_EXPLANATIONS_H

#include <nlohmann/json.hpp>
#include <string>

namespace ns3
{

/**
 * Adds to each spell and missed fault of a run what its picture needs:
 *
 * - `explanations`: each has its `text`, and if it was measured the `unit`, the `usual` range, and
 *   the series of its `own` place and of `others` by server. A missed fault gets the most unusual
 *   measurements of its cause.
 * - `score`: the `series` of its place, the `highest` value in its time, and the `threshold`.
 *
 * A series is a list of pairs of milliseconds since the start and a value.
 *
 * @param folder of a run that has spell-explanations.csv
 * @param servers how many it has
 * @param incidents as in ReadRunData()
 */
void AddExplanations(const std::string& folder,
                     uint32_t servers,
                     nlohmann::ordered_json& incidents);

} // namespace ns3

#endif /* RUN_EXPLANATIONS_H */
