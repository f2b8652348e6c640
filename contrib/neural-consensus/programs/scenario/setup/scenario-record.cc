// SPDX-License-Identifier: MIT
#include "scenario-record.h"

#include "programs/files/run-files.h"
#include "programs/options/config-file.h"

#include "ns3/protocol-helper.h"

#include <algorithm>
#include <boost/program_options/parsers.hpp>
#include <map>
#include <set>

namespace ns3
{

namespace po = boost::program_options;

namespace
{

/** What says nothing about a run, but about its files. */
const std::set<std::string> LEFT_OUT{"out",
                                     "config",
                                     "allow-code",
                                     "allow-unused",
                                     "preset",
                                     "quiet",
                                     "brief",
                                     "verbose",
                                     "help",
                                     "netanim"};

/** @return the texts of an option that may be given several times, or its one text */
std::vector<std::string>
TextsOf(const po::variable_value& value)
{
    if (const auto* text = boost::any_cast<std::string>(&value.value()))
    {
        return {*text};
    }
    if (const auto* flag = boost::any_cast<bool>(&value.value()))
    {
        return {*flag ? "true" : "false"};
    }
    const auto* list = boost::any_cast<std::vector<std::string>>(&value.value());
    return list ? *list : std::vector<std::string>();
}

/** @return whether `neural-consensus adapt` needs this option of a run to simulate its cluster */
bool
DescribesDeployment(const std::string& option)
{
    static const std::set<std::string> ofOneRun{"act-on",
                                                "check-invariants",
                                                "detector",
                                                "duration",
                                                "load-start",
                                                "model",
                                                "operation",
                                                "random-faults",
                                                "request-at-faults",
                                                "stalls-stretch",
                                                "stretch",
                                                "voters",
                                                "warm-up"};
    const auto isItsFile = [&option](const RunFile& file) { return option == file.option; };
    return !ofOneRun.contains(option) && !option.starts_with("fault") &&
           std::ranges::none_of(RunFiles(), isItsFile);
}

} // namespace

std::string
ShellWord(const std::string& text)
{
    constexpr const char* PLAIN = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                                  "%+,-./:=@_";
    std::string quoted = text;
    if (text.find_first_not_of(PLAIN) != std::string::npos)
    {
        for (std::size_t at = 0; (at = quoted.find('\'', at)) != std::string::npos; at += 4)
        {
            quoted.replace(at, 1, "'\\''");
        }
        quoted = '\'' + quoted + '\'';
    }
    return quoted;
}

std::string
ShellOption(const std::string& name, const std::string& value)
{
    return " --" + name + "=" + ShellWord(value);
}

std::set<std::string>
RecordOptions(const po::options_description& description,
              const po::variables_map& values,
              const std::vector<std::string>& forNs3,
              ScenarioOptions& options)
{
    po::variables_map defaults; // a value given may be the default one, as from summary.json
    po::store(po::command_line_parser(std::vector<std::string>()).options(description).run(),
              defaults);
    std::map<std::string, std::vector<std::string>> recorded;
    for (const auto& [name, zero] : IMPAIRMENTS_OF_TOPOLOGY)
    {
        recorded[name] = {zero};
    }
    for (const auto& [name, value] : values)
    {
        recorded[name] = TextsOf(value);
    }
    recorded["nodes"] = {std::to_string(options.topology.servers)};
    // Another program has another default.
    const bool namesProtocol = !RegisteredProtocolNames().empty() && !values.contains("servers");
    if (namesProtocol)
    {
        recorded["protocol"] = {options.protocol};
    }
    // Without --nodes, powers and regions give the number of servers.
    const bool hasOtherCount =
        values.contains("powers") || options.topology.name.starts_with("wan:");
    std::string& deployment = options.deployment.emplace();
    std::set<std::string> changed;
    const auto addToCommands = [&](const std::string& name, const std::string& option) {
        changed.insert(name);
        options.command += option;
        deployment += DescribesDeployment(name) ? option : "";
    };
    for (const auto& [name, texts] : recorded)
    {
        if (LEFT_OUT.contains(name))
        {
            continue;
        }
        const bool isGiven = values.contains(name) || (name == "protocol" && namesProtocol);
        const bool isDefault =
            !isGiven || (defaults.contains(name) && TextsOf(defaults[name]) == texts &&
                         !(name == "nodes" && hasOtherCount));
        const bool isSwitch = description.find(name, false).semantic()->max_tokens() == 0;
        for (const std::string& text : texts)
        {
            options.record.emplace_back(name, text);
            if (!isDefault)
            {
                addToCommands(name, isSwitch ? " --" + name : ShellOption(name, text));
            }
        }
    }
    for (const std::string& argument : forNs3)
    {
        const auto equals = argument.find('=');
        if (argument.starts_with("--ns3::") && equals != std::string::npos)
        {
            const std::string name = argument.substr(2, equals - 2);
            options.record.emplace_back(name, argument.substr(equals + 1));
            addToCommands(name, ShellOption(name, argument.substr(equals + 1)));
        }
    }
    return changed;
}

} // namespace ns3
