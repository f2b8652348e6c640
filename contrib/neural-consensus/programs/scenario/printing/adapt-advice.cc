// SPDX-License-Identifier: MIT
#include "adapt-advice.h"

#include "model/codec/format.h"
#include "model/detector/neural/resolved-detector.h"
#include "model/detector/neural/shipped-file.h"
#include "programs/scenario/figures/cluster-figures.h"
#include "programs/scenario/setup/scenario-record.h"

#include <algorithm>
#include <filesystem>

namespace ns3
{

namespace
{

// A run has many false incidents if it reaches both limits.
constexpr std::size_t MANY_IN_A_RUN = 3;
constexpr double MANY_IN_AN_HOUR = 10;

bool
CanBeAdapted(const neural::ResolvedDetector& detector)
{
    const std::filesystem::path type = std::filesystem::path(detector.model).extension();
    return detector.decider == neural::Decider::FORECAST &&
           detector.classifier == neural::Classifier::MODEL && type == ".ncm";
}

/** @return whether the cluster made progress for half of the run, and answered half of the requests
 */
bool
HasWorked(const RunSummary& summary)
{
    const RunSpan& span = summary.GetQos().GetSpan();
    const Time halted = summary.GetSetting().protocol.kind == ProtocolTraits::Kind::NONE
                            ? Time(0)
                            : summary.GetOutages().downtime.Length();
    const ClientFigures& clients = summary.GetClients();
    return 2 * halted <= span.end - span.begin && 2 * clients.answered >= clients.operations;
}

/** @return the options of `adapt` that stand for a detector's name and keys */
std::string
OptionsOf(const detection::DetectorSpec& spec, const std::string& model)
{
    const std::string file = neural::NameOfShippedFile(model);
    const bool isDefault = file == neural::NameOfShippedFile(neural::ModelFileIn(spec.name));
    const std::string name = isDefault ? spec.name : file;
    std::string options = name == "neural" ? "" : ShellOption("model", name);
    for (const auto& [key, attribute] : {std::pair{"wrong-reports", "FalseAlarms"},
                                         {"forecast", "Forecast"},
                                         {"false-positives", "Mistakes"},
                                         {"timeout", "HardTimeout"}})
    {
        if (const auto given = spec.parameters.find(key); given != spec.parameters.end())
        {
            options +=
                ShellOption(std::string("ns3::NeuralFailureDetector::") + attribute, given->second);
        }
    }
    return options;
}

/** @return the command as it works from the root of a clone, or else after an installation */
std::string
ToolCommand()
{
    const char* inClone = "scripts/neural-consensus";
    std::error_code ignored;
    return std::filesystem::exists(inClone, ignored) ? inClone : "neural-consensus";
}

/** @return a file for `--out` that does not replace the model of an earlier adaptation */
std::string
UnusedModelFile()
{
    std::string file = "results/adapted.ncm";
    std::error_code ignored;
    for (int number = 2; std::filesystem::exists(file, ignored); ++number)
    {
        file = Format("results/adapted-{}.ncm", number);
    }
    return file;
}

bool
IsSlownessMostlyFalse(const IncidentTable& table)
{
    Nanos open{};
    Nanos falseTime{};
    for (const JudgedSpell& spell : table.spells)
    {
        if (neural::HasCause(spell.incident.failureClass))
        {
            open += spell.open.Length();
            falseTime += spell.FalseTime();
        }
    }
    return 2 * falseTime > open;
}

} // namespace

void
WarnOfUnfamiliarCluster(std::ostream& out,
                        const RunSummary& summary,
                        const std::vector<std::string>& detectors)
{
    for (const std::string& label : detectors)
    {
        const IncidentTable* table = summary.DiagnosisOf(label);
        if (table == nullptr || !IsSlownessMostlyFalse(*table))
        {
            continue;
        }
        const bool hasRules =
            summary.GetModels().at(label).detector.classifier == neural::Classifier::RULES;
        out << "consensus-scenario: " << label
            << " reports most servers as slow or about to fail, so "
            << (hasRules ? "its thresholds do not fit this cluster"
                         : "this cluster is unlike those of its training")
            << ". Such reports lead to no action; "
            << (hasRules ? "its keys change the thresholds." : "adapt-detector adapts a model.")
            << std::endl;
    }
}

std::string
AdviceToAdapt(const ScenarioOptions& options, const RunSummary& summary)
{
    constexpr uint32_t SERVERS_OF_RANDOM_FAULTS = 3;
    if (!options.deployment || options.areReal ||
        options.topology.servers < SERVERS_OF_RANDOM_FAULTS)
    {
        return "";
    }
    for (const DetectorRequest& detector : options.detectors)
    {
        const auto model = summary.GetModels().find(detector.label);
        const IncidentTable* table = summary.DiagnosisOf(detector.label);
        if (!ReportsClasses(detector) || table == nullptr || model == summary.GetModels().end() ||
            !CanBeAdapted(model->second.detector))
        {
            continue;
        }
        const std::size_t count = CountsOf(*table).falseIncidents;
        if (count < MANY_IN_A_RUN ||
            static_cast<double>(count) < MANY_IN_AN_HOUR * options.duration.GetHours() ||
            !HasWorked(summary))
        {
            continue;
        }
        const std::string& file = model->second.detector.model;
        return "\n" + detector.label + " had " + std::to_string(count) +
               " incidents that no fault explains, of " +
               std::to_string(CountsOf(*table).openings) +
               " in all. If this deployment is healthy, adapt the "
               "model:\n    " +
               ToolCommand() + " adapt" + *options.deployment + OptionsOf(detector.spec, file) +
               ShellOption("out", UnusedModelFile()) + "\n";
    }
    return "";
}

} // namespace ns3
