// SPDX-License-Identifier: MIT
#include "run-files.h"

namespace ns3
{

// A new file needs a line here, in doc/reference/files.md, and in a list of looking_test.py and of
// results-test.cc. A member of RunRecorder writes it from a trace source, as NeuralFiles does.
const std::vector<RunFile>&
RunFiles()
{
    using Needs = RunFile::Needs;
    static const std::vector<RunFile> files{
        {"summary.json", "", ""},
        {"faults.csv", "", ""},
        {"pauses.csv", "", ""},
        {"labels.csv", "", ""},
        {"suspicions.csv", "", ""},
        {"roles.csv", "", ""},
        {"commits.csv", "", ""},
        {"downtime.csv", "", ""},
        {"history.ndjson", "", ""},
        {"clients.csv", "", ""},
        {"proofs.csv", "", ""},
        {"qos.csv", "", ""},
        {"mistakes.csv", "", ""},
        {"votes.csv", "", ""},
        {"verdicts.csv", "", ""},
        {"incident-log.csv", "", ""},
        {"incident-spells.csv", "", ""},
        {"explanations.csv", "", ""},
        {"spell-explanations.csv", "", ""},
        {"cluster-scores.csv", "", ""},
        {"measurements.csv", "", ""},
        {"congestion.csv", "", ""},
        {"states.csv", "", ""},
        {"reasons.csv", "", ""},
        {"servers/", "", ""},
        {"tendermint-trace.ndjson", "", ""},
        {"timeline.png", "", ""},     // of neural-consensus timeline
        {"labels-state.csv", "", ""}, // only in stored folders, like the next two
        {"labels-symptom.csv", "", ""},
        {"silences.csv", "", ""},
        {"report.html",
         "report",
         "report.html: an interactive view of the run for the browser (doc/reference/report.md)"},
        {"observations.csv",
         "observations",
         "observations.csv: the neural detector's features of --profile, for every pair every 100 "
         "ms",
         Needs::HEARTBEATS},
        {"oracle.csv",
         "oracle",
         "oracle.csv: the output of the oracle, which knows the injected faults and reports those "
         "that fixed rules call identifiable; it is no upper bound"},
        {"incidents.csv",
         "incidents",
         "incidents.csv: a diagnosis also by detectors without classes, and by --oracle",
         Needs::HEARTBEATS},
        {"heartbeats.csv",
         "heartbeat-trace",
         "heartbeats.csv: every heartbeat's sending and arrival",
         Needs::HEARTBEATS},
        {"round-trips.csv",
         "round-trip-trace",
         "round-trips.csv: every heartbeat's sending, and the arrival of its reply",
         Needs::HEARTBEATS},
        {"replication.csv",
         "replication-trace",
         "replication.csv: when each server logged, stored and committed each operation"},
        {"raft-trace.ndjson",
         "raft-trace",
         "raft-trace.ndjson, or tendermint-trace.ndjson: every step of every server, large"},
        {"pcap/", "pcap", "pcap/: a capture of every host's device", Needs::IP_STACK},
        {"ascii/",
         "ascii",
         "ascii/: ns-3's text trace of every host, and of packets lost between them",
         Needs::IP_STACK},
        {"flowmon.xml", "flowmon", "flowmon.xml: ns-3's flow statistics", Needs::IP_STACK},
        {"netanim.xml",
         "netanim",
         "netanim.xml: network, packets, roles and faults as an animation for NetAnim",
         Needs::IP_STACK}};
    return files;
}

const RunFile*
FirstThatNeeds(RunFile::Needs need, const std::set<std::string>& names)
{
    for (const RunFile& file : RunFiles())
    {
        if (file.needs == need && names.contains(file.name))
        {
            return &file;
        }
    }
    return nullptr;
}

} // namespace ns3
