// SPDX-License-Identifier: MIT
#include "file-options.h"

#include "model/detector/neural/detector-request.h"
#include "programs/files/run-files.h"
#include "protocol-registry.h"

#include <algorithm>
#include <stdexcept>

namespace ns3
{

void
ChooseFiles(ScenarioOptions& options)
{
    options.diagnosesAll = options.Writes("incidents.csv");
    options.recordsHeartbeats =
        FirstThatNeeds(RunFile::Needs::HEARTBEATS, options.files) != nullptr;
    if (options.out.empty())
    {
        // A stored run may have had a folder. It runs as it did, but writes nothing.
        const bool isStored = options.typed.contains("config");
        for (const RunFile& file : RunFiles())
        {
            if (options.Writes(file.name) && (!isStored || options.typed.contains(file.option)))
            {
                throw std::invalid_argument(
                    "option --out: expected a folder for the files asked for");
            }
        }
        options.files.clear();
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
    const bool hasClasses = std::ranges::any_of(options.detectors, ReportsClasses);
    // A report shows replication, and heartbeats if the run has any.
    const bool hasReport = options.Writes("report.html");
    const std::pair<const char*, bool> others[] = {
        {"summary.json", true},
        {"faults.csv", true},
        {"pauses.csv", !options.stalls.empty()},
        {"labels.csv", true},
        {"suspicions.csv", true},
        {"roles.csv", true},
        {"commits.csv", hasProtocol},
        {"downtime.csv", hasProtocol},
        {"history.ndjson", hasProtocol && options.topology.clients > 0},
        {"clients.csv", hasProtocol && options.topology.clients > 0},
        {"proofs.csv", options.evidence},
        {"votes.csv", protocol.kind == ProtocolTraits::Kind::CHAIN},
        {"qos.csv", !options.detectors.empty()},
        {"mistakes.csv", !options.detectors.empty()},
        {"verdicts.csv", hasClasses},
        {"incidents.csv", hasClasses},
        {"incident-log.csv", hasClasses || options.diagnosesAll},
        {"incident-spells.csv", hasClasses || options.diagnosesAll},
        {"explanations.csv", hasClasses || options.diagnosesAll},
        {"spell-explanations.csv", hasClasses || options.diagnosesAll},
        {"cluster-scores.csv", hasClasses || options.diagnosesAll},
        {"measurements.csv", hasClasses || options.diagnosesAll},
        {"congestion.csv", hasClasses || options.diagnosesAll},
        {"states.csv", options.Writes("observations.csv")},
        {"reasons.csv", WantsDetector(options.detectors, DetectorKind::NEURAL)},
        {"servers/", options.areReal},
        {"heartbeats.csv", hasReport},
        {"replication.csv", hasReport && protocol.options.contains("replication-trace")},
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
