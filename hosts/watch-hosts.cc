// SPDX-License-Identifier: MIT
// Exchanges heartbeats with other hosts, says which of them it suspects, and records what it heard.
#include "metrics-server.h"
#include "model/codec/text-values.h"
#include "watcher.h"

#include <algorithm>
#include <boost/asio/ip/host_name.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/program_options.hpp>
#include <fstream>
#include <iostream>
#include <iterator>
#include <set>
#include <stdexcept>

namespace
{

using namespace hosts;
using boost::asio::ip::tcp;
using boost::asio::ip::udp;
namespace po = boost::program_options;

constexpr const char* PORT = "9700";

struct Options
{
    std::string key, listen, record, metrics, detector, period, name;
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
        "a secret that all hosts share, of at least 16 bytes; for example from\n"
        "head -c 32 /dev/urandom > FILE")(
        "listen",
        po::value(&options.listen)->value_name("ADDRESS:PORT")->default_value("0.0.0.0:9700"),
        "where heartbeats arrive and leave")("record",
                                             po::value(&options.record)->value_name("FILE"),
                                             "a recording to write or to continue, for "
                                             "replay-detectors and --topology; FILE.host has the "
                                             "stalls of this host and its disk")(
        "detector",
        po::value(&options.detector)->value_name("NAME")->default_value("neural"),
        "who decides, as NAME[:key=value,...]; neural:mistakes=0.1 is wrong once in ten hours")(
        "period",
        po::value(&options.period)->value_name("TIME")->default_value("100ms"),
        "time between two heartbeats, the same on all hosts")(
        "name",
        po::value(&options.name)->value_name("NAME")->default_value(boost::asio::ip::host_name()),
        "what the others call this host: the recordings of all number hosts alike")(
        "json",
        po::bool_switch(&options.json),
        "print a JSON object for each change")(
        "metrics",
        po::value(&options.metrics)->value_name("ADDRESS:PORT"),
        "answer requests of Prometheus there");
    return all;
}

/** @return host and port of HOST[:PORT] or [ADDRESS]:PORT */
std::pair<std::string, std::string>
SplitAddress(const std::string& text)
{
    const std::size_t colon = text.rfind(':');
    const bool isBare = colon == std::string::npos || text.find(':') != colon;
    if (text.front() == '[' && text.find(']') != std::string::npos)
    {
        const std::size_t end = text.find(']');
        return {text.substr(1, end - 1), end + 1 < text.size() ? text.substr(end + 2) : PORT};
    }
    return isBare ? std::make_pair(text, std::string(PORT))
                  : std::make_pair(text.substr(0, colon), text.substr(colon + 1));
}

template <typename Protocol>
typename Protocol::endpoint
Resolve(boost::asio::io_context& context,
        const std::string& text,
        std::optional<Protocol> only = {})
{
    typename Protocol::resolver resolver(context);
    boost::system::error_code error;
    const auto [host, port] = text.empty() ? std::make_pair(text, text) : SplitAddress(text);
    const auto found =
        only ? resolver.resolve(*only, host, port, error) : resolver.resolve(host, port, error);
    if (error || text.empty())
    {
        throw std::invalid_argument(text + ": expected HOST:PORT that can be found" +
                                    (error ? " (" + error.message() + ")" : ""));
    }
    return found.begin()->endpoint();
}

std::string
ReadKey(const std::string& path)
{
    constexpr std::size_t SHORTEST = 16;
    if (path.empty())
    {
        throw std::invalid_argument("option --key: expected a file with a secret of all hosts");
    }
    std::ifstream file(path, std::ios::binary);
    std::string key((std::istreambuf_iterator<char>(file)), {});
    if (key.size() < SHORTEST)
    {
        throw std::invalid_argument("key file " + path + ": expected at least 16 bytes");
    }
    return key;
}

WatcherSettings
Read(const Options& options, boost::asio::io_context& context)
{
    WatcherSettings settings;
    settings.key = ReadKey(options.key);
    settings.listen = Resolve<udp>(context, options.listen);
    settings.detector = options.detector;
    settings.record = options.record;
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
        if (!names.insert(SplitAddress(peer).first).second)
        {
            throw std::invalid_argument(peer + ": expected each other host once, and not this one");
        }
    }
    const auto numberOf = [&names](const std::string& name) {
        return static_cast<uint32_t>(std::distance(names.begin(), names.find(name))) + 1;
    };
    settings.name = options.name;
    settings.id = numberOf(options.name);
    for (const std::string& peer : options.peers)
    {
        const std::string name = SplitAddress(peer).first;
        settings.peers.push_back(
            {name, Resolve<udp>(context, peer, settings.listen.protocol()), numberOf(name)});
    }
    return settings;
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
    boost::asio::io_context context(1);
    Watcher watcher(context, Read(options, context), std::cout, std::cerr);
    std::optional<MetricsServer> metrics;
    if (!options.metrics.empty())
    {
        metrics.emplace(context, Resolve<tcp>(context, options.metrics), [&watcher] {
            return watcher.Metrics();
        });
    }
    boost::asio::signal_set ends(context, SIGINT, SIGTERM);
    ends.async_wait([&context](auto, int) { context.stop(); });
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
