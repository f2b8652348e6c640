// SPDX-License-Identifier: MIT
#ifndef ADAPT_ADVICE_H
#define ADAPT_ADVICE_H

#include "programs/scenario/figures/run-summary.h"
#include "programs/scenario/setup/scenario-options.h"

#include <string>

namespace ns3
{

/**
 * @return the lines with the `adapt` command for the first detector that had many false incidents.
 *         Nothing if no detector had many, `adapt` cannot help, or the cluster did not work.
 */
std::string AdviceToAdapt(const ScenarioOptions& options, const RunSummary& summary);

} // namespace ns3

#endif /* ADAPT_ADVICE_H */
