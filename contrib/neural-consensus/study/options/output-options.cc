// SPDX-License-Identifier: MIT
#include "output-options.h"

#include "option-values.h"

#include <filesystem>
#include <map>
#include <string>
#include <vector>

namespace ns3
{

namespace
{

/** @return what the user has given for an option that takes one text or several */
std::vector<std::string>
GivenTexts(const boost::program_options::variable_value& option)
{
    if (const auto* several = boost::any_cast<std::vector<std::string>>(&option.value()))
    {
        return *several;
    }
    const auto* one = boost::any_cast<std::string>(&option.value());
    return one && !option.defaulted() ? std::vector{*one} : std::vector<std::string>();
}

/** @return the same for all spellings of a path, whose file need not exist; empty for no path */
std::filesystem::path
ResolvedPath(const std::string& name)
{
    std::error_code ignored;
    return std::filesystem::weakly_canonical(std::filesystem::absolute(name, ignored), ignored);
}

} // namespace

void
RefuseClashingOutputs(const boost::program_options::variables_map& values)
{
    std::map<std::filesystem::path, std::string> options; // by the file that each names
    for (const char* input : {"config",
                              "recording",
                              "deadlines",
                              "at",
                              "topology",
                              "data",
                              "model",
                              "forecast",
                              "report-rules"})
    {
        for (const std::string& name : GivenTexts(values[input]))
        {
            if (std::error_code ignored; std::filesystem::is_regular_file(name, ignored))
            {
                options.emplace(ResolvedPath(name), input);
            }
        }
    }
    for (const std::string output :
         {"out", "card", "history", "scores", "qos", "suspicions", "inputs", "levels"})
    {
        for (const std::string& name : GivenTexts(values[output]))
        {
            const std::filesystem::path file = ResolvedPath(name);
            std::string& other = options[file];
            const bool isInPlace = output == "out" && (other == "model" || other == "forecast");
            if (!file.empty() && !other.empty() && !isInPlace)
            {
                RefuseValue(output, name, "another file than those that are read or written");
            }
            other = output;
        }
    }
}

} // namespace ns3
