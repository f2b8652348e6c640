// SPDX-License-Identifier: MIT
#include "model/codec/bytes.h"
#include "support/star-fixture.h"

#include "ns3/boolean.h"
#include "ns3/fault-injector-helper.h"
#include "ns3/heartbeat-monitor-helper.h"
#include "ns3/heartbeat-monitor.h"
#include "ns3/neural-failure-detector-helper.h"

#include <memory>
#include <string>

namespace ns3
{

namespace
{

/** Claims in one of so many periods that server 1 has just missed a heartbeat. */
class Slander : public HeartbeatInterceptor
{
  public:
    Slander(uint8_t surprise, uint64_t periods)
        : m_surprise(surprise),
          m_periods(periods)
    {
    }

    bool OnHeartbeat(HeartbeatHeader& header, uint32_t /* to */) override
    {
        if (header.GetType() == HeartbeatHeader::HEARTBEAT && header.GetSequence() % m_periods == 0)
        {
            std::string& doubts = header.GetSection(HeartbeatSection::DOUBTS);
            doubts = {0, 0, 0, 1, static_cast<char>(m_surprise)};
            codec::WriteNumber(doubts, static_cast<uint64_t>(header.GetSentAt().count()));
        }
        return true;
    }

  private:
    uint8_t m_surprise;
    uint64_t m_periods;
};

struct SlanderCase
{
    const char* topology;
    uint8_t surprise;
    uint64_t periods;
    double detectedWithin; //!< seconds
};

} // namespace

class LyingObserver : public SimulationTest, public testing::WithParamInterface<SlanderCase>
{
};

TEST_P(LyingObserver, CausesNoSuspicionAndHidesNoCrash)
{
    TopologyOptions options;
    options.name = GetParam().topology;
    options.servers = 4;
    options.stack = TopologyOptions::Stack::DIRECT;
    ConsensusTopology topology = BuildTopology(options);
    topology.AssignStreams(0);
    NeuralFailureDetectorHelper helper;
    helper.SetDetectorAttribute("Classes", BooleanValue(false));
    const auto detectors = helper.Install(topology.Servers());
    HeartbeatMonitorHelper::AssignStreams(topology.Servers(), 1000000);
    FaultInjectorHelper().InstallFault(topology.Servers(), "host-crash@780s:node=1");
    Simulator::Stop(Seconds(600));
    Simulator::Run();

    HeartbeatMonitorHelper::MonitorOf(topology.Host(4))
        ->SetInterceptors({std::make_shared<Slander>(GetParam().surprise, GetParam().periods)});
    const auto byHearsay = std::make_shared<int>(0);
    for (const int honest : {1, 2})
    {
        detectors[honest]->Listen([byHearsay](uint32_t peer, const detection::Opinion& opinion) {
            *byHearsay += peer == 1 && opinion.reason == detection::Reason::OTHER_OBSERVERS ? 1 : 0;
        });
    }
    Simulator::Stop(Seconds(180));
    Simulator::Run();
    EXPECT_EQ(*byHearsay, 0);

    Simulator::Stop(Seconds(GetParam().detectedWithin));
    Simulator::Run();
    EXPECT_TRUE(detectors[1]->OpinionOf(1).suspected);
    EXPECT_TRUE(detectors[2]->OpinionOf(1).suspected);
}

INSTANTIATE_TEST_SUITE_P(Lies,
                         LyingObserver,
                         testing::Values(SlanderCase{"lan", 255, 1, 0.21},
                                         SlanderCase{"lan", 7, 200, 0.21},
                                         SlanderCase{"internet", 255, 1, 1},
                                         SlanderCase{"internet", 6, 3, 1}),
                         [](const auto& each) {
                             return each.param.topology + std::to_string(each.param.surprise);
                         });

} // namespace ns3
