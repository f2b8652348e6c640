// SPDX-License-Identifier: MIT
#include "consensus-programs.h"

#include "programs/options/program.h"
#include "programs/real/private-namespaces.h"
#include "programs/replay/replay-report.h"
#include "programs/scenario/scenario.h"
#include "programs/scenario/setup/scenario-record.h"

#include <filesystem>
#include <iostream>
#include <stdexcept>

namespace ns3
{

namespace
{

using SetUp = std::function<void(const ApplicationContainer& servers)>;

int
RunScenarioProgram(int argc, char* argv[], CommandLine* script, const SetUp& setUp)
{
    const auto run = [&] {
        ScenarioOptions options = ParseScenarioOptions(argc, argv, script);
        options.setUp = setUp;
        if (options.help)
        {
            std::cout << options.helpText;
            return 0;
        }
        if (options.areReal)
        {
#ifdef NC_REAL_SERVERS
            EnterPrivateNamespaces(argv);
#else
            throw std::invalid_argument("option --servers: expected raft or tendermint, since real "
                                        "servers are built on Linux only");
#endif
        }
        const std::string program = std::filesystem::path(argv[0]).filename();
        if (program.find("consensus-scenario") == std::string::npos) // a tree adds its version
        {
            options.deployment.value() += ShellOption("program", argv[0]);
        }
        RunScenario(options);
        return 0;
    };
    return RunProgram("consensus-scenario",
                      run,
                      ": try fewer --nodes, fewer peers with --watch, or a shorter --duration");
}

} // namespace

int
ConsensusScenarioMain(int argc, char* argv[])
{
    return RunScenarioProgram(argc, argv, nullptr, {});
}

int
ConsensusScenarioMain(int argc, char* argv[], const SetUp& setUp)
{
    return RunScenarioProgram(argc, argv, nullptr, setUp);
}

int
ConsensusScenarioMain(int argc, char* argv[], CommandLine& script, const SetUp& setUp)
{
    return RunScenarioProgram(argc, argv, &script, setUp);
}

int
ReplayDetectorsMain(int argc, char* argv[])
{
    return RunProgram("replay-detectors", [&] {
        const ReplayOptions options = ParseReplayOptions(argc, argv);
        if (options.help)
        {
            std::cout << options.helpText;
            return 0;
        }
        ReplayDetectors(options, std::cout);
        return 0;
    });
}

} // namespace ns3
