// SPDX-License-Identifier: MIT
#ifndef DETECTION_OPTIONS_H
#define DETECTION_OPTIONS_H

#include "programs/options/program.h"
#include "scenario-option-table.h"
#include "scenario-options.h"

namespace ns3
{

/**
 * Reads --detector, --act-on and --watch, after the protocol and the attributes.
 * @throws std::invalid_argument with one line that names what is wrong and what was expected
 */
void ReadDetection(const RawScenarioOptions& raw,
                   const TypedOptions& typed,
                   ScenarioOptions& options);

} // namespace ns3

#endif /* DETECTION_OPTIONS_H */
