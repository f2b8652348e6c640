// SPDX-License-Identifier: MIT
#ifndef REPEATED_RUN_H
#define REPEATED_RUN_H

#include "programs/options/config-file.h"
#include "scenario-options.h"

#include <string>
#include <vector>

/**
 * @file
 * What a run needs to be the same again with `--config=summary.json`.
 */
namespace ns3
{

/** @return the files that a run reads beside its models, as they were given; no pipes */
std::vector<std::string> HashedInputsOf(const ScenarioOptions& options);

/**
 * @param detectors those of the command line, and then those of the stored run
 * @param typed the options of the command line alone
 * @return them without each stored one whose model the command line gives anew
 */
std::vector<std::string> WithTypedModels(const std::vector<std::string>& detectors,
                                         const TypedOptions& typed);

/**
 * @throws std::runtime_error in one line if a model or an input is no longer what the stored run
 *         has read, unless the command line names it
 */
void RefuseChangedFiles(const StoredRun& stored, const ScenarioOptions& options);

} // namespace ns3

#endif /* REPEATED_RUN_H */
