// SPDX-License-Identifier: MIT
#ifndef SCENARIO_RECORD_H
#define SCENARIO_RECORD_H

#include "scenario-options.h"

#include <boost/program_options/options_description.hpp>
#include <boost/program_options/variables_map.hpp>
#include <set>
#include <string>
#include <vector>

namespace ns3
{

/** @return the text with the quotes that a shell needs */
std::string ShellWord(const std::string& text);

/** @return a space and `--name=value`, with the quotes that a shell needs */
std::string ShellOption(const std::string& name, const std::string& value);

/**
 * Notes for summary.json what a run was told, but where results go and how they are shown: each
 * option with its value, and the command that says the same.
 *
 * @param description of all options
 * @param values that they have
 * @param forNs3 what was handed on to ns3::CommandLine
 * @param options whose `record`, `command` and `deployment` are filled in
 * @return the names of the options that differ from their defaults
 */
std::set<std::string> RecordOptions(const boost::program_options::options_description& description,
                                    const boost::program_options::variables_map& values,
                                    const std::vector<std::string>& forNs3,
                                    ScenarioOptions& options);

} // namespace ns3

#endif /* SCENARIO_RECORD_H */
