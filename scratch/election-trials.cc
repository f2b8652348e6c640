/**
 * @file
 * Crashes the leader of a Raft cluster again and again and measures how long the cluster is without
 * one. `election-trials --help` shows every option, doc/design/verification.md what it is for.
 */

#include "programs/elections/election-trials.h"

#include "programs/elections/election-trials-report.h"
#include "programs/options/attribute-watch.h"
#include "programs/options/program.h"

#include <iostream>

using namespace ns3;

int
main(int argc, char* argv[])
{
    return RunProgram("election-trials", [&] {
        const ElectionTrialsOptions options = ParseElectionTrialsOptions(argc, argv);
        if (options.help)
        {
            std::cout << options.helpText;
            return 0;
        }
        const AttributeWatch attributes;
        const auto trials = RunElectionTrials(options);
        attributes.Warn("election-trials");
        if (!options.quiet)
        {
            PrintElectionTrials(trials, std::cout);
        }
        return 0;
    });
}
