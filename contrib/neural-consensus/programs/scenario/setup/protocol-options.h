// SPDX-License-Identifier: MIT
#ifndef PROTOCOL_OPTIONS_H
#define PROTOCOL_OPTIONS_H

#include "scenario-option-table.h"

namespace ns3
{

/**
 * Reads which servers run, simulated or real, and the options of their protocol.
 * @throws std::invalid_argument also for an option that means nothing to these servers
 */
void ReadProtocol(const RawScenarioOptions& raw, ScenarioOptions& options);

} // namespace ns3

#endif /* PROTOCOL_OPTIONS_H */
