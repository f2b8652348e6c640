// SPDX-License-Identifier: MIT
#include "allow-code.h"

#include "model/detector/neural/scorer-factory.h"

#include <algorithm>
#include <boost/algorithm/string/classification.hpp>
#include <boost/algorithm/string/split.hpp>
#include <boost/program_options/options_description.hpp>
#include <stdexcept>
#include <vector>

namespace ns3
{

namespace po = boost::program_options;

namespace
{

/** Looks at each word, so it needs to know neither the options nor the syntax of their values. */
bool
NamesCode(const std::string& value)
{
    std::vector<std::string> words;
    boost::split(words, value, !(boost::is_alnum() || boost::is_any_of("._-/")));
    return std::ranges::any_of(words, neural::HasNameOfCode);
}

bool
IsOverridden(const std::string& name,
             const po::options_description& options,
             const po::variables_map& values)
{
    return values.contains(name) && !values[name].defaulted() &&
           !options.find(name, false).semantic()->is_composing();
}

std::string
FileIn(const po::variables_map& values)
{
    return "configuration " + values["config"].as<std::string>();
}

} // namespace

void
RequireAllowedCode(const po::variables_map& values,
                   const std::string& name,
                   const std::string& value)
{
    if (!values.contains("allow-code") || !values["allow-code"].as<bool>())
    {
        throw std::runtime_error(FileIn(values) + ": " + name + " = " + value +
                                 " runs code: add --allow-code if you trust the file");
    }
}

void
CheckCodeIn(const po::parsed_options& file, const po::variables_map& values)
{
    for (const po::option& option : file.options)
    {
        const std::string& name = option.string_key;
        if (name == "allow-code")
        {
            throw std::runtime_error(FileIn(values) + ": allow-code: expected on the command line");
        }
        for (const std::string& value : option.value)
        {
            if (name != "out" && NamesCode(value) && !IsOverridden(name, *file.description, values))
            {
                RequireAllowedCode(values, name, value);
            }
        }
    }
}

} // namespace ns3
