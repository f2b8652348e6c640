// SPDX-License-Identifier: MIT
// Exchanges heartbeats with other hosts, says which of them it suspects, and records what it heard.
#include "metrics-server.h"
#include "model/codec/text-values.h"
#include "watcher.h"

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <boost/asio/ip/host_name.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/program_options.hpp>
#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <map>
#include <set>
#include <stdexcept>
#include <sys/stat.h>
#include <system_error>
#include <unistd.h>

namespace
{

using namespace hosts;
using boost::asio::ip::tcp;
namespace po = boost::program_options;

struct Options
{
    std::string key, listen, record, disk, metrics, detector, period, name, size, keep;
    std::vector<std::string> peers;
    bool json{false};
};

po::options_description
Describe(Options& options)
{
    po::options_description all(
        "Usage: watch-hosts --key=FILE [option]... HOST[:PORT]...\n"
        "Exchanges heartbeats with hosts on which it runs, too, and says which of them it suspects",
        100);
    all.add_options()("help", "show this and leave")("version", "show the version and leave")(
        "key",
        po::value(&options.key)->value_name("FILE"),
        "a secret that all hosts share, of at least 16 bytes, in a file that only its owner can "
        "read; for example from\n"
        "(umask 077; head -c 32 /dev/urandom > FILE)")(
        "listen",
        po::value(&options.listen)->value_name("ADDRESS:PORT")->default_value("[::]:9700"),
        "where heartbeats arrive and leave; [::] is each address of IPv4 and IPv6")(
        "record",
        po::value(&options.record)->value_name("FILE"),
        "a recording to write or to continue, for "
        "replay-detectors and --topology; FILE.host has the "
        "stalls of this host and its disk")(
        "disk",
        po::value(&options.disk)->value_name("DIR"),
        "a folder on the server's disk, in which a small write is timed each second (default: "
        "the folder of the recording)")(
        "max-size",
        po::value(&options.size)->value_name("SIZE")->default_value("100MB"),
        "at which NAME.rec becomes NAME.DATE.rec, and a new file begins")(
        "keep",
        po::value(&options.keep)->value_name("N"),
        "delete all but the newest N of those earlier files (default: keep all)")(
        "detector",
        po::value(&options.detector)->value_name("NAME")->default_value("neural"),
        "the detector, as NAME[:key=value,...]; neural:false-positives=0.1 errs once in ten hours")(
        "period",
        po::value(&options.period)->value_name("TIME")->default_value("100ms"),
        "time between two heartbeats, best the same on all hosts")(
        "name",
        po::value(&options.name)->value_name("NAME")->default_value(boost::asio::ip::host_name()),
        "what the others call this host")("json",
                                          po::bool_switch(&options.json),
                                          "print a JSON object for each change")(
        "metrics",
        po::value(&options.metrics)->value_name("ADDRESS:PORT"),
        "answer requests of Prometheus there");
    return all;
}

tcp::endpoint
MetricsAt(const std::string& text)
{
    const Address::Found found = Address(text).Resolve();
    if (found.endpoints.empty())
    {
        throw std::invalid_argument(text + ": expected HOST:PORT that can be found (" +
                                    found.error + ")");
    }
    return {found.endpoints.front().address(), found.endpoints.front().port()};
}

/** systemd passes a credential as root's file with an access list, which shows as mode 0440. */
bool
IsPrivate(const std::string& path)
{
    struct stat status = {};
    const bool isKnown = stat(path.c_str(), &status) == 0;
    const bool isCredential =
        status.st_uid == 0 && status.st_gid == 0 && (status.st_mode & 0777) == 0440;
    return isKnown && ((status.st_mode & (S_IRWXG | S_IRWXO)) == 0 || isCredential);
}

std::string
ReadKey(const std::string& path)
{
    constexpr std::size_t SHORTEST = 16;
    constexpr std::size_t LONGEST = 1U << 20U;
    if (path.empty())
    {
        throw std::invalid_argument("option --key: expected a file with a secret of all hosts");
    }
    std::ifstream file(path, std::ios::binary);
    std::string key(LONGEST, '\0');
    if (!file.is_open() || file.read(key.data(), LONGEST).bad())
    {
        throw std::system_error(errno, std::generic_category(), "cannot read the key file " + path);
    }
    const auto size = static_cast<std::size_t>(file.gcount());
    if (size < SHORTEST || size == LONGEST)
    {
        throw std::invalid_argument("key file " + path + ": expected 16 bytes to 1 MB");
    }
    if (!IsPrivate(path))
    {
        throw std::invalid_argument("key file " + path +
                                    ": other users have access to it: run chmod 600 " + path);
    }
    return key.substr(0, size);
}

RecordingSettings
ReadRecording(const Options& options)
{
    RecordingSettings settings;
    settings.path = options.record;
    settings.disk = options.disk;
    if (!options.disk.empty() && options.record.empty())
    {
        throw std::invalid_argument("option --disk: expected --record, too");
    }
    if (std::error_code error;
        !options.disk.empty() && !std::filesystem::is_directory(options.disk, error))
    {
        throw std::invalid_argument("option --disk=" + options.disk + ": expected a folder" +
                                    (error ? " (" + error.message() + ")" : ""));
    }
    const std::size_t end = std::min(options.size.find_first_of("kKmMgG"), options.size.size());
    const std::string unit = boost::algorithm::to_lower_copy(options.size.substr(end));
    const std::map<std::string, double> units{{"kb", 1e3}, {"mb", 1e6}, {"gb", 1e9}};
    const auto number = ns3::codec::ParseAs<double>(options.size.substr(0, end));
    if (!units.contains(unit) || !number || !(*number >= 1 && *number <= 1e6))
    {
        throw std::invalid_argument("option --max-size=" + options.size +
                                    ": expected kB, MB or GB, such as 100MB");
    }
    settings.mostBytes = static_cast<uint64_t>(*number * units.at(unit));
    settings.keep = ns3::codec::ParseAs<std::size_t>(options.keep);
    if (!options.keep.empty() && settings.keep.value_or(0) == 0)
    {
        throw std::invalid_argument("option --keep=" + options.keep + ": expected 1 or more");
    }
    return settings;
}

WatcherSettings
Read(const Options& options)
{
    WatcherSettings settings;
    settings.key = ReadKey(options.key);
    settings.listen = Address(options.listen);
    settings.detector = options.detector;
    settings.recording = ReadRecording(options);
    settings.name = options.name;
    settings.json = options.json;
    const auto period = ns3::codec::ParseTime(options.period);
    if (!period || *period < std::chrono::milliseconds(1) || *period > std::chrono::minutes(1))
    {
        throw std::invalid_argument("option --period=" + options.period +
                                    ": expected 1ms to 60s, such as 100ms");
    }
    settings.period = *period;
    if (options.peers.empty())
    {
        throw std::invalid_argument("expected hosts to watch, such as server-2 server-3");
    }
    std::set<std::string> names{options.name};
    for (const std::string& peer : options.peers)
    {
        if (!names.insert(settings.peers.emplace_back(peer).host).second)
        {
            throw std::invalid_argument(peer + ": expected each other host once, and not this one");
        }
    }
    return settings;
}

/** Neither a reader that goes away nor a limit of the size of files may end the process. */
void
GuardOutputs()
{
    std::signal(SIGPIPE, SIG_IGN);
    std::signal(SIGXFSZ, SIG_IGN);
    std::signal(SIGHUP, SIG_IGN);
    // Where a standard file is closed, a socket or the recording would get its number.
    int file = 0;
    while (file >= 0 && file <= STDERR_FILENO)
    {
        file = open("/dev/null", O_RDWR);
    }
    close(file);
}

/** SIGHUP, as logrotate or a terminal sends it, has the recording written. The others end. */
void
AwaitSignal(boost::asio::signal_set& signals, boost::asio::io_context& context, Watcher& watcher)
{
    signals.async_wait([&](boost::system::error_code error, int signal) {
        if (error || signal != SIGHUP)
        {
            context.stop();
            return;
        }
        watcher.Flush();
        AwaitSignal(signals, context, watcher);
    });
}

int
Run(int argc, char* argv[])
{
    Options options;
    const po::options_description described = Describe(options);
    po::options_description all;
    all.add(described).add_options()("host", po::value(&options.peers));
    po::positional_options_description hosts;
    hosts.add("host", -1);
    po::variables_map values;
    po::store(
        po::command_line_parser(argc, argv)
            .options(all)
            .positional(hosts)
            .style(po::command_line_style::default_style & ~po::command_line_style::allow_guessing)
            .run(),
        values);
    po::notify(values);
    if (values.count("version"))
    {
        std::cout << "watch-hosts " << NC_VERSION << std::endl;
        return 0;
    }
    if (values.count("help"))
    {
        std::cout << described;
        return 0;
    }
    GuardOutputs();
    const Outlet errors = OpenOutlet(STDERR_FILENO, [](const std::string&) {});
    const Outlet warn = [errors](const std::string& line) { errors("watch-hosts: " + line); };
    const Outlet out = OpenOutlet(STDOUT_FILENO, [warn](const std::string& why) {
        warn("cannot write to standard output, and goes on watching: " + why);
    });
    boost::asio::io_context context(1);
    Watcher watcher(context, Read(options), out, warn);
    std::optional<MetricsServer> metrics;
    if (!options.metrics.empty())
    {
        metrics.emplace(context, MetricsAt(options.metrics), [&watcher] {
            return watcher.Metrics();
        });
    }
    boost::asio::signal_set signals(context, SIGINT, SIGTERM, SIGHUP);
    AwaitSignal(signals, context, watcher);
    context.run();
    return 0;
}

} // namespace

int
main(int argc, char* argv[])
{
    try
    {
        return Run(argc, argv);
    }
    catch (const std::exception& error)
    {
        std::cerr << "watch-hosts: " << error.what() << std::endl;
        return 2;
    }
}
