// SPDX-License-Identifier: MIT
#include "run-files.h"

namespace ns3
{

const std::vector<RunFile>&
RunFiles()
{
    static const std::vector<RunFile> files{
        {"summary.json", "", ""},
        {"faults.csv", "", ""},
        {"pauses.csv", "", ""},
        {"labels.csv", "", ""},
        {"labels-state.csv", "", ""},
        {"labels-symptom.csv", "", ""},
        {"suspicions.csv", "", ""},
        {"roles.csv", "", ""},
        {"history.ndjson", "", ""},
        {"proofs.csv", "", ""},
        {"qos.csv", "", ""},
        {"mistakes.csv", "", ""},
        {"votes.csv", "", ""},
        {"verdicts.csv", "", ""},
        {"servers/", "", ""},
        {"tendermint-trace.ndjson", "", ""},
        {"timeline.png", "", ""}, // of scripts/timeline.sh
        {"report.html",
         "report",
         "report.html: the run in the browser, to look into and to pass on (doc/report.md)"},
        {"observations.csv",
         "observations",
         "observations.csv: the features of every pair and tick, those of --profile"},
        {"oracle.csv",
         "oracle",
         "oracle.csv: what one would say who knows the hidden state, but not the future"},
        {"heartbeats.csv",
         "heartbeat-trace",
         "heartbeats.csv: every heartbeat's sending and arrival"},
        {"round-trips.csv",
         "round-trip-trace",
         "round-trips.csv: every heartbeat's sending, and when its answer was there"},
        {"replication.csv",
         "replication-trace",
         "replication.csv: when each server had each client's operation in its log, on disk and "
         "committed"},
        {"silences.csv",
         "silence-trace",
         "silences.csv: how long peers gave no sign of life, and what that is compared with"},
        {"raft-trace.ndjson",
         "raft-trace",
         "raft-trace.ndjson, or tendermint-trace.ndjson: every step of every server, large"},
        {"pcap/", "pcap", "pcap/: a capture of every host's device", true},
        {"ascii/", "ascii", "ascii/: ns-3's text trace of every host", true},
        {"flowmon.xml", "flowmon", "flowmon.xml: ns-3's flow statistics", true},
        {"netanim.xml",
         "netanim",
         "netanim.xml: packets, roles and faults as an animation for NetAnim",
         true}};
    return files;
}

} // namespace ns3
