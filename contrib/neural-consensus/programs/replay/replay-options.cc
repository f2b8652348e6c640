#include "replay-options.h"

#include "deadlines-file.h"
#include "model/codec/format.h"
#include "model/codec/table-cells.h"
#include "model/codec/table-columns.h"
#include "model/codec/text-table.h"
#include "model/codec/text-values.h"
#include "model/detector/neural/detector-request.h"
#include "model/detector/neural/shipped-file.h"
#include "programs/files/line-reader.h"
#include "programs/options/allow-code.h"
#include "programs/options/option-kinds.h"
#include "programs/options/option-values.h"
#include "programs/options/program.h"
#include "programs/options/taken-files.h"

#include <algorithm>
#include <boost/program_options.hpp>
#include <iomanip>
#include <limits>
#include <set>
#include <sstream>
#include <stdexcept>
#include <utility>

namespace ns3
{

namespace po = boost::program_options;

namespace
{

/** More detectors at once are a slip of the pen: a sweep of sweeps. */
constexpr std::size_t MOST_DETECTORS = 10000;

/** The options as text, before they are read. */
struct RawOptions
{
    std::string config, crashPhase, crashEvery, warmUp, at, equalRates;
    std::vector<std::string> detectors;
};

po::options_description
Describe(RawOptions& raw, ReplayOptions& options)
{
    po::options_description all("Options", 100);
    auto add = all.add_options();
    add("help,h",
        po::bool_switch(&options.help),
        "show this help and exit; --version shows the version");
    add("config",
        Text(raw.config, "FILE"),
        "INI file with these options, one NAME=VALUE a line; the command line overrides it");
    add("allow-code", po::bool_switch(), ALLOW_CODE_HELP);
    add("recording", Text(options.trace, "FILE"), "recording of heartbeats to replay");
    add("detector",
        po::value<std::vector<std::string>>(&raw.detectors)->value_name("NAMES"),
        "NAME[:key=value,...][,NAME...], any number of times, all on the same arrivals; "
        "key=a/b/c tries several values, with several such keys all combinations");
    add("deadlines",
        Text(options.deadlines, "FILE"),
        "CSV file with the columns observer,target,seq,wait_s: how long to wait after each "
        "heartbeat. It is scored as the detector deadlines");
    add("equal-rates",
        Text(raw.equalRates, "N/N..."),
        "tune each detector to these false positives per pair-hour, and compare their detection "
        "times; the output files then have the tuned settings");
    add("crash-phase",
        Text(raw.crashPhase, "WHEN", "uniform"),
        "when the assumed crash follows a heartbeat: uniform (at any time until the next one) or "
        "after-send");
    add("crash-every",
        Text(raw.crashEvery, "N", "1"),
        "assume a crash only after every Nth heartbeat, which is faster with many settings");
    add("warmup",
        Text(raw.warmUp, "N", "0"),
        "first heartbeats of each pair, which detectors receive but are not scored on");
    add("qos",
        Text(options.qos, "FILE"),
        "CSV file to write: quality of service of each pair and detector");
    add("suspicions",
        Text(options.suspicions, "FILE"),
        "CSV file to write: when each detector began and ceased to suspect each peer");
    add("inputs",
        Text(options.inputs, "FILE"),
        "CSV file to write: the inputs of the forecast after each heartbeat, and how late the "
        "next one was");
    add("heartbeats",
        Text(options.heartbeats, "FILE"),
        "CSV file to write: the recording as it is read, on one clock, with a row for each lost "
        "heartbeat and without the gaps between sessions");
    add("at",
        Text(raw.at, "FILE"),
        "times by the observer's clock, one in seconds a line; with --levels");
    add("levels",
        Text(options.levels, "FILE"),
        "CSV file to write: each detector's level at the times of --at");
    add("quiet", po::bool_switch(&options.quiet), "print neither progress nor results");
    return all;
}

std::string
HelpText(const po::options_description& described)
{
    std::ostringstream help;
    help
        << "Usage: replay-detectors --recording=FILE --detector=NAME[:key=value,...] [OPTION...]\n"
           "Runs failure detectors on a recording of heartbeats. Prints the detection time and "
           "the\n"
           "false-positive rate of each detector and setting, over all pairs of observer and\n"
           "target.\n\n"
           "FILE is a heartbeats.csv, as consensus-scenario --heartbeat-trace writes it, with the\n"
           "columns observer,target,seq,sent_s,arrived_s in the order of sending; the first two\n"
           "may be left out where there is one pair. arrived_s is empty where a heartbeat was\n"
           "lost, and a missing number counts as lost. Clocks that differ are aligned, and gaps\n"
           "between sessions are left out (doc/reference/files.md). If only one direction is\n"
           "recorded, a clock offset of under 1 s cannot be told from a delay, and stays.\n\n"
           "Detectors and keys:\n";
    for (const std::string& name : detection::FailureDetectorNames())
    {
        help << "  " << std::left << std::setw(23) << name
             << codec::Join(detection::FailureDetectorKeys(name)) << '\n';
    }
    help
        << "In a replay, adr uses only its timeout.\n"
           "All of them take gossip=K, which suspects a peer when K of its observers report a\n"
           "suspicion.\n"
           "period, and first of phi, are by default the pair's median time between two sendings;\n"
           "floor is 1.1 times that.\n"
           "Times have a unit (500ms, 2s) or are seconds. In doc/reference, detectors.md\n"
           "describes the detectors, options.md has their defaults, and files.md the files.\n\n"
        << described
        << "\n"
           "Exit status: 0, or 2 after an error\n";
    return help.str();
}

/** Puts every value of a swept key in turn, for each combination of those before. */
void
Expand(const detection::DetectorSpec& swept, std::vector<detection::DetectorSpec>& all)
{
    std::vector<detection::DetectorSpec> combinations{{swept.name, {}}};
    for (const auto& [key, values] : swept.parameters)
    {
        std::vector<detection::DetectorSpec> next;
        for (const auto& before : combinations)
        {
            for (std::size_t begin = 0; begin <= values.size();)
            {
                // A file's name has slashes of its own.
                const std::size_t slash =
                    key == "model" || key == "forecast" ? values.size() : values.find('/', begin);
                const std::size_t end = std::min(slash, values.size());
                next.push_back(before);
                next.back().parameters[key] = values.substr(begin, end - begin);
                begin = end + 1;
            }
        }
        combinations = std::move(next);
        if (combinations.size() > MOST_DETECTORS)
        {
            break;
        }
    }
    all.insert(all.end(), combinations.begin(), combinations.end());
    if (all.size() > MOST_DETECTORS)
    {
        throw std::invalid_argument(
            Format("option --detector: more than {} combinations of values: expected fewer",
                   MOST_DETECTORS));
    }
}

std::vector<Nanos>
ReadTimes(const std::string& path)
{
    LineReader lines(path, "a file with one time in seconds a line");
    codec::TextTable marks(lines.Lines()); // knows decimal commas
    std::vector<Nanos> times;
    std::string unit;
    bool hasHeader = false;
    for (std::string_view line; lines.Next(line);)
    {
        const std::size_t comment = line.find_first_not_of("# ");
        if (times.empty() && !hasHeader && line.substr(0, 1) == "#" && comment < line.size())
        {
            // As numpy.savetxt() writes a header.
            const codec::TableColumns header({codec::Trimmed(line.substr(comment))}, {"time_s"});
            unit = header.AreThere() ? header.Unit(0) : unit;
        }
        line = codec::Trimmed(line.substr(0, line.find('#')));
        if (line.size() > 1 && line.front() == '"' && line.back() == '"')
        {
            line = line.substr(1, line.size() - 2);
        }
        if (line.empty())
        {
            continue;
        }
        if (times.empty() && !hasHeader)
        {
            const codec::TableColumns header({line}, {"time_s"});
            hasHeader = header.AreThere();
            if (hasHeader)
            {
                unit = header.Unit(0);
                continue;
            }
        }
        const auto time = codec::ParseTimeCell(marks, line, unit);
        if (!time)
        {
            lines.Refuse("\"" + std::string(line.substr(0, 40)) + "\" is no time",
                         "seconds, as 1.250000000");
        }
        times.push_back(*time);
    }
    std::ranges::sort(times);
    return times;
}

std::vector<double>
ReadRates(const std::string& text)
{
    std::vector<double> rates;
    std::istringstream parts(text);
    for (std::string part; std::getline(parts, part, '/');)
    {
        rates.push_back(
            ReadNumberValue("equal-rates", part, 0, 1e6, "false positives an hour, as 3/30"));
    }
    return rates;
}

void
CheckOutputs(const RawOptions& raw, const ReplayOptions& options)
{
    TakenFiles files;
    files.Read({raw.config, options.trace, raw.at, options.deadlines});
    for (const detection::DetectorSpec& spec : options.setup.detectors)
    {
        for (const auto& [key, value] : spec.parameters)
        {
            if (key == "model" || key == "forecast")
            {
                files.Read({value});
            }
        }
    }
    files.Write("qos", options.qos);
    files.Write("levels", options.levels);
    files.Write("inputs", options.inputs);
    files.Write("heartbeats", options.heartbeats);
    files.Write("suspicions", options.suspicions);
}

void
ReadSetup(const RawOptions& raw, ReplayOptions& options)
{
    if (options.trace.empty())
    {
        throw std::invalid_argument("option --recording: expected a recording of heartbeats");
    }
    options.trace = neural::OwnOrShippedFile(options.trace);
    options.setup.detectors = ReadSweeps(raw.detectors);
    for (const detection::DetectorSpec& spec : options.setup.detectors)
    {
        if (spec.name == DeadlinesFile::DETECTOR && options.deadlines.empty())
        {
            throw std::invalid_argument("option --detector: deadlines needs --deadlines=FILE");
        }
    }
    const bool onlyConverts = !(options.inputs + options.heartbeats).empty() &&
                              (raw.equalRates + options.qos + options.suspicions + raw.at).empty();
    if (options.setup.detectors.empty() && options.deadlines.empty() && !onlyConverts)
    {
        throw std::invalid_argument("option --detector: expected one detector at least, as "
                                    "fixed-timeout:timeout=500ms");
    }
    options.equalRates = ReadRates(raw.equalRates);
    if (raw.crashPhase != "uniform" && raw.crashPhase != "after-send")
    {
        RefuseValue("crash-phase", raw.crashPhase, "uniform or after-send");
    }
    options.setup.crashPhase = raw.crashPhase == "uniform" ? detection::CrashPhase::UNIFORM
                                                           : detection::CrashPhase::AFTER_SEND;
    options.setup.crashEvery = ReadCountValue("crash-every", raw.crashEvery, 1, 1000000);
    options.setup.warmUp =
        ReadCountValue("warmup", raw.warmUp, 0, std::numeric_limits<uint32_t>::max());
    if (raw.at.empty() != options.levels.empty())
    {
        throw std::invalid_argument("options --at and --levels: expected both or neither, FILE "
                                    "with times and FILE to write");
    }
    if (!raw.at.empty())
    {
        options.setup.at = ReadTimes(raw.at);
    }
    CheckOutputs(raw, options);
}

} // namespace

bool
ReplayOptions::Replays() const
{
    return !setup.detectors.empty() || !deadlines.empty() || !inputs.empty();
}

std::vector<detection::DetectorSpec>
ReadSweeps(const std::vector<std::string>& texts)
{
    std::vector<detection::DetectorSpec> all;
    for (const std::string& text : SplitDetectors(texts))
    {
        Expand(detection::ParseDetectorSpec(text), all);
    }
    std::set<std::pair<std::string, detection::DetectorParameters>> known;
    for (const auto& spec : all)
    {
        if (spec.name != DeadlinesFile::DETECTOR) // whose keys its file checks
        {
            detection::MakeFailureDetector(spec.name, spec.parameters); // refuses what cannot be
        }
        if (!known.emplace(spec.name, spec.parameters).second)
        {
            throw std::invalid_argument("option --detector: " + spec.name +
                                        " is given more than once with the same values");
        }
    }
    return all;
}

ReplayOptions
ParseReplayOptions(int argc, char* argv[])
{
    ReplayOptions options;
    RawOptions raw;
    const po::options_description described = Describe(raw, options);
    ParseOptions(argc, argv, described);
    if (options.help)
    {
        options.helpText = HelpText(described);
        return options;
    }
    ReadSetup(raw, options);
    return options;
}

} // namespace ns3
