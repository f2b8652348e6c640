// SPDX-License-Identifier: MIT
#ifndef FAULT_ROWS_JSON_H
#define FAULT_ROWS_JSON_H

#include "fault-table.h"
#include "programs/scenario/figures/fault-costs.h"

#include <nlohmann/json_fwd.hpp>

namespace ns3
{

/**
 * @param faults of the run
 * @param columns that the rows have
 * @param costs of the faults; empty in a run without requests
 * @return the rows of the brief form, as summary.json stores them
 */
nlohmann::ordered_json DescribeRows(const std::vector<FaultOutcome>& faults,
                                    const FaultColumns& columns,
                                    const std::vector<FaultCost>& costs);

} // namespace ns3

#endif /* FAULT_ROWS_JSON_H */
