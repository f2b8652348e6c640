// SPDX-License-Identifier: MIT
#ifndef ALLOW_CODE_H
#define ALLOW_CODE_H

#include <boost/program_options/parsers.hpp>
#include <boost/program_options/variables_map.hpp>
#include <string>

/**
 * @file
 * The file of `--config` may come from others, so it starts code only if the command line has
 * `--allow-code`. Each program with `--config` describes this switch.
 */
namespace ns3
{

constexpr const char* ALLOW_CODE_HELP =
    "lets the file of --config start Python, TorchScript or other programs";

/**
 * Refuses a setting of the file that starts code, unless the command line allows it.
 * @param values with those of the command line
 * @param name of the option in the file
 * @param value of that option
 * @throws std::runtime_error in one line
 */
void RequireAllowedCode(const boost::program_options::variables_map& values,
                        const std::string& name,
                        const std::string& value);

/**
 * Calls RequireAllowedCode() for each setting that names a model in Python or TorchScript, unless
 * the command line overrides it. The file cannot give itself the permission.
 * @param file the settings of `--config`
 * @param values of the command line alone
 */
void CheckCodeIn(const boost::program_options::parsed_options& file,
                 const boost::program_options::variables_map& values);

} // namespace ns3

#endif /* ALLOW_CODE_H */
