// SPDX-License-Identifier: MIT
#ifndef NS3_COMMAND_LINE_H
#define NS3_COMMAND_LINE_H

#include <boost/program_options/option.hpp>
#include <boost/program_options/options_description.hpp>
#include <optional>
#include <string>
#include <vector>

/**
 * @file
 * The forms of ns3::CommandLine, for programs whose options Boost reads. Tools such as SEM take the
 * options and their defaults from --PrintHelp, and pass all of them back as --NAME=VALUE.
 */
namespace ns3
{

/** @return the default of an option as it is typed, `false` for a switch; nothing if it has none */
std::optional<std::string> DefaultTextOf(const boost::program_options::option_description& option);

/**
 * @return the text of --PrintHelp. An option without a default shows the default None. So do all
 *         options of a program that has --config, whose defaults are a part of their descriptions.
 */
std::string HelpInFormOfNs3(const std::string& program,
                            const boost::program_options::options_description& options);

/**
 * Removes the arguments that Boost would refuse or misread: switches with a value, as --pcap=true,
 * and options with the value None, which count as not given.
 * @return those of the switches that have to be stored
 */
std::vector<boost::program_options::option> TakeFormsOfNs3(
    std::vector<std::string>& arguments,
    const boost::program_options::options_description& options);

} // namespace ns3

#endif /* NS3_COMMAND_LINE_H */
