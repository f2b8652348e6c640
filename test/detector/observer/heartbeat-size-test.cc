// SPDX-License-Identifier: MIT
// Heartbeats that have much to tell still leave as one packet each.
#include "model/detector/classical/witness-report.h"
#include "support/simulation-test.h"

#include "ns3/consensus-topology.h"
#include "ns3/double.h"
#include "ns3/heartbeat-monitor-helper.h"
#include "ns3/heartbeat-monitor.h"
#include "ns3/ipv4-header.h"
#include "ns3/ipv4-l3-protocol.h"
#include "ns3/neural-failure-detector-helper.h"
#include "ns3/raft-helper.h"
#include "ns3/udp-header.h"

#include <algorithm>
#include <set>

namespace ns3
{

/** Servers whose observers have the profile VITALS, and what reaches server 2 on port 9001. */
class HeartbeatSize : public SimulationTest
{
  protected:
    void Build(uint32_t servers, uint32_t clients)
    {
        TopologyOptions options;
        options.name = "star";
        options.servers = servers;
        options.clients = clients;
        m_topology = BuildTopology(options);
        m_topology.AssignStreams(1000);
    }

    void Observe()
    {
        HeartbeatMonitorHelper monitors;
        monitors.SetRingStream(1);
        m_monitors = monitors.Install(m_topology.Servers());
        HeartbeatMonitorHelper::AssignStreams(m_topology.Servers(), 100);
        NeuralFailureDetectorHelper observers;
        observers.SetProfile(neural::Profile::VITALS);
        m_observers = observers.InstallObservers(m_topology.Servers());
        m_topology.Host(2)->GetObject<Ipv4L3Protocol>()->TraceConnectWithoutContext(
            "Rx",
            MakeCallback(&HeartbeatSize::OnPacket, this));
    }

    void OnPacket(Ptr<const Packet> packet, Ptr<Ipv4>, uint32_t)
    {
        const Ptr<Packet> rest = packet->Copy();
        Ipv4Header ip;
        UdpHeader udp;
        rest->RemoveHeader(ip);
        if (ip.GetProtocol() != 17 || ip.GetFragmentOffset() > 0 || rest->RemoveHeader(udp) == 0 ||
            udp.GetDestinationPort() != 9001)
        {
            return;
        }
        EXPECT_TRUE(ip.IsLastFragment());
        m_largest = std::max(m_largest, packet->GetSize());
        const auto heartbeat = HeartbeatHeader::Parse(rest);
        ASSERT_TRUE(heartbeat);
        const std::string& told = heartbeat->GetSection(HeartbeatSection::WITNESS);
        if (const auto reports = detection::WitnessReports::Read(told))
        {
            m_told.emplace_back();
            for (const detection::WitnessReport& report : reports->peers)
            {
                m_told.back().insert(report.peer);
            }
        }
    }

    ConsensusTopology m_topology;
    ApplicationContainer m_monitors;
    std::vector<Ptr<NeuralObserver>> m_observers;
    uint32_t m_largest{0};                  //!< packet with a heartbeat, bytes
    std::vector<std::set<uint32_t>> m_told; //!< peers of which each heartbeat tells
};

TEST_F(HeartbeatSize, IsAFramesWhereDigestsAreFull)
{
    Build(9, 1);
    RaftHelper raft;
    raft.EnableEvidence();
    raft.SetClientAttribute("Rate", DoubleValue(1600)); // every other entry fills a digest
    raft.SetClientAttribute("WriteRatio", DoubleValue(1));
    const ApplicationContainer servers = raft.InstallServers(m_topology.Servers());
    const ApplicationContainer clients =
        raft.InstallClients(m_topology.Clients(), m_topology.Servers());
    RaftHelper::AssignStreams(servers, 2000);
    RaftHelper::AssignStreams(clients, 3000);
    Observe();
    RunUntil(Seconds(5));
    EXPECT_LE(m_largest, 1500U);
    EXPECT_GT(m_largest, 1450U) << "full";
}

TEST_F(HeartbeatSize, HasWitnessesOfALargeClusterTellOfSixPeers)
{
    constexpr uint32_t SERVERS = 130;
    Build(SERVERS, 0);
    Observe();
    for (uint32_t i = 1; i < SERVERS; ++i)
    {
        m_monitors.Get(i)->SetStartTime(Seconds(100)); // one is enough
    }
    RunUntil(MilliSeconds(600));
    ASSERT_GE(m_told.size(), 5U);
    EXPECT_LE(m_largest, 1500U);
    for (const std::set<uint32_t>& told : m_told)
    {
        EXPECT_EQ(told, (std::set<uint32_t>{2, 23, 45, 66, 88, 109}));
    }
}

} // namespace ns3
