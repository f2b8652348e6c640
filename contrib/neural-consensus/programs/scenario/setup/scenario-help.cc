// SPDX-License-Identifier: MIT
#include "scenario-help.h"

#include "model/codec/text-values.h"
#include "model/detector/classical/operator-monitors.h"

#include "ns3/failure-detector.h"

#include <sstream>
#include <vector>

namespace ns3
{

std::string
ScenarioHelp(const boost::program_options::options_description& all)
{
    std::ostringstream help;
    help
        << R"(Simulates a cluster of Raft, Tendermint or your own protocol under faults, while detectors watch it.
Usage: consensus-scenario [--NAME=VALUE ...]

Crash the leader, and see how long the cluster is down:
    consensus-scenario --fault=host-crash@20s:node=leader
Compare two detectors on a WAN, after they have learned the network:
    consensus-scenario --topology=wan --warm-up=10min --random-faults --detector=neural,phi-gaussian
Capture a partition for Wireshark, and write a report for the browser:
    consensus-scenario --fault=partition@20s+5s:node=leader --pcap --report --out=results/cut

Most runs need only these options:
    --topology=wan            lan, wan, internet, starlink, lte, or a file with your network
    --nodes=5                 number of servers
    --loss=0.01               share of the packets that are lost
    --duration=60s            simulated time; a bare number is seconds
    --warm-up=10min           healthy time before that, in which detectors learn
    --fault=host-crash@20s+5s kind, start and length of a fault (doc/reference/faults.md)
    --detector=lstm,neural    detectors that only watch; classical ones are listed below
    --act-on=neural           the detector that starts elections
    --seed=1                  the same seed gives the same results
    --out=DIR                 folder for the files of results
    --pcap                    adds packet captures to that folder
    --report                  adds report.html

All options follow.
)" << all
        << R"(
Servers exchange heartbeats only for detectors, evidence of byzantine or random faults, real
servers, --profile=witness or vitals, and the last group of results. This traffic changes a run.
The seed is --seed=N, which ns-3 calls --RngRun=N (default: 1).
Everything else goes to ns-3: --ns3::Class::Attribute=VALUE,
--PrintAttributes=ns3::Class, --PrintTypeIds, --PrintGlobals.
--PrintHelp lists the options in the form of ns-3. Switches also take =true and =false.
)";
    return help.str();
}

std::string
HelpOnDetectors()
{
    std::vector<std::string> classical;
    std::vector<std::string> ofChains;
    for (const std::string& name : detection::FailureDetectorNames())
    {
        if (name != "neural")
        {
            (detection::IsOperatorMonitor(name) ? ofChains : classical).push_back(name);
        }
    }
    // In a paragraph, a tab sets the indent of the further lines.
    return "NAME[:key=value,...][,NAME...], with keys as in doc/reference/options.md.\n"
           "Neural: \tlstm classifies with an LSTM autoencoder in LibTorch, and neural with a GRU "
           "that "
           "simulates faster. The key model=FILE takes your own model, classes=0 only suspects, "
           "hold=TIME tells slowness only once it has lasted so long, classifier=0 diagnoses by "
           "the forecast and fixed rules alone, and "
           "suspect-by=forecast|classifier chooses what raises suspicions.\n"
           "Classical: \t" +
           codec::Join(classical) +
           ", swim. With gossip=K, all but swim wait for K observers.\n"
           "Baseline of the diagnosis: alert-rules.\n"
           "Monitors of blockchains: " +
           codec::Join(ofChains) + ".";
}

} // namespace ns3
