#include "scenario-option-table.h"

#include "model/codec/text-values.h"
#include "programs/files/run-files.h"
#include "programs/options/allow-code.h"
#include "programs/options/option-kinds.h"
#include "programs/options/stack-value.h"
#include "programs/options/topology-value.h"
#include "protocol-registry.h"
#include "scenario-help.h"

#include "ns3/election-policy.h"

#include <boost/program_options.hpp>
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

struct Line
{
    const char* name;
    po::value_semantic* value;
    const char* text;
};

void
AddGroup(po::options_description& all, const char* caption, const std::vector<Line>& lines)
{
    po::options_description group(caption, HELP_WIDTH);
    for (const auto& line : lines)
    {
        group.add_options()(line.name, line.value, line.text);
    }
    all.add(group);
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

    po::options_description all(HELP_WIDTH);
    AddGroup(
        all,
        "General",
        {{"help,h", Switch(options.help), "show this help and exit; --version shows the version"},
         {"config",
          Text(raw.config, "FILE"),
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
          Switch(options.topology.random),
          "choose all parameters that are not given (delays, jitter, loss, rates, places) at "
          "random, within the ranges of the topology"},
         {"stretch",
          Text(raw.stretch, "FROM:TO", "0:1"),
          "the part of a recorded network that is replayed, as 0.5:1 for its second half"},
         {"stack", Text(raw.stack, "NAME", "ip"), STACK_HELP},
         {"nodes", Text(raw.nodes, "N", "5"), "servers, 1 to 200"},
         {"clients", Text(raw.clients, "N", "1"), "client hosts, 0 to 50"},
         {"link-rate",
          Text(raw.linkRate, "RATE"),
          "rate of every link, as 100Mbps (default: the topology's)"},
         {"link-delay",
          Text(raw.linkDelay, "TIME"),
          "one-way delay of every link (default: the topology's)"},
         {"radios",
          Text(raw.radios, "K"),
          "in lte, lte-driving, starlink and radios:FILE: only the first K servers have a radio or "
          "dish, the other hosts are wired (default: every host has one, in radios:FILE every "
          "server)"},
         {"distance",
          Text(raw.distance, "METRES"),
          "in wifi: distance of the stations from the access point, around which they stand in a "
          "circle (default: 5)"},
         {"background-load",
          Text(raw.backgroundLoad, "SHARE"),
          "bursts of UDP between other hosts in csma, dumbbell, leaf-spine and wifi, 0 to 1 "
          "(default: the topology's)"},
         {"tcp-flows",
          Text(raw.tcpFlows, "N"),
          "in dumbbell: mean number of TCP downloads by other hosts through the bottleneck, 0 to "
          "1000; they come and go, so it may be a fraction such as 0.2"},
         {"queue-disc",
          Text(raw.queueDisc, "TYPE[...]"),
          "in dumbbell: a QueueDisc of ns-3 for each end of the bottleneck, as "
          "'ns3::CoDelQueueDisc[Target=10ms]'; | separates attributes"},
         {"jitter",
          Text(raw.jitter, "TIME"),
          "standard deviation of a log-normal extra delay per packet (default: the topology's)"},
         {"loss",
          Text(raw.loss, "SHARE"),
          "packets lost independently, 0 to 1 (default: the topology's)"},
         {"burst-loss",
          Text(raw.burstLoss, "SHARE[:TIME|:PACKETS]"),
          "packets lost in bursts (Gilbert-Elliott) of this mean time or number of packets, 4 "
          "packets unless given (default: the topology's)"},
         {"error-model",
          Text(options.errorModel, "TYPE[...]"),
          "an ErrorModel of ns-3 for each receiving device, as "
          "'ns3::BurstErrorModel[ErrorRate=0.01]'; | separates attributes"},
         {"duplicate", Text(raw.duplicate, "SHARE", "0"), "packets sent twice, 0 to 1"},
         {"reorder", Text(raw.reorder, "SHARE", "0"), "packets overtaken by later ones, 0 to 1"}});
    AddGroup(
        all,
        "Cluster and load",
        {{"duration", Text(raw.duration, "TIME", "60s"), "simulated time"},
         {"warm-up",
          Text(raw.warmUp, "TIME", "0s"),
          "first simulates the healthy cluster for this long, such as 10min, so that detectors "
          "know the network. All other times count from its end, and results leave it out"},
         {"protocol", Text(raw.protocol, "NAME"), protocols.c_str()},
         {"election-timeout",
          Text(raw.electionTimeout, "TIME[..TIME]"),
          "range from which servers draw their election timeouts; 300ms means "
          "300ms..600ms (default: 1s..2s)"},
         {"latency-limit",
          Text(raw.latencyLimit, "TIME"),
          "a request that waits longer counts as lost time (default: 50ms more than a request "
          "needs on the network's slowest path)"},
         {"request-rate",
          Text(raw.requestRate, "RATE", "20"),
          "client operations per second for the whole cluster (Poisson)"},
         {"load-start",
          Text(raw.loadStart, "TIME", "warm-up"),
          "when clients begin: with the warm-up, or this time after its end, which leaves it idle"},
         {"load-shift",
          Text(raw.loadShift, "TIME", "0s"),
          "mean time between shifts of each client's rate by a random factor; 0 for none"},
         {"request-at-faults",
          Switch(options.requestAtFaults),
          "each client sends one more request at the start of each fault, so that it meets even "
          "the shortest outage"},
         {"node-spread",
          Text(raw.nodeSpread, "X", "0"),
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
          Text(raw.transport, "NAME", "udp"),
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
          Text(raw.faultGap, "TIME", "15s"),
          "mean pause before the next random fault"},
         {"fault-lanes",
          Text(raw.faultLanes, "minority|K", "minority"),
          "most servers that random faults crash, cut off or make byzantine at one time; a "
          "minority is as many as the quorum can spare"},
         {"fault-splits",
          Text(raw.faultSplits, "SHARE", "0"),
          "share of the random partitions that divide the cluster in two, 0 to 1"},
         {"fault-weights",
          Text(raw.faultWeights, "KIND:WEIGHT,..."),
          "relative frequency of each kind among random faults (default: doc/reference/faults.md)"},
         {"time-compression",
          Text(raw.timeCompression, "FACTOR", "60"),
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
         {"device", Text(options.device, "NAME", "cpu"), "where lstm runs: cpu or cuda"},
         {"watch",
          Text(raw.watch, "all|K", "all"),
          "peers watched by each server: all, or a number"},
         {"profile",
          Text(raw.profile, "NAME", "auto"),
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
               Text(raw.preset, "NAME"),
               "options of a kind of blockchain, such as cosmos-hub "
               "(doc/real-systems/validators.md); your own options override them"},
              {"block-size",
               Text(raw.blockSize, "BYTES"),
               "for tendermint: size to which blocks are padded, in place of other transactions "
               "(default: 0)"},
              {"commit-delay",
               Text(raw.commitDelay, "TIME"),
               "for tendermint: pause between a decision and the next height (default: 1s)"},
              {"powers",
               Text(raw.powers, "N,N,..."),
               "for tendermint: voting power of each validator (default: 1 each)"},
              {"servers", Text(raw.servers, "NAME|FILE"), servers.c_str()}});
    return all;
}

} // namespace ns3
