// SPDX-License-Identifier: MIT
#ifndef ATTRIBUTE_VARIABLE_H
#define ATTRIBUTE_VARIABLE_H

#include <functional>
#include <string>
#include <vector>

namespace ns3
{

/**
 * Turns the settings of ns-3's variable NS_ATTRIBUTE_DEFAULT into arguments, so that the record of
 * a run has them. The variable stays in force. A warning names each setting that an argument cannot
 * repeat.
 * @param isRefused says whether the program would refuse an argument
 * @return --ns3::Class::Attribute=VALUE for each setting; they override those of the command line
 */
std::vector<std::string> ArgumentsOfAttributeVariable(
    const std::function<bool(const std::string& argument)>& isRefused);

} // namespace ns3

#endif /* ATTRIBUTE_VARIABLE_H */
