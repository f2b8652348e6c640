// SPDX-License-Identifier: MIT
#ifndef FILE_OPTIONS_H
#define FILE_OPTIONS_H

#include "scenario-option-table.h"

namespace ns3
{

/** Adds the files that a run writes without being asked, or for the sake of others. */
void ChooseFiles(ScenarioOptions& options);

} // namespace ns3

#endif /* FILE_OPTIONS_H */
