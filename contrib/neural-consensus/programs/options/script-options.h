// SPDX-License-Identifier: MIT
#ifndef SCRIPT_OPTIONS_H
#define SCRIPT_OPTIONS_H

#include "ns3/command-line.h"

#include <string>
#include <vector>

/**
 * @file
 * The options of an ns-3 script's own CommandLine.
 */
namespace ns3
{

/** An option that a user's program adds. */
struct OwnOption
{
    std::string name;
    std::string help;
    std::string byDefault;
    bool isSwitch{false};
};

/** @return what the script has added by AddValue() */
std::vector<OwnOption> OptionsOfScript(const CommandLine& script);

/**
 * Gives the script's variable a value.
 * @throws std::invalid_argument in one line if the script does not take it
 */
void SetOptionOfScript(CommandLine& script, const OwnOption& option, const std::string& value);

} // namespace ns3

#endif /* SCRIPT_OPTIONS_H */
