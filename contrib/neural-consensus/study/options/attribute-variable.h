// SPDX-License-Identifier: MIT
#ifndef ATTRIBUTE_VARIABLE_H
#define ATTRIBUTE_VARIABLE_H

#include <map>
#include <string>
#include <vector>

namespace ns3
{

/**
 * Turns the settings of ns-3's variable NS_ATTRIBUTE_DEFAULT into arguments, so that the record of
 * a run has them. The variable stays in force. A warning names each setting that an argument cannot
 * repeat.
 * @param refused arguments that the program does not take, as for RefuseOwnAttributes()
 * @return --ns3::Class::Attribute=VALUE for each setting; they override those of the command line
 */
std::vector<std::string> ArgumentsOfAttributeVariable(
    const std::map<std::string, std::string>& refused);

} // namespace ns3

#endif /* ATTRIBUTE_VARIABLE_H */
