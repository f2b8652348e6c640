// SPDX-License-Identifier: MIT
// The attribute ShareForecast lets several detectors of a node send the traffic of one.
#include "support/simulation-test.h"

#include "ns3/boolean.h"
#include "ns3/consensus-topology.h"
#include "ns3/fault-injector-helper.h"
#include "ns3/heartbeat-monitor-helper.h"
#include "ns3/heartbeat-monitor.h"
#include "ns3/neural-failure-detector-helper.h"

#include <cstdint>
#include <memory>
#include <vector>

namespace ns3
{

class SharedForecast : public SimulationTest
{
  protected:
    /**
     * @param sharing the attribute ShareForecast of each detector of a server
     * @param holdsPaths whether the program keeps what GetPaths() returns before the start
     * @return the bytes that server 1 sends in a run in which a peer crashes
     */
    static uint64_t SentBytes(const std::vector<bool>& sharing, bool holdsPaths = false)
    {
        TopologyOptions options;
        options.servers = 4;
        options.stack = TopologyOptions::Stack::DIRECT;
        ConsensusTopology topology = BuildTopology(options);
        topology.AssignStreams(0);
        std::vector<std::shared_ptr<forecast::ObserverRecord>> held;
        for (const bool shares : sharing)
        {
            NeuralFailureDetectorHelper helper;
            helper.SetDetectorAttribute("ShareForecast", BooleanValue(shares));
            for (const auto& detector : helper.Install(topology.Servers(), "neural:classes=0"))
            {
                held.push_back(holdsPaths ? detector->GetPaths() : nullptr);
            }
        }
        HeartbeatMonitorHelper::AssignStreams(topology.Servers(), 1000000);
        FaultInjectorHelper().Install(topology.Servers(),
                                      {faults::ParseFault("host-crash@5s:node=2", options.servers)},
                                      2000000);
        RunUntil(Seconds(8));
        const uint64_t bytes = HeartbeatMonitorHelper::MonitorOf(topology.Host(1))->GetSentBytes();
        Simulator::Destroy();
        return bytes;
    }
};

TEST_F(SharedForecast, SendsTheTrafficOfOneDetector)
{
    EXPECT_EQ(SentBytes({true, true}), SentBytes({true}));
}

TEST_F(SharedForecast, DoesNotDependOnHoldersOfThePaths)
{
    EXPECT_EQ(SentBytes({true, true}, true), SentBytes({true}));
}

TEST_F(SharedForecast, NeedsTheAttributeOfBothDetectors)
{
    const uint64_t ofOne = SentBytes({true});
    EXPECT_GT(SentBytes({true, false}), ofOne);
    EXPECT_GT(SentBytes({false, true}), ofOne);
}

} // namespace ns3
