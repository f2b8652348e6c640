// SPDX-License-Identifier: MIT
#include "unused-options.h"

#include "model/codec/format.h"
#include "model/detector/neural/model-file.h"
#include "model/detector/neural/scorer-factory.h"
#include "model/environment/host/nanos.h"
#include "protocol-registry.h"
#include "scenario-observation.h"
#include "topology/registered-topologies.h"
#include "topology/topology-file.h"

#include <algorithm>
#include <iostream>
#include <stdexcept>

namespace ns3
{

namespace
{

/** Options that have no effect unless a condition holds. */
struct OptionRule
{
    std::vector<std::string> names;
    bool hasEffect;
    std::string reason;
};

template <typename Items, typename Test>
bool
HasAny(const Items& items, const Test& test)
{
    return std::ranges::any_of(items, test);
}

std::vector<OptionRule>
RulesOfFaults(const RawScenarioOptions& raw, const ScenarioOptions& options)
{
    using faults::FaultKind;
    const auto isDrawn = [&options](FaultKind kind) {
        return options.randomFaults && options.faultWeights[static_cast<std::size_t>(kind)] > 0;
    };
    const auto isCompressed = [](const faults::FaultSpec& fault) {
        return fault.kind == FaultKind::DEGRADE && !fault.duration &&
               fault.parameters.resource != faults::Resource::QUEUE;
    };
    return {{{"fault-gap", "fault-lanes", "fault-splits", "fault-weights"},
             options.randomFaults,
             "it needs --random-faults"},
            {{"fault-splits"},
             isDrawn(FaultKind::PARTITION) || isDrawn(FaultKind::FLAPPING),
             "--fault-weights leaves out partition and flapping"},
            {{"random-faults"},
             ToNanos(options.duration) > faults::RandomPlanOptions().warmup,
             "they begin at 5 s, after the end of the run, see --duration"},
            {{"fault-file"}, options.faults.size() > raw.faults.size(), "the file has no fault"},
            {{"time-compression"},
             isDrawn(FaultKind::DEGRADE) || HasAny(options.faults, isCompressed),
             "it needs random degradations, or one without a duration that is not of a queue"}};
}

std::vector<OptionRule>
RulesOfClients(const ScenarioOptions& options)
{
    const bool hasProtocol = TraitsOf(options).kind != ProtocolTraits::Kind::NONE;
    const bool hasClients = hasProtocol && options.topology.clients > 0;
    const std::string reason = hasProtocol ? "it needs --clients" : "clients need a --protocol";
    // Without clients, a run has no load and none in its warm-up, as a 0 asks.
    return {{{"load-shift", "request-at-faults", "latency-limit"}, hasClients, reason},
            {{"transport"}, hasProtocol, "it needs a --protocol, since heartbeats always use UDP"},
            {{"request-rate"}, hasClients || options.requestRate == 0, reason},
            {{"load-start"}, hasClients || options.loadStart <= Time(0), reason},
            {{"request-at-faults"},
             options.randomFaults || !options.faults.empty(),
             "it needs a --fault or --random-faults"}};
}

std::vector<OptionRule>
RulesOfDetectors(const ScenarioOptions& options)
{
    const auto usesModel = [&options](const DetectorRequest& detector) {
        return detector.resolved.model == options.model;
    };
    const auto usesDevice = [](const DetectorRequest& detector) {
        const std::string& model = detector.resolved.model;
        return !model.empty() && neural::IsModelFile(model) &&
               neural::ReadModelFile(model).config.type == neural::ModelType::LSTM_AUTOENCODER;
    };
    return {{{"model"},
             HasAny(options.detectors, usesModel),
             "no detector uses it; add --detector=neural, or name it as lstm:model=FILE"},
            {{"device"},
             options.device == "cpu" || HasAny(options.detectors, usesDevice),
             "it needs --detector=lstm"},
            {{"watch"},
             NeedsHeartbeats(options) || options.Writes("labels.csv"),
             "the run has no heartbeats; add a --detector"}};
}

std::vector<OptionRule>
RulesOfFiles(const ScenarioOptions& options)
{
    const auto& file = options.topology.file;
    const auto isFile = [](const StallSource& source) { return !source.file.empty(); };
    const auto lacksRate = [](const TopologyEdge& edge) { return !edge.rate; };
    return {
        {{"link-rate"},
         !file || file->edges.empty() || HasAny(file->edges, lacksRate),
         "the file gives each link a rate"},
        {{"stretch"},
         file && !(file->samples.empty() && file->radios.empty()),
         "it needs a recording or a trace as --topology"},
        {{"stalls-stretch"}, HasAny(options.stalls, isFile), "it needs a file as --host-stalls"}};
}

std::vector<OptionRule>
RulesOfAttributes(const RawScenarioOptions& raw,
                  const std::vector<std::string>& attributes,
                  const ScenarioOptions& options)
{
    std::vector<OptionRule> rules;
    for (const std::string& argument : attributes)
    {
        const std::string name = argument.substr(0, argument.find('=')).erase(0, 2);
        if (name.starts_with(TraitsOf(options).serverType + "::ElectionTimeout"))
        {
            rules.push_back(
                {{name}, raw.electionTimeout.empty(), "--election-timeout replaces it"});
        }
        else if (name.starts_with("ns3::TcpL4Protocol::"))
        {
            rules.push_back({{name}, MayUseTcp(options), "it needs --transport=tcp"});
        }
    }
    return rules;
}

} // namespace

void
ReportUnused(const UnusedOption& unused, ScenarioOptions& options)
{
    const std::string line = (unused.part.empty() ? "" : unused.part + " of ") + "--" +
                             unused.name + (unused.value.empty() ? "" : "=" + unused.value) +
                             " has no effect: " + unused.reason;
    const auto typed = options.typed.find(unused.name);
    const bool isTyped =
        typed != options.typed.end() &&
        (unused.value.empty() || std::ranges::contains(typed->second, unused.value));
    if (isTyped && !options.allowsUnused)
    {
        throw std::invalid_argument(line);
    }
    std::cerr << "consensus-scenario: " << line << std::endl;
    if (const char* allow = " --allow-unused"; options.command.find(allow) == std::string::npos)
    {
        options.command += allow;
    }
}

void
ReportUnusedOptions(const RawScenarioOptions& raw,
                    const std::set<std::string>& changed,
                    const std::vector<std::string>& attributes,
                    ScenarioOptions& options)
{
    std::set<std::string> unreported = changed;
    for (const std::vector<OptionRule>& rules : {RulesOfFaults(raw, options),
                                                 RulesOfClients(options),
                                                 RulesOfDetectors(options),
                                                 RulesOfFiles(options),
                                                 RulesOfAttributes(raw, attributes, options)})
    {
        for (const OptionRule& rule : rules)
        {
            for (const std::string& name : rule.names)
            {
                if (!rule.hasEffect && unreported.erase(name) > 0)
                {
                    ReportUnused({name, rule.reason}, options);
                }
            }
        }
    }
    for (std::size_t i = 0; i < options.operations.size(); ++i)
    {
        if (const Time start = options.operations[i].start; start >= options.duration)
        {
            ReportUnused({"operation", WhyTooLate(start, options), raw.operations[i]}, options);
        }
    }
}

bool
MayUseTcp(const ScenarioOptions& options)
{
    return options.transport == "tcp" || options.topology.tcpFlows.value_or(0) > 0 ||
           IsRegisteredTopology(options.topology.name);
}

std::string
WhyTooLate(Time start, const ScenarioOptions& options)
{
    return Format("it begins at {:.12g} s, after the end of the run, see --duration{}",
                  start.GetSeconds(),
                  options.warmUp.IsZero() ? "" : ". Its time counts from the end of the warm-up");
}

} // namespace ns3
