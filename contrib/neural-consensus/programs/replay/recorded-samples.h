// SPDX-License-Identifier: MIT
#ifndef RECORDED_SAMPLES_H
#define RECORDED_SAMPLES_H

#include "heartbeat-survey.h"
#include "model/detector/learning/forecast-samples.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace ns3
{

/**
 * Reads what a forecast can learn from a recording of heartbeats.
 * @param path of the recording
 * @param most as for forecast::ForecastSamples
 * @param seed of the choice
 * @param progress may be null
 * @throws std::runtime_error as SurveyHeartbeats()
 */
forecast::ForecastSamples ReadSamples(const std::string& path,
                                      std::size_t most,
                                      uint64_t seed,
                                      const ReadingProgress& progress = nullptr);

/**
 * @param path of a recording of heartbeats
 * @return what arrived on each of its paths, from peer 1 each
 * @throws std::runtime_error as SurveyHeartbeats()
 */
std::vector<forecast::Observed> ReadPaths(const std::string& path);

} // namespace ns3

#endif /* RECORDED_SAMPLES_H */
