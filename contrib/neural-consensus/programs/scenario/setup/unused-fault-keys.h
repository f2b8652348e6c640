// SPDX-License-Identifier: MIT
#ifndef UNUSED_FAULT_KEYS_H
#define UNUSED_FAULT_KEYS_H

#include "scenario-options.h"

#include "ns3/node-container.h"

namespace ns3
{

/**
 * Gives ReportUnused() each fault of the options, and each of its keys, that would have no effect.
 * @param servers with their applications, processors and disks
 * @param options of the run
 */
void ReportUnusedFaultKeys(const NodeContainer& servers, ScenarioOptions& options);

} // namespace ns3

#endif /* UNUSED_FAULT_KEYS_H */
