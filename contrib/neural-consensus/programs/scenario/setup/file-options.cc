// SPDX-License-Identifier: MIT
#include "file-options.h"

#include "programs/files/run-files.h"
#include "programs/options/detector-options.h"
#include "programs/options/option-values.h"
#include "protocol-registry.h"

#include <algorithm>
#include <sstream>
#include <stdexcept>

namespace ns3
{

void
ReadLabelStrategies(const RawScenarioOptions& raw, ScenarioOptions& options)
{
    std::istringstream names(raw.labelStrategy);
    std::string name;
    bool plan = false;
    while (std::getline(names, name, ','))
    {
        plan = plan || name == "plan";
        if (name == "state" || name == "symptom")
        {
            options.files.insert("labels-" + name + ".csv");
        }
        else if (name != "plan")
        {
            RefuseValue("label-strategy", name, "plan, state or symptom, several joined by commas");
        }
    }
    if (!plan)
    {
        RefuseValue("label-strategy",
                    raw.labelStrategy,
                    "plan among them: labels.csv is always written");
    }
    if (options.Writes("labels-symptom.csv") && !options.Writes("observations.csv"))
    {
        throw std::invalid_argument("option --label-strategy: symptom needs --observations");
    }
}

void
ChooseFiles(ScenarioOptions& options)
{
    if (options.out.empty())
    {
        if (!options.files.empty())
        {
            throw std::invalid_argument("option --out: expected a folder for the files asked for");
        }
        return;
    }
    const ProtocolTraits protocol = TraitsOf(options);
    const bool hasProtocol = protocol.kind != ProtocolTraits::Kind::NONE;
    if (options.Writes("replication.csv"))
    {
        RequireOption(protocol, "replication-trace");
    }
    if (options.files.erase("raft-trace.ndjson") > 0)
    {
        RequireOption(protocol, "raft-trace");
        options.files.insert(protocol.traceFile);
    }
    const bool hasClasses =
        std::any_of(options.detectors.begin(), options.detectors.end(), ReportsClasses);
    options.diagnosesAll = options.Writes("incidents.csv");
    options.recordsHeartbeats =
        FirstThatNeeds(RunFile::Needs::HEARTBEATS, options.files) != nullptr;
    // A report shows replication, and heartbeats if the run has any.
    const bool hasReport = options.Writes("report.html");
    const std::pair<const char*, bool> others[] = {
        {"summary.json", true},
        {"faults.csv", true},
        {"pauses.csv", !options.stalls.empty()},
        {"labels.csv", true},
        {"suspicions.csv", true},
        {"roles.csv", true},
        {"history.ndjson", hasProtocol && options.topology.clients > 0},
        {"proofs.csv", options.evidence},
        {"votes.csv", protocol.kind == ProtocolTraits::Kind::CHAIN},
        {"qos.csv", !options.detectors.empty()},
        {"mistakes.csv", !options.detectors.empty()},
        {"verdicts.csv", hasClasses},
        {"incidents.csv", hasClasses},
        {"incident-log.csv", hasClasses || options.diagnosesAll},
        {"incident-spells.csv", hasClasses || options.diagnosesAll},
        {"congestion.csv", hasClasses || options.diagnosesAll},
        {"reasons.csv", WantsDetector(options.detectors, DetectorKind::NEURAL)},
        {"servers/", options.areReal},
        {"heartbeats.csv", hasReport},
        {"replication.csv", hasReport && protocol.options.count("replication-trace") > 0},
    };
    for (const auto& [name, isWritten] : others)
    {
        if (isWritten)
        {
            options.files.insert(name);
        }
    }
}

} // namespace ns3
