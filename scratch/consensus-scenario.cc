/**
 * @file
 * Runs one scenario: a Raft cluster on a simulated network, under faults, watched by failure
 * detectors. `consensus-scenario --help` shows every option, doc/reference/files.md every file.
 */

#include "ns3/consensus-programs.h"

int
main(int argc, char* argv[])
{
    return ns3::ConsensusScenarioMain(argc, argv);
}
