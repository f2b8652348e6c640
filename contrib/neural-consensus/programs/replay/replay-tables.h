// SPDX-License-Identifier: MIT
#ifndef REPLAY_TABLES_H
#define REPLAY_TABLES_H

#include "equal-rates.h"
#include "heartbeat-survey.h"

#include <ostream>
#include <string>
#include <vector>

/**
 * @file
 * The tables that replay-detectors prints.
 */
namespace ns3
{

/** Prints the quality of service of each setting. */
void PrintQos(const HeartbeatSurvey& survey,
              const std::vector<TriedSetting>& settings,
              std::ostream& out);

/** Prints how soon each detector notices a crash at each rate of wrong suspicions. */
void PrintEqualRates(const HeartbeatSurvey& survey,
                     const std::vector<AtRate>& found,
                     std::ostream& out);

/** @return the file whose forecast decides for a detector; nothing unless that is neural */
std::string ForecastFileOf(const detection::DetectorSpec& spec);

} // namespace ns3

#endif /* REPLAY_TABLES_H */
