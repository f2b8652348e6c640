// SPDX-License-Identifier: MIT
#ifndef SCENARIO_HELP_H
#define SCENARIO_HELP_H

#include <boost/program_options/options_description.hpp>
#include <string>

namespace ns3
{

/** @return the text of --help: examples and the usual options, and then all options */
std::string ScenarioHelp(const boost::program_options::options_description& all);

/** @return what --help says of --detector: all names in groups, the neural ones first */
std::string HelpOnDetectors();

} // namespace ns3

#endif /* SCENARIO_HELP_H */
