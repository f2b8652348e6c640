#ifndef SCENARIO_OPTIONS_H
#define SCENARIO_OPTIONS_H

#include "election-options.h"
#include "model/detector/neural/detector-request.h"
#include "model/faults/random-plan.h"
#include "programs/options/program.h"
#include "raft-operator.h"
#include "scenario-stalls.h"

#include "ns3/application-container.h"
#include "ns3/consensus-topology.h"
#include "ns3/neural-types.h"
#include "ns3/nstime.h"

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{

class CommandLine;

/** Everything that `consensus-scenario` can be asked for (doc/reference/options.md). */
struct ScenarioOptions
{
    TopologyOptions topology;       //!< network, servers and clients
    Time duration{Seconds(60)};     //!< simulated time after the warm-up
    Time warmUp;                    //!< of SimulateWarmUp(); the other times count from its end
    double requestRate{20};         //!< client operations per second, whole cluster
    std::string protocol{"raft"};   //!< one of Protocols(), or a real system
    bool areReal{false};            //!< whether the servers are real programs
    std::string servers;            //!< then the name or file of their adapter
    std::string transport{"udp"};   //!< between servers and from clients: udp or tcp
    std::optional<uint32_t> voters; //!< servers of the cluster at first, without it all
    std::vector<RaftOperation> operations;  //!< done to the cluster while it runs
    std::vector<uint64_t> powers;           //!< voting power of each validator of Tendermint
    std::optional<uint32_t> blockSize;      //!< bytes that Tendermint's blocks are filled up to
    std::optional<Time> commitDelay;        //!< between two blocks of Tendermint
    std::vector<DetectorRequest> detectors; //!< run side by side
    std::optional<ElectionOptions> actOn;   //!< what servers do about opinions, without it nothing
    std::string model;                      //!< model file, for neural detectors that name none
    std::string device{"cpu"};              //!< cpu or cuda
    uint32_t watch{0};                      //!< peers watched by each server, 0 for all
    std::optional<neural::Profile> profile; //!< that the user has named
    faults::FaultPlan faults;               //!< from --fault and --fault-file
    bool randomFaults{false};               //!< add faults at random over the whole run
    uint32_t faultLanes{0};                 //!< servers hit at one time, 0 for a minority
    double faultSplits{0};                  //!< share of partitions that divide the cluster
    Time faultGap{Seconds(15)};             //!< mean pause before the next random fault
    /** How often each kind is among random faults, in the order of FaultKind. */
    decltype(faults::RandomPlanOptions::weights) faultWeights{faults::RandomPlanOptions().weights};
    std::vector<double> addedFaultWeights; //!< likewise, of the lies that protocols name
    double timeCompression{60};            //!< of degradations, against the field
    std::optional<Time> latencyLimit; //!< of requests that are not lost, without it by the network
    std::optional<Time> loadStart;    //!< of clients; nothing if they run during the warm-up
    Time loadShift;                   //!< mean time between shifts of the load, 0 for none
    double nodeSpread{0};             //!< of what servers cost and take, see SpreadNodes()
    std::string errorModel;          //!< of each receiving device, as ns-3 writes objects; or empty
    std::vector<StallSource> stalls; //!< pauses of healthy hosts
    std::string out;                 //!< output folder, empty for none
    std::set<std::string> files;     //!< to write there, by the names in RunFiles()
    std::vector<std::string> inputs; //!< files that the run reads
    bool diagnosesAll{false};        //!< also detectors without classes, and the oracle
    bool recordsHeartbeats{false};   //!< a file that was asked for needs them
    bool evidence{true};             //!< servers sign, and look for proofs against each other
    bool checkInvariants{false};     //!< check the protocol's safety after every step
    bool requestAtFaults{false};     //!< clients send a request at the start of each fault
    bool quiet{false};               //!< no progress and no table
    bool brief{false};               //!< the closing text is for a person, also in a pipe
    bool verbose{false};             //!< it has all tables, also on a terminal or with `brief`
    bool allowsUnused{false};        //!< an option without an effect only gets a warning
    TypedOptions typed;              //!< what stood on the command line
    bool help{false};                //!< only print `helpText`
    std::string helpText;            //!< all options, as help or as an INI file
    /** Adds what is the user's to the servers, once they are installed; may be empty. */
    std::function<void(const ApplicationContainer& servers)> setUp;

    /** @return when the run ends on ns-3's clock */
    Time End() const
    {
        return warmUp + duration;
    }

    /** @return whether the run writes a file */
    bool Writes(const std::string& file) const
    {
        return files.contains(file);
    }

    /** The options as given or by default, for summary.json: name and value, without output paths.
     */
    std::vector<std::pair<std::string, std::string>> record;
    std::string command{"consensus-scenario"}; //!< with those that differ from the defaults
    /** The options of `command` that describe network and cluster; unset without a command line. */
    std::optional<std::string> deployment;
};

/**
 * Reads the options of `consensus-scenario`. What it does not know is checked and handed to
 * ns3::CommandLine, so defaults of ns-3 attributes and global values are set on return.
 * @param argc as in main()
 * @param argv as in main()
 * @param script has further options, and takes their values; may be null
 * @return the options, in range and consistent
 * @throws std::exception with one line that names the option and what was expected
 */
ScenarioOptions ParseScenarioOptions(int argc, char* argv[], CommandLine* script = nullptr);

} // namespace ns3

#endif /* SCENARIO_OPTIONS_H */
