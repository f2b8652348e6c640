#include "scenario-option-table.h"

#include "model/codec/text-values.h"
#include "programs/files/run-files.h"
#include "programs/options/allow-code.h"
#include "programs/options/option-kinds.h"
#include "programs/options/option-values.h"
#include "programs/options/stack-value.h"
#include "programs/options/topology-value.h"
#include "protocol-registry.h"
#include "scenario-help.h"

#include "ns3/election-policy.h"

#include <algorithm>
#include <boost/program_options.hpp>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#ifdef NC_REAL_SERVERS
#include "programs/real/real-system.h"
#endif

namespace ns3
{

namespace po = boost::program_options;

namespace
{

constexpr unsigned HELP_WIDTH = 100;

using Values = std::vector<std::string>;

/** An option that may be given any number of times, in a file and on the command line. */
po::value_semantic*
List(Values& into, const char* placeholder)
{
    return po::value<Values>(&into)->composing()->value_name(placeholder);
}

po::value_semantic*
Switch(bool& into)
{
    return po::bool_switch(&into);
}

/** A switch that asks for a file of the run. */
po::value_semantic*
SwitchOf(std::set<std::string>& files, const char* file)
{
    return po::bool_switch()->notifier([&files, file](bool isOn) {
        if (isOn)
        {
            files.insert(file);
        }
    });
}

/** The text stays in the variables_map, since summary.json records it as it was given. */
po::value_semantic*
ReadBy(const std::function<void(const std::string&)>& take,
       const char* placeholder,
       const char* byDefault)
{
    auto* value = po::value<std::string>()->value_name(placeholder)->notifier(take);
    return byDefault ? value->default_value(byDefault) : value;
}

/** An empty text leaves such a value unset. */
template <typename T>
constexpr bool IS_OPTIONAL = requires(T value) { value.has_value(); };

/** Makes the value of an option. A typed one needs the option's name, for its refusals. */
struct Value
{
    Value(po::value_semantic* plain) // NOLINT(google-explicit-constructor): most lines have one
        : make([plain](const char*) { return plain; })
    {
    }

    /** @param read takes the option's name and its text, as the functions of option-values.h */
    template <typename T>
    Value(T& into, auto read, const char* placeholder, const char* byDefault = nullptr)
        : make([&into, read, placeholder, byDefault](const char* name) {
              return ReadBy(
                  [&into, read, name](const std::string& text) {
                      if (!text.empty() || !IS_OPTIONAL<T>)
                      {
                          into = read(name, text);
                      }
                  },
                  placeholder,
                  byDefault);
          })
    {
    }

    std::function<po::value_semantic*(const char* name)> make;
};

struct Line
{
    const char* name;
    Value value;
    const char* text;
};

void
AddGroup(po::options_description& all, const char* caption, const std::vector<Line>& lines)
{
    po::options_description group(caption, HELP_WIDTH);
    for (const auto& line : lines)
    {
        group.add_options()(line.name, line.value.make(line.name), line.text);
    }
    all.add(group);
}

auto
NumberFrom(double least, double most, const char* expected)
{
    return std::bind_back(ReadNumberValue, least, most, expected);
}

Time
ReadLength(const std::string& option, const std::string& text)
{
    const Time time = ReadTimeValue(option, text);
    if (time.IsZero())
    {
        RefuseValue(option, text, "above 0");
    }
    return time;
}

Time
ReadLinkDelay(const std::string& option, const std::string& text)
{
    const Time delay = ReadTimeValue(option, text);
    if (delay > Seconds(60))
    {
        RefuseValue(option, text, "at most 60s");
    }
    return delay;
}

auto
Either(const std::string& first, const std::string& second)
{
    return [first, second](const std::string& option, const std::string& text) {
        if (text != first && text != second)
        {
            RefuseValue(option, text, first + " or " + second);
        }
        return text;
    };
}

std::optional<neural::Profile>
ReadProfile(const std::string& option, const std::string& text)
{
    if (text != "auto" && !std::ranges::contains(neural::ProfileNames(), text))
    {
        RefuseValue(option, text, "core, witness, vitals or auto");
    }
    return text == "auto" ? std::nullopt : std::optional(neural::ParseProfile(text));
}

} // namespace

po::options_description
DescribeScenarioOptions(RawScenarioOptions& raw, ScenarioOptions& options)
{
    const std::string policies =
        "NAME[:key=value,...] of the one detector that starts Raft's elections; a new leader then "
        "tells the clients. A protocol that the program has added only gets its suspicions, and "
        "takes "
        "a detector or oracle without the keys below.\n"
        "In place of a detector: oracle knows the injected faults; with heap, a leader transfers "
        "leadership when the heap of --host-stalls is over full=0.7; none only orders the "
        "candidates.\n"
        "Keys: delay=NAME orders the candidates (" +
        codec::Join(raft::ElectionPolicyNames(), ", ") +
        "; the first by default), replace=CLASS+... and avoid=CLASS+... say which leaders and "
        "candidates are unfit, change-cost=5ms is the extra cost of a change of the leader, "
        "and change-interval=0s is the least time between two (6min with real servers)";
    const std::string detectors = HelpOnDetectors();

    std::string servers = "what runs on the servers: a simulated --protocol, or real programs: ";
    const std::string protocols = "simulated protocol: " + ProtocolNames() +
                                  " (default: " + Protocols().front().traits.name +
                                  "). With none, the hosts run only detectors, and clients stay "
                                  "idle. A program can add protocols (doc/how-to/own-protocol.md)";
#ifdef NC_REAL_SERVERS
    for (const std::string& name : RealSystem::Names())
    {
        servers += name + ", ";
    }
#endif
    servers += "or the file of an adapter (doc/real-systems/real-servers.md)";

    const std::vector<std::string> own = RegisteredTopologyNames();
    const std::string topologies = (own.empty() ? "" : codec::Join(own) + ", ") + TOPOLOGY_HELP;

    TopologyOptions& network = options.topology;
    NetemParameters& impairment = network.impairment;
    po::options_description all(HELP_WIDTH);
    AddGroup(
        all,
        "General",
        {{"help,h", Switch(options.help), "show this help and exit; --version shows the version"},
         {"config",
          po::value<std::string>()->value_name("FILE"),
          "INI file with these options, one NAME=VALUE a line; the command line overrides it"},
         {"write-config",
          Switch(raw.writeConfig),
          "print such a file with all options and their defaults, and exit"},
         {"allow-code", po::bool_switch(), ALLOW_CODE_HELP},
         {"allow-unused",
          Switch(options.allowsUnused),
          "only warn of an option or a key that has no effect, as of one in a file"},
         {"out",
          Text(options.out, "DIR"),
          "folder for results, made if missing (default: none are written)"},
         {"brief",
          Switch(options.brief),
          "print a row for each fault and a few sentences (default on a terminal)"},
         {"verbose",
          Switch(options.verbose),
          "print all tables, in the form that scripts read (default in a pipe or file); it "
          "overrides "
          "--brief"},
         {"quiet", Switch(options.quiet), "print neither progress nor results"}});
    AddGroup(
        all,
        "Network",
        {{"topology",
          Text(raw.topology, "NAME|FILE", own.empty() ? "lan" : own[0].c_str()),
          topologies.c_str()},
         {"random-network",
          Switch(network.random),
          "choose all parameters that are not given (delays, jitter, loss, rates, places) at "
          "random, within the ranges of the topology"},
         {"stretch",
          Text(raw.stretch, "FROM:TO", "0:1"),
          "the part of a recorded network that is replayed, as 0.5:1 for its second half"},
         {"stack", Text(raw.stack, "NAME", "ip"), STACK_HELP},
         {"nodes", Text(raw.nodes, "N", "5"), "servers, 1 to 200"},
         {"clients",
          {network.clients, std::bind_back(ReadCountValue, 0, 50), "N", "1"},
          "client hosts, 0 to 50"},
         {"link-rate",
          {network.linkRate, ReadRateValue, "RATE"},
          "rate of every link, as 100Mbps (default: the topology's)"},
         {"link-delay",
          {network.linkDelay, ReadLinkDelay, "TIME"},
          "one-way delay of every link (default: the topology's)"},
         {"radios",
          Text(raw.radios, "K"),
          "in lte, lte-driving, starlink and radios:FILE: only the first K servers have a radio or "
          "dish, the other hosts are wired (default: every host has one, in radios:FILE every "
          "server)"},
         {"distance",
          {network.distanceMetres,
           NumberFrom(0.1, 1e5, "a number of metres, 0.1 to 100000"),
           "METRES"},
          "in wifi: distance of the stations from the access point, around which they stand in a "
          "circle (default: 5)"},
         {"background-load",
          {network.backgroundLoad, ReadShareValue, "SHARE"},
          "bursts of UDP between other hosts in csma, dumbbell, leaf-spine and wifi, 0 to 1 "
          "(default: the topology's)"},
         {"tcp-flows",
          {network.tcpFlows, NumberFrom(0, 1000, "a mean number of 0 to 1000"), "N"},
          "in dumbbell: mean number of TCP downloads by other hosts through the bottleneck, 0 to "
          "1000; they come and go, so it may be a fraction such as 0.2"},
         {"queue-disc",
          Text(raw.queueDisc, "TYPE[...]"),
          "in dumbbell: a QueueDisc of ns-3 for each end of the bottleneck, as "
          "'ns3::CoDelQueueDisc[Target=10ms]'; | separates attributes"},
         {"jitter",
          {impairment.jitter, ReadTimeValue, "TIME"},
          "mean and standard deviation of a log-normal extra delay per packet (default: the "
          "topology's)"},
         {"loss",
          {impairment.loss, ReadShareValue, "SHARE"},
          "packets lost independently, 0 to 1 (default: the topology's)"},
         {"burst-loss",
          {impairment.burstLoss, ReadBurstLossValue, "SHARE[:TIME|:PACKETS]"},
          "packets lost in bursts (Gilbert-Elliott) of this mean time or number of packets, 4 "
          "packets unless given (default: the topology's)"},
         {"error-model",
          Text(options.errorModel, "TYPE[...]"),
          "an ErrorModel of ns-3 for each receiving device, as "
          "'ns3::BurstErrorModel[ErrorRate=0.01]'; | separates attributes"},
         {"duplicate",
          {impairment.duplicate, ReadShareValue, "SHARE", "0"},
          "packets sent twice, 0 to 1"},
         {"reorder",
          {impairment.reorder, ReadShareValue, "SHARE", "0"},
          "packets overtaken by later ones, 0 to 1"}});
    AddGroup(
        all,
        "Cluster and load",
        {{"duration", {options.duration, ReadLength, "TIME", "60s"}, "simulated time"},
         {"warm-up",
          {options.warmUp, ReadTimeValue, "TIME", "0s"},
          "first simulates the healthy cluster for this long, such as 10min, so that detectors "
          "know the network. All other times count from its end, and results leave it out"},
         {"protocol", Text(raw.protocol, "NAME"), protocols.c_str()},
         {"election-timeout",
          Text(raw.electionTimeout, "TIME[..TIME]"),
          "range from which servers draw their election timeouts; 300ms means "
          "300ms..600ms (default: 1s..2s)"},
         {"latency-limit",
          {options.latencyLimit, ReadTimeValue, "TIME"},
          "a request that waits longer counts as lost time (default: 50ms more than a request "
          "needs on the network's slowest path)"},
         {"request-rate",
          {options.requestRate,
           NumberFrom(0, 1e6, "a number of operations per second, 0 to 1000000"),
           "RATE",
           "20"},
          "requests per second for the whole cluster (Poisson)"},
         {"load-start",
          Text(raw.loadStart, "TIME", "warm-up"),
          "when clients begin: with the warm-up, or this time after its end, which leaves it idle"},
         {"load-shift",
          {options.loadShift, ReadTimeValue, "TIME", "0s"},
          "mean time between shifts of each client's rate by a random factor; 0 for none"},
         {"request-at-faults",
          Switch(options.requestAtFaults),
          "each client sends one more request at the start of each fault, so that it meets even "
          "the shortest outage"},
         {"node-spread",
          {options.nodeSpread, NumberFrom(0, 2, "a standard deviation of 0 to 2"), "X", "0"},
          "how servers differ: standard deviation of the logarithm of message costs and disk "
          "latencies, 0 to 2; above 0, clocks also have errors"},
         {"host-stalls",
          List(raw.hostStalls, "[ID=]FILE|random"),
          "pauses of healthy hosts, recorded or synthetic: for all servers, each from another "
          "offset, or for server ID from the beginning (doc/how-to/host-pauses.md)"},
         {"stalls-stretch",
          Text(raw.stallsStretch, "FROM:TO"),
          "the part of each file of --host-stalls that is replayed, as 0.5:1 for its second half; "
          "the seed then also chooses the offset of server ID"},
         {"transport",
          {options.transport, Either("udp", "tcp"), "NAME", "udp"},
          "transport of servers and clients: udp or tcp"},
         {"voters",
          Text(raw.voters, "N"),
          "initial members of the cluster, 1 to N; the others wait to be added (default: all)"},
         {"operation",
          List(raw.operations, "OPERATION"),
          "add@TIME:node=ID, remove@TIME:node=ID or transfer@TIME[:node=ID], any number: a change "
          "of membership is retried until it is committed, a leadership transfer is tried once"},
         {"evidence",
          po::value<bool>(&options.evidence)->default_value(true, "true")->value_name("0|1"),
          "whether servers sign their messages and look for proofs of byzantine behaviour "
          "(doc/design/evidence.md)"},
         {"check-invariants",
          Switch(options.checkInvariants),
          "check the protocol's safety properties after every step and end with an error on a "
          "violation"}});
    AddGroup(
        all,
        "Faults",
        {{"fault",
          List(raw.faults, "FAULT"),
          "KIND@START[+DURATION][:key=value,...], any number (doc/reference/faults.md)"},
         {"fault-file", Text(raw.faultFile, "FILE"), "file with one such fault a line"},
         {"random-faults", Switch(options.randomFaults), "faults at random over the whole run"},
         {"fault-gap",
          {options.faultGap, ReadLength, "TIME", "15s"},
          "mean pause before the next random fault"},
         {"fault-lanes",
          Text(raw.faultLanes, "minority|K", "minority"),
          "most servers that random faults crash, cut off or make byzantine at one time; a "
          "minority is as many as the quorum can spare"},
         {"fault-splits",
          {options.faultSplits, ReadShareValue, "SHARE", "0"},
          "share of the random partitions that divide the cluster in two, 0 to 1"},
         {"fault-weights",
          Text(raw.faultWeights, "KIND:WEIGHT,..."),
          "relative frequency of each kind among random faults (default: doc/design/faults.md)"},
         {"time-compression",
          {options.timeCompression,
           NumberFrom(1e-3, 1e6, "a factor of 0.001 to 1000000"),
           "FACTOR",
           "60"},
          "how many times faster than in reality a resource runs out, 0.001 to 1000000"}});
    AddGroup(
        all,
        "Detection",
        {{"detector", List(raw.detectors, "NAMES"), detectors.c_str()},
         {"act-on", Text(raw.actOn, "NAME"), policies.c_str()},
         {"model",
          Text(options.model, "FILE"),
          "model of --detector=neural: a file of train-detector, or a Python file; by default the "
          "pretrained one for --profile"},
         {"device",
          {options.device, Either("cpu", "cuda"), "NAME", "cpu"},
          "where lstm runs: cpu or cuda"},
         {"watch",
          Text(raw.watch, "all|K", "all"),
          "peers watched by each server: all, or a number"},
         {"profile",
          {options.profile, ReadProfile, "NAME", "auto"},
          "inputs of the neural detector: core, a peer's own messages; witness, also what "
          "other servers report of it; vitals, also its resources. auto is what the models need, "
          "so vitals for neural, and core without a neural detector "
          "(doc/design/neural-detector.md)"}});
    std::vector<Line> results;
    std::vector<Line> ofHeartbeats;
    for (const RunFile& file : RunFiles())
    {
        if (*file.option != '\0')
        {
            (file.needs == RunFile::Needs::HEARTBEATS ? ofHeartbeats : results)
                .push_back({file.option, SwitchOf(options.files, file.name), file.help});
        }
    }
    AddGroup(all, "Further results in the output folder, which leave the run as it is", results);
    AddGroup(all, "Further results that switch heartbeats on", ofHeartbeats);
    AddGroup(all,
             "Blockchains and real servers",
             {{"preset",
               po::value<std::string>()->value_name("NAME"),
               "options of a kind of blockchain, such as cosmos-hub "
               "(doc/real-systems/validators.md); your own options override them"},
              {"block-size",
               {options.blockSize, std::bind_back(ReadCountValue, 0, 4 << 20), "BYTES"},
               "for tendermint: size to which blocks are padded, in place of other transactions "
               "(default: 0)"},
              {"commit-delay",
               {options.commitDelay, ReadTimeValue, "TIME"},
               "for tendermint: pause between a decision and the next height (default: 1s)"},
              {"powers",
               Text(raw.powers, "N,N,..."),
               "for tendermint: voting power of each validator (default: 1 each)"},
              {"servers", Text(raw.servers, "NAME|FILE"), servers.c_str()}});
    return all;
}

} // namespace ns3
