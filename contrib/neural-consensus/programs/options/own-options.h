// SPDX-License-Identifier: MIT
#ifndef OWN_OPTIONS_H
#define OWN_OPTIONS_H

#include "script-options.h"

#include <boost/program_options/options_description.hpp>
#include <boost/program_options/variables_map.hpp>
#include <string>
#include <vector>

/**
 * @file
 * The options that a user's program adds: each GlobalValue that is not one of ns-3's, and those of
 * its script's CommandLine, if it has given one.
 */
namespace ns3
{

/**
 * Describes them in a group of their own, if there are any.
 * @param all the other options, to which they are added
 * @param script the user's own command line, or null
 * @throws std::invalid_argument if one has the name of another option
 */
void DescribeOwnOptions(boost::program_options::options_description& all,
                        const CommandLine* script);

/**
 * Hands the script each value that is not its default.
 * @return whether there was any
 */
bool PassToScript(const boost::program_options::variables_map& values, CommandLine& script);

/** @return --NAME=VALUE for PassToNs3(), of each GlobalValue whose value is not its default */
std::vector<std::string> ArgumentsOfOwnOptions(const boost::program_options::variables_map& values);

} // namespace ns3

#endif /* OWN_OPTIONS_H */
