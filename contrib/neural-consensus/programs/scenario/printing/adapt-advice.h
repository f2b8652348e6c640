// SPDX-License-Identifier: MIT
#ifndef ADAPT_ADVICE_H
#define ADAPT_ADVICE_H

#include "programs/files/run-record.h"
#include "programs/scenario/figures/incident-table.h"
#include "programs/scenario/setup/scenario-options.h"

#include <map>
#include <string>
#include <vector>

namespace ns3
{

/**
 * `models` has the model of each neural detector, by the detector's label.
 * @return the lines with the `adapt` command for the first detector that had many false incidents,
 *         or nothing if no detector had many or `adapt` cannot help
 */
std::string AdviceToAdapt(const ScenarioOptions& options,
                          const std::vector<IncidentTable>& incidents,
                          const std::map<std::string, ModelInUse>& models);

} // namespace ns3

#endif /* ADAPT_ADVICE_H */
