// SPDX-License-Identifier: MIT
#include "script-options.h"

#include <cstdio>
#include <regex>
#include <sstream>
#include <stdexcept>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

namespace ns3
{

namespace
{

/** A CommandLine ends the program at a value that it cannot read, so a child tries it first. */
bool
TakesArguments(CommandLine& script, const std::vector<std::string>& arguments)
{
    std::fflush(nullptr);
    const pid_t child = fork();
    if (child == 0)
    {
        close(STDOUT_FILENO);
        close(STDERR_FILENO);
        const rlimit noCore{};
        setrlimit(RLIMIT_CORE, &noCore);
        script.Parse(arguments);
        _exit(0);
    }
    int status = 0;
    return child < 0 || waitpid(child, &status, 0) < 0 || status == 0;
}

} // namespace

/** A CommandLine shows its options only in its help, where SEM reads them, too. */
std::vector<OwnOption>
OptionsOfScript(const CommandLine& script)
{
    std::stringstream help;
    script.PrintHelp(help);
    std::string line;
    while (std::getline(help, line) && line != "Program Options:")
    {
    }
    std::vector<OwnOption> options;
    const std::regex start(R"( {4}--([^\s]+?):\s+(.*))");
    while (std::getline(help, line) && line != "Program arguments:" && line != "General Arguments:")
    {
        if (std::smatch parts; std::regex_match(line, parts, start))
        {
            options.push_back({parts[1], parts[2], ""});
        }
        else if (!options.empty() && !line.empty())
        {
            options.back().help += ' ' + line;
        }
    }
    for (OwnOption& option : options)
    {
        const std::size_t bracket = (' ' + option.help).rfind(" [");
        if (bracket != std::string::npos && option.help.ends_with(']'))
        {
            option.byDefault = option.help.substr(bracket + 1, option.help.size() - bracket - 2);
            option.help.resize(bracket > 0 ? bracket - 1 : 0);
        }
        option.isSwitch = option.byDefault == "true" || option.byDefault == "false";
    }
    return options;
}

void
SetOptionOfScript(CommandLine& script, const OwnOption& option, const std::string& value)
{
    // ns-3 would read "20 ms" up to the blank, and so as 20 s.
    const std::regex quantity(R"(([-+]?[\d.]+(?:e[-+]?\d+)?) ?([A-Za-z/]+))");
    std::smatch parts;
    const bool isQuantity =
        std::regex_match(option.byDefault, quantity) && std::regex_match(value, parts, quantity);
    const std::string& name = option.name;
    const std::vector<std::string> arguments{
        "script",
        "--" + name + "=" + (isQuantity ? parts.str(1) + parts.str(2) : value)};
    if (!TakesArguments(script, arguments))
    {
        throw std::invalid_argument("option --" + name + ": the program cannot read '" + value +
                                    "': expected a value like its default in --help");
    }
    script.Parse(arguments);
}

} // namespace ns3
