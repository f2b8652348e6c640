// SPDX-License-Identifier: MIT
#include "ns3-command-line.h"

#include "model/codec/text-table.h"

#include <boost/algorithm/string/replace.hpp>
#include <iomanip>
#include <sstream>
#include <stdexcept>
#include <utility>

namespace ns3
{

namespace po = boost::program_options;

namespace
{

/** Python's word for a missing value, which SEM passes. */
constexpr const char* NO_VALUE = "None";

bool
IsSwitch(const po::option_description& option)
{
    return option.semantic()->max_tokens() == 0;
}

bool
ReadSwitchValue(const std::string& name, const std::string& text)
{
    const std::string value = codec::LowerCase(text);
    if (value == "true" || value == "t" || value == "1")
    {
        return true;
    }
    if (value != "false" && value != "f" && value != "0")
    {
        throw std::runtime_error("option --" + name + " has the value '" + text +
                                 "': expected true or false");
    }
    return false;
}

} // namespace

std::optional<std::string>
DefaultTextOf(const po::option_description& option)
{
    if (IsSwitch(option))
    {
        return "false";
    }
    // The only way to a default's text: Boost shows it as NAME (=DEFAULT).
    const std::string shown = option.semantic()->name();
    const std::size_t begin = shown.rfind("(=");
    if (begin == std::string::npos)
    {
        return std::nullopt;
    }
    return shown.substr(begin + 2, shown.size() - begin - 3);
}

std::string
HelpInFormOfNs3(const std::string& program, const po::options_description& options)
{
    constexpr int NAME_WIDTH = 24;
    // SEM passes back what stands in brackets, which would override files and presets.
    const bool readsFiles = options.find_nothrow("config", false) != nullptr;
    std::ostringstream help;
    help << program << " [Program Options] [General Arguments]\n\nProgram Options:\n";
    for (const auto& option : options.options())
    {
        if (option->long_name() == "help")
        {
            continue;
        }
        // SEM reads one option from each line, and takes its last --NAME for the name.
        std::string text = boost::replace_all_copy(option->description(), "--", "");
        boost::replace_all(text, "\n", " ");
        boost::replace_all(text, "\t", "");
        std::optional<std::string> byDefault = DefaultTextOf(*option);
        if (readsFiles && byDefault)
        {
            text += IsSwitch(*option) ? "" : " (default: " + *byDefault + ")";
            byDefault.reset();
        }
        help << "    " << std::left << std::setw(NAME_WIDTH) << "--" + option->long_name() + ": "
             << text << " [" << byDefault.value_or(NO_VALUE) << "]\n";
    }
    help << "\nGeneral Arguments:\n"
         << "    --PrintHelp:            Print this help message.\n"
         << "    --help:                 Print examples, the values of all options, and what goes "
            "to ns-3.\n"
         << "    --version:              Print the version.\n";
    return help.str();
}

std::vector<po::option>
TakeFormsOfNs3(std::vector<std::string>& arguments, const po::options_description& options)
{
    std::vector<po::option> switches;
    std::vector<std::string> others;
    for (const std::string& argument : arguments)
    {
        const std::size_t equals = argument.find('=');
        const bool hasValue =
            argument.starts_with("--") && equals != std::string::npos && equals > 2;
        const std::string name = hasValue ? argument.substr(2, equals - 2) : "";
        const po::option_description* option =
            hasValue ? options.find_nothrow(name, false) : nullptr;
        const std::string value = hasValue ? argument.substr(equals + 1) : "";
        if (option != nullptr && value == NO_VALUE)
        {
            continue;
        }
        if (option == nullptr || !IsSwitch(*option))
        {
            others.push_back(argument);
        }
        else if (ReadSwitchValue(name, value))
        {
            others.push_back("--" + name);
        }
        else if (boost::any byDefault; option->semantic()->apply_default(byDefault))
        {
            // It overrides a file. A switch without a default is off only by its absence.
            switches.emplace_back(name, std::vector<std::string>{"false"});
        }
    }
    arguments = std::move(others);
    return switches;
}

} // namespace ns3
