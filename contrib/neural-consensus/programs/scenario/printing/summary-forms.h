// SPDX-License-Identifier: MIT
#ifndef SUMMARY_FORMS_H
#define SUMMARY_FORMS_H

#include "programs/scenario/figures/run-summary.h"
#include "programs/scenario/setup/scenario-options.h"

#include <nlohmann/json_fwd.hpp>
#include <ostream>
#include <string>
#include <vector>

namespace ns3
{

/** Prints a run for a person: a row for each fault, and a few sentences. */
void PrintBrief(std::ostream& out, const RunSummary& summary);

/**
 * @return the brief form's verdicts and rows for summary.json: those of the main detector, and
 *         then those of each other one that has a diagnosis
 */
nlohmann::ordered_json DescribeBrief(const RunSummary& summary);

/**
 * Prints how cluster and clients fared, which operations were not done, and when each detector
 * noticed each fault.
 */
void PrintVerbose(std::ostream& out, const RunSummary& summary);

/** Writes summary.json. `files` are those of the run, by their paths within its folder. */
void WriteSummaryJson(std::ostream& out,
                      const RunSummary& run,
                      const ScenarioOptions& options,
                      const ConsensusTopology& network,
                      const std::vector<std::string>& files);

} // namespace ns3

#endif /* SUMMARY_FORMS_H */
