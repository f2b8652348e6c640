// SPDX-License-Identifier: MIT
// consensus-scenario writes the same bytes with --stack=direct as with ns-3's own stack.
#include "program-runner.h"

#include "ns3/consensus-topology.h"
#include "ns3/fault-spec.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

using namespace nctest;

namespace
{

constexpr const char* LARGE_BLOCKS =
    "--protocol=tendermint --nodes=4 --block-size=30000 --duration=40s "
    "--loss=0.03 --duplicate=0.1 --reorder=0.1 --link-rate=10Mbps";

/** @return what a run printed and wrote, but for the option that names its stack */
std::map<std::string, std::string>
OutcomeOnStack(const std::string& stack, const std::string& options)
{
    const TemporaryFolder folder;
    const ProgramResult result =
        RunProgramLine("consensus-scenario --heartbeat-trace --round-trip-trace --stack=" + stack +
                       " --out=" + folder.path + " " + options);
    EXPECT_EQ(result.status, 0) << result.errors;
    auto files = ReadFolder(folder.path);
    auto summary = nlohmann::json::parse(files.at("summary.json"));
    summary.erase("command");
    summary["options"].erase("stack");
    files["summary.json"] = summary.dump();
    files["standard output"] = result.output;
    return files;
}

void
ExpectTheSameOnBothStacks(const std::string& options)
{
    SCOPED_TRACE(options);
    const auto reference = OutcomeOnStack("ip", options);
    auto direct = OutcomeOnStack("direct", options);
    EXPECT_EQ(direct.size(), reference.size());
    for (const auto& [name, content] : reference)
    {
        EXPECT_TRUE(direct[name] == content) << name << " differs";
    }
}

} // namespace

TEST(Stacks, AgreeInEachFamilyOfNetworks)
{
    for (const std::string& name : ns3::TopologyNames())
    {
        if (ns3::HasDirectStack(name))
        {
            ExpectTheSameOnBothStacks(
                "--random-network --random-faults --fault-gap=2s --duration=20s "
                "--detector=phi-gaussian,swim --topology=" +
                name);
        }
    }
}

TEST(Stacks, AgreeInNetworksFromFiles)
{
    const TemporaryFolder folder;
    for (const char* network :
         {"from,to,delay,rate,loss\n1,a,2ms,,\n2,a,3ms,2Mbps,0.05\n3,b,1ms,,\n"
          "a,b,20ms,1Mbps,0.01\nb,a,35ms,10Mbps,0.1\n",
          "ms,rtt,1,2,3\n1,0.2,31,24\n2,31,0.2,47\n3,24,47,0.2\n",
          "time,from,to,rtt,loss\n0,1,2,31ms,\n0,1,3,9ms,\n2,1,2,90ms,0.2\n"
          "2,1,3,,1\n4,1,2,35ms,\n4,1,3,12ms,\n"})
    {
        std::ofstream(folder / "network.csv") << network;
        ExpectTheSameOnBothStacks("--nodes=3 --duration=10s --fault=host-crash@4s+2s --topology=" +
                                  (folder / "network.csv"));
    }
}

TEST(Stacks, AgreeBehindRecordedRadios)
{
    ExpectTheSameOnBothStacks("--topology=radios:examples/phone-drives.csv.gz --duration=20s "
                              "--random-faults --fault-gap=2s --detector=phi-gaussian");
}

TEST(Stacks, AgreeUnderEachKindOfFault)
{
    for (std::size_t kind = 0; kind < ns3::faults::FAULT_KIND_COUNT; ++kind)
    {
        const std::string name = FaultKindName(static_cast<ns3::faults::FaultKind>(kind));
        for (const char* topology : {"lan", "internet"})
        {
            ExpectTheSameOnBothStacks("--duration=9s --detector=fixed-timeout --fault=" + name +
                                      "@3s+4s --topology=" + topology);
        }
    }
}

TEST(Stacks, AgreeOnLostDuplicatedAndReorderedFragmentsOfBlocks)
{
    ExpectTheSameOnBothStacks(std::string(LARGE_BLOCKS) + " --topology=star");
}

// Here packets of two hosts reach the switch in the same nanosecond, and the stacks order them
// differently (doc/reference/topologies.md#two-stacks).
TEST(Stacks, AgreeInRatesAndTimesWhereFullFramesKeepASwitchInStep)
{
    for (const std::string seed : {"1", "2"})
    {
        const std::string options = std::string(LARGE_BLOCKS) + " --topology=lan --RngRun=" + seed;
        const auto reference = OutcomeOnStack("ip", options);
        const auto direct = OutcomeOnStack("direct", options);
        EXPECT_EQ(direct.at("standard output"), reference.at("standard output"));
        EXPECT_EQ(direct.at("summary.json"), reference.at("summary.json"));
    }
}

TEST(Stacks, AgreeInTheScenarioOfTheReadme)
{
    ExpectTheSameOnBothStacks(
        "--topology=internet --duration=60s --profile=witness "
        "--fault=host-crash@30s+8s:node=leader --detector=neural,phi-gaussian");
}

TEST(Stacks, AgreeInTrialsOfElections)
{
    const std::string line =
        "election-trials --trials=50 --latency-range=5ms --logs=different --stack=";
    const ProgramResult reference = RunProgramLine(line + "ip");
    EXPECT_EQ(reference.status, 0);
    EXPECT_EQ(RunProgramLine(line + "direct").output, reference.output);
}

TEST(Stacks, WhatNeedsIpRefusesDirectInOneLineAndRunsWithAuto)
{
    for (const std::string option : {
             "--pcap",
             "--ascii",
             "--flowmon",
             "--netanim",
             "--transport=tcp",
             "--ns3::PointToPointNetDevice::Mtu=9000",
             "--topology=csma",
             "--topology=leaf-spine",
#ifdef NC_HAVE_WIFI
             "--topology=wifi",
#endif
         })
    {
        const TemporaryFolder folder;
        const std::string line =
            "consensus-scenario --duration=0.1s --out=" + folder.path + " " + option;
        const ProgramResult refused = RunProgramLine(line + " --stack=direct");
        EXPECT_EQ(refused.status, 2);
        EXPECT_EQ(refused.errors,
                  "consensus-scenario: option --stack=direct: " + option +
                      " needs ns-3's own stack, expected ip or auto\n");
        EXPECT_EQ(RunProgramLine(line + " --stack=auto --allow-unused").status, 0) << option;
    }
}
