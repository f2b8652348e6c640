// SPDX-License-Identifier: MIT
#ifndef RETIRED_OPTIONS_H
#define RETIRED_OPTIONS_H

#include <boost/program_options/option.hpp>
#include <boost/program_options/options_description.hpp>
#include <string>
#include <vector>

namespace ns3
{

/**
 * Lets a stored INI file or summary open although it names options, attributes or keys that no
 * program has any more. A line on the standard error names each one that had an effect.
 * @param options of the file
 * @param known options of the program
 * @param path of the file, for that line
 */
void MigrateRetiredOptions(std::vector<boost::program_options::option>& options,
                           const boost::program_options::options_description& known,
                           const std::string& path);

} // namespace ns3

#endif /* RETIRED_OPTIONS_H */
