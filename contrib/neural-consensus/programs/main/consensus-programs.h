// SPDX-License-Identifier: MIT
#ifndef CONSENSUS_PROGRAMS_H
#define CONSENSUS_PROGRAMS_H

#include "ns3/application-container.h"
#include "ns3/command-line.h"

#include <functional>

/**
 * @file
 * Programs of the project as functions, for a main() that first makes something of its own known,
 * as by RegisterTopology() or detection::RegisterFailureDetector(). They are in the library
 * neural-consensus\::neural-consensus-study.
 */
namespace ns3
{

/**
 * All that `consensus-scenario` does. Each GlobalValue of the program is a further option.
 * @param argc as in main()
 * @param argv as in main()
 * @return what main() returns
 */
int ConsensusScenarioMain(int argc, char* argv[]);

/**
 * The same with an application of the user's on top.
 * `setUp` is given the servers before the run, once detectors and faults are installed, too
 */
int ConsensusScenarioMain(int argc,
                          char* argv[],
                          const std::function<void(const ApplicationContainer& servers)>& setUp);

/**
 * The same for an ns-3 script, in place of `script.Parse(argc, argv)`. Each of its AddValue() is a
 * further option. The variables have their values before the function of RegisterTopology() and
 * `setUp` are called.
 */
int ConsensusScenarioMain(
    int argc,
    char* argv[],
    CommandLine& script,
    const std::function<void(const ApplicationContainer& servers)>& setUp = {});

/**
 * All that `replay-detectors` does.
 * @param argc as in main()
 * @param argv as in main()
 * @return what main() returns
 */
int ReplayDetectorsMain(int argc, char* argv[]);

} // namespace ns3

#endif /* CONSENSUS_PROGRAMS_H */
