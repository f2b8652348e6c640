// SPDX-License-Identifier: MIT
#ifndef CLOSING_LINES_H
#define CLOSING_LINES_H

#include "programs/scenario/setup/scenario-options.h"

#include <string>

/**
 * @file
 * Chooses the form in which a run prints its results, and says where its files are.
 */
namespace ns3
{

/** @return whether the results are for a person, and not for a script */
bool PrintsBrief(const ScenarioOptions& options);

/** Ends the brief form. The folder is empty for a run without files. */
void PrintPaths(const std::string& folder, bool hasReport, bool hasCaptures);

/** Ends the verbose form. */
void PrintHowToOpen(const std::string& folder, bool hasReport, bool hasCaptures);

} // namespace ns3

#endif /* CLOSING_LINES_H */
