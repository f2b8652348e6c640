// SPDX-License-Identifier: MIT
// The neural detector drives elections in clusters that are unlike those of its training.
#include "program-runner.h"

#include <gtest/gtest.h>

namespace
{

int
ElectionsWon(const std::string& options)
{
    const nctest::ProgramResult result = nctest::RunProgramLine(
        "consensus-scenario --stack=direct --topology=multi-az --act-on=neural --duration=100s " +
        options);
    EXPECT_EQ(result.status, 0) << result.errors;
    return std::stoi(
        result.output.substr(result.output.find("Raft: ") + std::string("Raft: ").size()));
}

} // namespace

TEST(HealthyClusters, KeepTheirLeaderWithSlowDisksOrRareHeartbeats)
{
    for (const char* options : {"--profile=witness --ns3::NodeDisk::MedianLatency=40ms",
                                "--profile=vitals --ns3::NodeDisk::MedianLatency=100ms",
                                "--profile=core --ns3::HeartbeatMonitor::Interval=500ms",
                                "--profile=witness --ns3::HeartbeatMonitor::Interval=500ms",
                                "--profile=core --ns3::HeartbeatMonitor::Interval=2s"})
    {
        EXPECT_EQ(ElectionsWon(std::string("--nodes=3 ") + options), 1) << options;
    }
}

TEST(HealthyClusters, StillReplaceALeaderThatAloneIsSlow)
{
    for (const std::string start : {"4s", "40s"})
    {
        EXPECT_EQ(
            ElectionsWon("--nodes=3 --profile=vitals --fault=slow-cpu@" + start + ":node=leader"),
            2)
            << start;
    }
}

TEST(HealthyClusters, StillReplaceALeaderWhoseDiskHangsSoonAfterTheStart)
{
    EXPECT_EQ(ElectionsWon("--profile=vitals --fault=disk-stall@8s+3s:node=leader"), 2);
}

TEST(HealthyClusters, AModelThatFindsMostServersSlowSaysSo)
{
    const auto warns = [](const std::string& options) {
        const nctest::ProgramResult result = nctest::RunProgramLine(
            "consensus-scenario --quiet --stack=direct --topology=multi-az --detector=neural " +
            options);
        return result.errors.find("unlike those of its training") != std::string::npos;
    };
    EXPECT_TRUE(warns("--ns3::HostVitals::Noise=50 --duration=60s"));
    EXPECT_FALSE(warns("--fault=slow-cpu@4s:node=leader --duration=40s"));
    EXPECT_TRUE(warns("--profile=core --loss=0.3 --duration=60s"));
    EXPECT_FALSE(warns("--profile=witness --fault=slow-cpu@4s:node=leader --duration=40s"));
    EXPECT_FALSE(warns("--profile=witness --ns3::NodeDisk::MedianLatency=100ms --duration=40s"))
        << "slow is relative";
    EXPECT_FALSE(warns("--profile=core --ns3::HeartbeatMonitor::Interval=1s --duration=40s"));
}

TEST(HealthyClusters, KeepTheirLeaderWhereTheNetworkLosesOrDelaysHeartbeats)
{
    for (const char* options : {"--loss=0.05", "--jitter=20ms"})
    {
        EXPECT_EQ(ElectionsWon(std::string("--nodes=3 ") + options), 1) << options;
    }
}
