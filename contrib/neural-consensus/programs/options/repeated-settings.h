// SPDX-License-Identifier: MIT
#ifndef REPEATED_SETTINGS_H
#define REPEATED_SETTINGS_H

#include <string>
#include <vector>

namespace ns3
{

/**
 * Prints a line for each setting that a later one replaces with another value.
 * @param settings as NAME=VALUE, of which the last of each name counts; other texts are ignored
 */
void WarnOfRepeatedSettings(const std::vector<std::string>& settings);

} // namespace ns3

#endif /* REPEATED_SETTINGS_H */
