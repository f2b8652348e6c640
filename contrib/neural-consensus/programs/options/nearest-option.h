// SPDX-License-Identifier: MIT
#ifndef NEAREST_OPTION_H
#define NEAREST_OPTION_H

#include <boost/program_options/options_description.hpp>
#include <string>
#include <vector>

namespace ns3
{

/** @return the long names of options, without dashes */
std::vector<std::string> NamesOf(const boost::program_options::options_description& options);

/** @return "did you mean --NAME? " for the name nearest to a misspelt one; empty if none is near */
std::string SuggestOption(const std::string& misspelt, const std::vector<std::string>& names);

} // namespace ns3

#endif /* NEAREST_OPTION_H */
