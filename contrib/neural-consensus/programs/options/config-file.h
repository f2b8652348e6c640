// SPDX-License-Identifier: MIT
#ifndef CONFIG_FILE_H
#define CONFIG_FILE_H

#include <boost/program_options/option.hpp>
#include <boost/program_options/options_description.hpp>
#include <map>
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

/** What the summary of a run knows beside its options. */
struct StoredRun
{
    std::map<std::string, std::string> hashes; //!< the SHA-256 of its models and inputs, by name
    std::string commit;                        //!< of the project; empty if it is not known
};

/**
 * Reads options from a file of lines NAME=VALUE. Comments begin with # or ;, values may be in
 * quotes, and a section may stand above all. Lines of ns-3's ConfigStore, `default NAME "VALUE"`
 * and `global NAME "VALUE"`, mean the same. The summary.json of a run stands for its options.
 *
 * @param path of the file
 * @param known options, whose names may be in other letter case; others are marked unregistered
 * @param stored where given, is filled in from a summary
 * @return the options in the file's order
 * @throws std::runtime_error in one line
 */
std::vector<boost::program_options::option> ReadConfigFile(
    const std::string& path,
    const boost::program_options::options_description& known,
    StoredRun* stored = nullptr);

} // namespace ns3

#endif /* CONFIG_FILE_H */
