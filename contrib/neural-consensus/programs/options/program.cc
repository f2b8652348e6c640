#include "program.h"

#include "allow-code.h"
#include "config-file.h"
#include "model/codec/text-table.h"
#include "model/codec/text-values.h"
#include "model/detector/neural/shipped-file.h"
#include "nearest-option.h"
#include "ns3-command-line.h"
#include "repeated-settings.h"
#include "retired-options.h"

#include "ns3/simulator.h"

#include <algorithm>
#include <boost/program_options.hpp>
#include <exception>
#include <filesystem>
#include <iostream>
#include <new>
#include <set>
#include <sstream>
#include <stdexcept>

namespace ns3
{

namespace po = boost::program_options;

namespace
{

std::string
InOneLine(std::string message)
{
    std::ranges::replace(message, '\n', ' ');
    return message;
}

po::parsed_options
ParseConfigFile(const std::string& path,
                const po::options_description& options,
                bool allowUnknown,
                StoredRun* stored = nullptr)
{
    po::parsed_options parsed(&options);
    parsed.options = ReadConfigFile(neural::OwnOrShippedFile(path), options, stored);
    MigrateRetiredOptions(parsed.options, options, path);
    for (const po::option& option : parsed.options)
    {
        if (option.unregistered && !allowUnknown)
        {
            throw std::runtime_error("configuration " + path + ": unknown option '" +
                                     option.string_key +
                                     "': " + SuggestOption(option.string_key, NamesOf(options)) +
                                     "expected lines NAME=VALUE with options as --help lists "
                                     "them");
        }
    }
    return parsed;
}

/** @return the file with the options of a preset */
std::string
PresetFile(const std::string& name)
{
    const std::set<std::string> known = neural::ShippedNames("configs/presets", ".ini");
    if (!known.contains(name))
    {
        throw std::runtime_error("option --preset: unknown '" + name + "': expected one of " +
                                 codec::Join(known));
    }
    return neural::ShippedFile("configs/presets/" + name + ".ini");
}

/** @return the options of an INI file that the program has not described */
std::vector<std::string>
UnknownIn(const po::parsed_options& parsed)
{
    std::vector<std::string> unknown;
    for (const po::option& option : parsed.options)
    {
        if (option.unregistered)
        {
            const std::string value = option.value.empty() ? "" : "=" + option.value.front();
            unknown.push_back("--" + option.string_key + value);
        }
    }
    return unknown;
}

/** Boost refuses a described option that one file or command line has twice, but ns-3 does not. */
void
WarnOfRepeatedOptions(const std::vector<std::string>& unknown)
{
    std::vector<std::string> settings;
    for (std::size_t i = 0; i < unknown.size(); ++i)
    {
        if (unknown[i] == "--seed" && i + 1 < unknown.size())
        {
            settings.push_back("--seed=" + unknown[i + 1]);
        }
        else if (unknown[i].starts_with("--RngRun="))
        {
            settings.push_back("--seed" + unknown[i].substr(unknown[i].find('=')));
        }
        else if (unknown[i].starts_with("--"))
        {
            settings.push_back(unknown[i]);
        }
    }
    WarnOfRepeatedSettings(settings);
}

} // namespace

const char*
CauseOf(const std::exception& error)
{
    return dynamic_cast<const std::bad_alloc*>(&error) ? "out of memory" : error.what();
}

int
RunProgram(const char* name, const std::function<int()>& body, const char* memoryHint)
{
    struct SimulationEnd
    {
        ~SimulationEnd()
        {
            Simulator::Destroy();
        }
    } const end;

    try
    {
        const int status = body();
        if (!std::cout.flush())
        {
            throw std::runtime_error("cannot write to the standard output: not everything could be "
                                     "written; is the disk full?");
        }
        return status;
    }
    catch (const VersionAsked&)
    {
        std::cout << name << ' ' << NC_VERSION << std::endl;
        return 0;
    }
    catch (const HelpAsked& help)
    {
        std::cout << help.text << std::flush;
        return 0;
    }
    catch (const std::bad_alloc& e) // no string can be made now
    {
        std::cerr << name << ": " << CauseOf(e) << memoryHint << std::endl;
        return EXIT_USER_ERROR;
    }
    catch (const std::exception& e)
    {
        std::cout.flush();
        std::cerr << name << ": " << InOneLine(e.what()) << std::endl;
        return EXIT_USER_ERROR;
    }
}

namespace
{

po::variables_map
ParseAndStore(int argc,
              char* argv[],
              const po::options_description& options,
              std::vector<std::string>* unknown,
              TypedOptions* typed,
              StoredRun* stored)
{
    namespace style = po::command_line_style;
    std::vector<std::string> arguments(argv + std::min(argc, 1), argv + argc);
    if (std::ranges::contains(arguments, "--PrintHelp"))
    {
        throw HelpAsked{HelpInFormOfNs3(std::filesystem::path(argv[0]).filename(), options)};
    }
    if (std::ranges::contains(arguments, "--version"))
    {
        throw VersionAsked();
    }
    const std::vector<po::option> switches = TakeFormsOfNs3(arguments, options);
    po::command_line_parser parser(arguments);
    parser.options(options);
    parser.style(style::unix_style & ~style::allow_guessing);
    // Without described positions a stray word would be dropped silently.
    const po::positional_options_description noPositions;
    if (unknown)
    {
        parser.allow_unregistered();
    }
    else
    {
        parser.positional(noPositions);
    }

    po::variables_map values;
    po::parsed_options commandLine = parser.run();
    commandLine.options.insert(commandLine.options.end(), switches.begin(), switches.end());
    po::store(commandLine, values);
    for (std::size_t i = 0; typed && i < commandLine.options.size(); ++i)
    {
        const po::option& option = commandLine.options[i];
        std::vector<std::string>& texts = (*typed)[option.string_key];
        texts.insert(texts.end(), option.value.begin(), option.value.end());
    }
    const auto take = [&](const po::parsed_options& file) {
        po::store(file, values); // what is there already wins, and lists grow
        if (unknown)
        {
            const std::vector<std::string> left = UnknownIn(file);
            WarnOfRepeatedOptions(left);
            unknown->insert(unknown->begin(), left.begin(), left.end()); // in ns-3, the last wins
        }
    };
    if (options.find_nothrow("config", false) && values.contains("config"))
    {
        const po::parsed_options file = ParseConfigFile(values["config"].as<std::string>(),
                                                        options,
                                                        unknown != nullptr,
                                                        stored);
        CheckCodeIn(file, values);
        take(file);
    }
    if (options.find_nothrow("preset", false) && values.contains("preset"))
    {
        po::parsed_options preset = ParseConfigFile(PresetFile(values["preset"].as<std::string>()),
                                                    options,
                                                    unknown != nullptr);
        // One's own detectors come in place of those of the preset.
        const auto isGiven = [&](const po::option& option) {
            return values.contains(option.string_key) && !values[option.string_key].defaulted();
        };
        std::erase_if(preset.options, isGiven);
        take(preset);
    }
    if (unknown)
    {
        const auto left = po::collect_unrecognized(commandLine.options, po::include_positional);
        WarnOfRepeatedOptions(left);
        unknown->insert(unknown->end(), left.begin(), left.end());
    }
    return values;
}

} // namespace

po::variables_map
ParseOptions(int argc,
             char* argv[],
             const po::options_description& options,
             std::vector<std::string>* unknown,
             TypedOptions* typed,
             StoredRun* stored)
{
    try
    {
        po::variables_map values = ParseAndStore(argc, argv, options, unknown, typed, stored);
        po::notify(values);
        return values;
    }
    catch (const po::unknown_option& e)
    {
        const std::string name = e.get_option_name();
        throw std::runtime_error(std::string(e.what()) + ": " +
                                 SuggestOption(name.substr(0, name.find('=')), NamesOf(options)) +
                                 "expected options and values as --help lists them");
    }
    catch (const po::error& e)
    {
        throw std::runtime_error(std::string(e.what()) +
                                 ": expected options and values as --help lists them");
    }
}

std::string
WriteConfig(const std::string& name, const po::options_description& options)
{
    constexpr std::size_t WIDTH = 98;
    std::ostringstream out;
    out << "# Options of " << name
        << " and their defaults, for --config=FILE. Take the # away from\n"
        << "# a line to set it; the command line wins.\n";
    for (const auto& option : options.options())
    {
        const std::string& key = option->long_name();
        if (key == "help" || key == "config" || key == "allow-code" || key == "write-config")
        {
            continue;
        }
        out << '\n';
        std::istringstream words(option->description());
        std::string line = "#";
        for (std::string word; words >> word; line += ' ' + word)
        {
            if (line.size() + 1 + word.size() > WIDTH)
            {
                out << line << '\n';
                line = "#";
            }
        }
        out << line << "\n#" << key << " = " << DefaultTextOf(*option).value_or("") << '\n';
    }
    return out.str();
}

std::istream&
operator>>(std::istream& in, WholeNumber& number)
{
    std::string text;
    in >> text;
    const std::optional<uint64_t> value = codec::ParseAs<uint64_t>(text);
    number.value = value.value_or(number.value);
    if (!value)
    {
        in.setstate(std::ios::failbit);
    }
    return in;
}

std::ostream&
operator<<(std::ostream& out, const WholeNumber& number)
{
    return out << number.value;
}

} // namespace ns3
