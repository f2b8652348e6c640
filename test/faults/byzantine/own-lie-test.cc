// SPDX-License-Identifier: MIT
// A lie that a program registers is a kind of fault like the module's own.
#include "programs/options/option-values.h"

#include "ns3/byzantine-behaviour.h"
#include "ns3/consensus-topology.h"
#include "ns3/fault-injector-helper.h"
#include "ns3/raft-helper.h"
#include "ns3/simulator.h"

#include <gtest/gtest.h>
#include <stdexcept>
#include <utility>

namespace ns3::faults
{

namespace
{

/** Sends nothing to other servers. */
class Mute : public ByzantineBehaviour
{
  public:
    Mute(const FaultParameters& parameters, ByzantineContext context)
        : ByzantineBehaviour(parameters, std::move(context), Aim::ALL)
    {
    }

  protected:
    bool DeviateMessage(raft::Message& /* message */) override
    {
        return false;
    }

    bool DeviateHeartbeat(HeartbeatHeader& /* header */, uint32_t /* to */) override
    {
        return false;
    }
};

} // namespace

TEST(RegisterLie, MakesALieAKindOfFault)
{
    const FaultKind kind = RegisterLie<Mute>("byzantine-mute");
    EXPECT_EQ(FaultKindName(kind), "byzantine-mute");
    EXPECT_TRUE(IsByzantine(kind));
    const FaultSpec fault = ParseFault("byzantine-mute@2s+1s:node=2,exact=1", 3);
    EXPECT_EQ(fault.kind, kind);

    TopologyOptions network;
    network.servers = 3;
    network.clients = 0;
    ConsensusTopology topology = BuildTopology(network);
    topology.AssignStreams(0);
    RaftHelper::AssignStreams(RaftHelper().InstallServers(topology.Servers()), 1000);
    const auto injector = FaultInjectorHelper().Install(topology.Servers(), {fault}, 2000);
    Simulator::Stop(Seconds(4));
    Simulator::Run();
    const FaultLog& log = injector->GetLog();
    ASSERT_FALSE(log.deviations.empty());
    for (const Deviation& deviation : log.deviations)
    {
        EXPECT_EQ(deviation.kind, kind);
        EXPECT_EQ(deviation.from, 2U);
    }
    ASSERT_EQ(log.faults.size(), 1U);
    EXPECT_EQ(log.faults.front().kind, kind);
    Simulator::Destroy();

    // Random plans draw what they know how to draw.
    EXPECT_THROW(ReadFaultWeightsValue("fault-weights", "byzantine-mute:1"), std::invalid_argument);
    EXPECT_THROW(RegisterLie<Mute>("byzantine-mute"), std::invalid_argument);
    EXPECT_THROW(RegisterLie<Mute>("byzantine-lying"), std::invalid_argument);
    EXPECT_THROW(RegisterLie<Mute>("mute"), std::invalid_argument);
}

} // namespace ns3::faults
