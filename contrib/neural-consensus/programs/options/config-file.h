// SPDX-License-Identifier: MIT
#ifndef CONFIG_FILE_H
#define CONFIG_FILE_H

#include <boost/program_options/option.hpp>
#include <boost/program_options/options_description.hpp>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{

/**
 * Options that a topology chooses unless they are given. A summary then has these values for them,
 * so only its command tells whether a 0 was given.
 */
constexpr std::pair<const char*, const char*> IMPAIRMENTS_OF_TOPOLOGY[] = {{"jitter", "0s"},
                                                                           {"loss", "0"},
                                                                           {"burst-loss", "0"}};

/**
 * Reads options from a file of lines NAME=VALUE. Comments begin with # or ;, values may be in
 * quotes, and a section may stand above all. Lines of ns-3's ConfigStore, `default NAME "VALUE"`
 * and `global NAME "VALUE"`, mean the same. The summary.json of a run stands for its options.
 *
 * @param path of the file
 * @param known options, whose names may be in other letter case; others are marked unregistered
 * @return the options in the file's order
 * @throws std::runtime_error in one line
 */
std::vector<boost::program_options::option> ReadConfigFile(
    const std::string& path,
    const boost::program_options::options_description& known);

} // namespace ns3

#endif /* CONFIG_FILE_H */
