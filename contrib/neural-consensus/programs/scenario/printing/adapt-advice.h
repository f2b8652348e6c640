// SPDX-License-Identifier: MIT
#ifndef ADAPT_ADVICE_H
#define ADAPT_ADVICE_H

#include "programs/scenario/figures/run-summary.h"
#include "programs/scenario/setup/scenario-options.h"

#include <ostream>
#include <string>
#include <vector>

namespace ns3
{

/**
 * @return the lines with the `adapt` command for the first detector that had many false incidents.
 *         Nothing if no detector had many, `adapt` cannot help, or the cluster did not work.
 */
std::string AdviceToAdapt(const ScenarioOptions& options, const RunSummary& summary);

/**
 * The detectors have reported most servers as slow or about to fail. Prints a line for each whose
 * incidents of slowness were false for most of their time. The others were right.
 */
void WarnOfUnfamiliarCluster(std::ostream& out,
                             const RunSummary& summary,
                             const std::vector<std::string>& detectors);

} // namespace ns3

#endif /* ADAPT_ADVICE_H */
