// SPDX-License-Identifier: MIT
#ifndef RUN_VERDICTS_H
#define RUN_VERDICTS_H

#include "run-heartbeats.h"

namespace ns3
{

/**
 * Reads the probabilities of the classes in percent, and the anomaly score. They are written anew
 * as soon as a probability is 3 percentage points off, or the score about 15 %.
 *
 * @param path of a verdicts.csv
 * @param progress of the reading
 * @return both by detector and pair, with the times at which the observer began and ceased to give
 *         verdicts
 */
nlohmann::ordered_json ReadVerdicts(const std::string& path, const PassListener& progress);

} // namespace ns3

#endif /* RUN_VERDICTS_H */
