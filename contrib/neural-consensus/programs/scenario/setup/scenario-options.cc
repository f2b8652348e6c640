#include "scenario-options.h"

#include "detection-options.h"
#include "election-timeout-option.h"
#include "error-models.h"
#include "file-options.h"
#include "model/codec/input-file.h"
#include "model/codec/missing-file.h"
#include "model/codec/text-table.h"
#include "model/codec/text-values.h"
#include "model/detector/classical/operator-monitors.h"
#include "model/detector/neural/shipped-file.h"
#include "programs/files/run-files.h"
#include "programs/options/allow-code.h"
#include "programs/options/attribute-values.h"
#include "programs/options/attribute-variable.h"
#include "programs/options/nearest-option.h"
#include "programs/options/ns3-options.h"
#include "programs/options/option-values.h"
#include "programs/options/own-options.h"
#include "programs/options/program.h"
#include "programs/options/stack-value.h"
#include "programs/options/topology-value.h"
#include "protocol-options.h"
#include "protocol-registry.h"
#include "repeated-run.h"
#include "scenario-help.h"
#include "scenario-option-table.h"
#include "scenario-record.h"
#include "topology/registered-topologies.h"
#include "topology/topology-file.h"
#include "unused-options.h"

#include "ns3/fault-plan.h"
#include "ns3/queue-disc.h"

#include <algorithm>
#include <boost/program_options.hpp>
#include <filesystem>
#include <map>
#include <memory>
#include <stdexcept>

namespace ns3
{

namespace po = boost::program_options;

namespace
{

ObjectFactory
ReadQueueDisc(const std::string& text)
{
    try
    {
        return ReadFactory(text, QueueDisc::GetTypeId());
    }
    catch (const std::invalid_argument& wrong)
    {
        throw std::invalid_argument(std::string("option --queue-disc: ") + wrong.what());
    }
}

void
ReadTopology(const RawScenarioOptions& raw,
             const po::variables_map& values,
             ScenarioOptions& options)
{
    TopologyOptions& topology = options.topology;
    uint32_t servers = values["nodes"].defaulted() ? 0 : ReadCountValue("nodes", raw.nodes, 1, 200);
    if (servers == 0 && !raw.powers.empty())
    {
        servers = static_cast<uint32_t>(codec::Split(raw.powers, ',').size());
    }
    ReadTopologyValue(raw.topology, servers, topology);
    ReadStretchValue(raw.stretch, topology);
    if (!raw.radios.empty())
    {
        topology.radios = ReadCountValue("radios", raw.radios, 0, topology.servers);
    }
    if (!raw.queueDisc.empty())
    {
        topology.queueDisc = ReadQueueDisc(raw.queueDisc);
    }
    topology.fixed = {values.contains("jitter"),
                      values.contains("loss"),
                      values.contains("burst-loss")};
    topology.impairment.Validate();
}

void
ReadFaults(const RawScenarioOptions& raw, ScenarioOptions& options)
{
    for (const auto& text : raw.faults)
    {
        options.faults.push_back(faults::ParseFault(text, options.topology.servers));
    }
    if (!raw.faultFile.empty())
    {
        codec::InputFile file(neural::OwnOrShippedFile(raw.faultFile));
        if (!file)
        {
            RefuseValue("fault-file",
                        raw.faultFile,
                        "a readable file with one fault a line" + codec::IfMissing(raw.faultFile));
        }
        const auto plan = faults::ParseFaultFile(file, raw.faultFile, options.topology.servers);
        options.faults.insert(options.faults.end(), plan.begin(), plan.end());
    }
    if (raw.faultLanes != "minority")
    {
        options.faultLanes =
            ReadCountValue("fault-lanes", raw.faultLanes, 1, options.topology.servers);
    }
    options.faultWeights =
        ReadFaultWeightsValue("fault-weights", raw.faultWeights, &options.addedFaultWeights);
    if (options.randomFaults && options.topology.servers < 3)
    {
        throw std::invalid_argument("option --random-faults: expected --nodes of at least 3");
    }
    const bool isTyped =
        options.typed.contains("random-faults") || options.typed.contains("voters");
    if (options.randomFaults && options.voters.value_or(3) < 3 && options.faultLanes == 0 &&
        isTyped)
    {
        throw std::invalid_argument("option --random-faults: expected --voters of at least 3, or "
                                    "--fault-lanes, since the quorum can spare no server");
    }
}

/** @return the option that needs ns-3's own stack, empty if none does */
std::string
WhatNeedsIp(const RawScenarioOptions& raw, const ScenarioOptions& options)
{
    if (const RunFile* file = FirstThatNeeds(RunFile::Needs::IP_STACK, options.files))
    {
        return std::string("--") + file->option;
    }
    if (!options.errorModel.empty())
    {
        return "--error-model";
    }
    if (options.topology.queueDisc)
    {
        return "--queue-disc";
    }
    if (options.topology.tcpFlows.value_or(0) > 0)
    {
        return "--tcp-flows";
    }
    if (options.topology.backgroundLoad.value_or(0) > 0)
    {
        return "--background-load";
    }
    return options.areReal              ? "--servers=" + raw.servers
           : options.transport != "udp" ? "--transport=" + options.transport
                                        : "";
}

/** What the program sets by itself, and what to use instead. */
const std::map<std::string, std::string>&
OwnAttributes()
{
    static const std::map<std::string, std::string> own = {
        {"--ns3::RaftApplication::ServerId", "servers are 1 to --nodes"},
        {"--ns3::RaftApplication::SocketFactory", "use --transport"},
        {"--ns3::RaftApplication::TagMessages", "use --raft-trace"},
        {"--ns3::TendermintApplication::ServerId", "validators are 1 to --nodes"},
        {"--ns3::TendermintApplication::SocketFactory", "use --transport"},
        {"--ns3::TendermintApplication::BlockSize", "use --block-size"},
        {"--ns3::TendermintApplication::CommitDelay", "use --commit-delay"},
        {"--ns3::TendermintApplication::Evidence", "use --evidence"},
        {"--ns3::ProtocolApplication::ServerId", "servers are 1 to --nodes"},
        {"--ns3::ProtocolApplication::SocketFactory", "use --transport"},
        {"--ns3::RaftClientApplication::SocketFactory", "use --transport"},
        {"--ns3::RaftClientApplication::Rate", "use --request-rate"},
        {"--ns3::RaftClientApplication::ShiftInterval", "use --load-shift"},
        {"--ns3::FaultInjector::TimeCompression", "use --time-compression"},
        {"--ns3::FaultInjector::Voters", "use --voters"},
        {"--ns3::FaultInjector::StartJitter", "it is ns3::HeartbeatMonitor::Interval"}};
    return own;
}

} // namespace

ScenarioOptions
ParseScenarioOptions(int argc, char* argv[], CommandLine* script)
{
    detection::RegisterOperatorMonitors();
    RawScenarioOptions raw;
    ScenarioOptions options;
    po::options_description description = DescribeScenarioOptions(raw, options);
    DescribeOwnOptions(description, script);
    std::vector<std::string> unknown;
    StoredRun stored;
    po::variables_map values =
        ParseOptions(argc, argv, description, &unknown, &options.typed, &stored);
    if (!stored.hashes.empty() && values.contains("detector"))
    {
        raw.detectors = WithTypedModels(raw.detectors, options.typed);
        values.at("detector").value() = raw.detectors; // for the new summary
    }

    options.helpText = ScenarioHelp(description);
    if (raw.writeConfig)
    {
        options.helpText = WriteConfig("consensus-scenario", description);
        options.help = true;
    }
    if (options.help)
    {
        return options;
    }
    RefuseOwnAttributes(unknown, OwnAttributes(), "in a scenario");
    const std::vector<std::string> ofVariable =
        ArgumentsOfAttributeVariable([&raw](const std::string& argument) {
            return OwnAttributes().contains(argument.substr(0, argument.find('='))) ||
                   (raw.stack == "direct" && TunesIpStack(argument));
        });
    const std::vector<std::string> own = ArgumentsOfOwnOptions(values);
    std::vector<std::string> forNs3 = own;
    forNs3.insert(forNs3.end(), unknown.begin(), unknown.end());
    forNs3.insert(forNs3.end(), ofVariable.begin(), ofVariable.end());
    const bool usesScript = script != nullptr && PassToScript(values, *script);
    PassToNs3(forNs3, argv[0], NamesOf(description));
    ReadTopology(raw, values, options);
    CheckErrorModel(options.errorModel);
    if (codec::LowerCase(raw.loadStart) != "warm-up")
    {
        options.loadStart = ReadTimeValue("load-start", raw.loadStart);
    }
    if (options.loadStart >= options.duration)
    {
        RefuseValue("load-start", raw.loadStart, "a time before the end of the run");
    }
    ReadProtocol(raw, options);
    if (options.areReal && !options.typed.contains("servers"))
    {
        RequireAllowedCode(values, "servers", raw.servers);
    }
    if (!raw.electionTimeout.empty())
    {
        ReadElectionTimeout(raw.electionTimeout, TraitsOf(options).serverType);
    }
    ReadFaults(raw, options);
    ReadDetection(raw, options.typed, options);
    options.inputs = {raw.faultFile, options.model};
    options.stalls = ReadStallSources(raw.hostStalls, options.topology.servers, raw.stallsStretch);
    for (const StallSource& source : options.stalls)
    {
        options.inputs.push_back(source.file);
    }
    if (IsTopologyFile(raw.topology))
    {
        options.inputs.push_back(PathOfTopologyFile(raw.topology));
    }
    RefuseChangedFiles(stored, options);
    const std::string needsIp = WhatNeedsIp(raw, options); // also for files that are not written
    ChooseFiles(options);
    ReadStackValue(raw.stack, needsIp, forNs3, options.topology);
    // consensus-scenario has none of these.
    if (IsRegisteredTopology(raw.topology) || TraitsOf(options).isRegistered || !own.empty() ||
        usesScript)
    {
        options.command = std::filesystem::path(argv[0]).filename();
    }
    const std::set<std::string> changed = RecordOptions(description, values, forNs3, options);
    ReportUnusedOptions(raw, changed, unknown, options);
    return options;
}

} // namespace ns3
