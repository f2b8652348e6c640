#include "model/detector/features/peer-panel.h"
#include "support/star-fixture.h"

#include "ns3/heartbeat-monitor-helper.h"
#include "ns3/heartbeat-monitor.h"
#include "ns3/neural-failure-detector-helper.h"

#include <vector>

namespace ns3
{

/** Five servers on a star that tell each other what observers of a profile want to know. */
class ObserverSections : public StarFixture
{
  protected:
    void Install(neural::Profile profile)
    {
        BuildStar(5);
        HeartbeatMonitorHelper monitors;
        monitors.SetRingStream(1);
        monitors.Install(m_topology.Servers()).Start(Time(0));
        HeartbeatMonitorHelper::AssignStreams(m_topology.Servers(), 100);
        NeuralFailureDetectorHelper observers;
        observers.SetProfile(profile);
        m_observers = observers.InstallObservers(m_topology.Servers());
        for (uint32_t host = 1; host <= 5; ++host)
        {
            Monitor(host)->TraceConnectWithoutContext(
                "Malformed",
                MakeCallback(&ObserverSections::OnMalformed, this));
        }
    }

    Ptr<HeartbeatMonitor> Monitor(uint32_t host) const
    {
        return HeartbeatMonitorHelper::MonitorOf(m_topology.Host(host));
    }

    std::vector<Ptr<NeuralObserver>> m_observers;
};

TEST_F(ObserverSections, WitnessesTellACutFromACrash)
{
    Install(neural::Profile::WITNESS);
    At(Seconds(5), [this] {
        Network(2)->SetCut(1, true);
        Network(1)->SetCut(2, true);
        Network(3)->SetDown(true);
    });
    RunUntil(Seconds(8) + MilliSeconds(50));
    const std::vector<float> cut = m_observers[0]->Look(2);
    const std::vector<float> crashed = m_observers[0]->Look(3);
    EXPECT_GT(cut[neural::TIME_SINCE_LAST], 2.5);
    EXPECT_GT(crashed[neural::TIME_SINCE_LAST], 2.5);
    EXPECT_EQ(cut[neural::WITNESS_SHARE], 1) << "4 and 5 hear it";
    EXPECT_EQ(crashed[neural::WITNESS_SHARE], 0);
    EXPECT_GT(cut[neural::HEARS_ME], 4) << "and say that it has not heard server 1 for 3 s";
    EXPECT_TRUE(m_malformed.empty());
}

TEST_F(ObserverSections, FitIntoTwoHundredBytesAmongFive)
{
    Install(neural::Profile::VITALS);
    std::size_t sent = 0;
    Monitor(1)->TraceConnectWithoutContext("Tx",
                                           Callback<void, uint32_t, uint32_t, uint64_t>(
                                               [&sent](uint32_t, uint32_t, uint64_t) { ++sent; }));
    // Nobody hears the others, so that there are heartbeats but no replies.
    for (uint32_t host = 2; host <= 5; ++host)
    {
        Network(host)->SetDown(true);
    }
    RunUntil(Seconds(2));
    ASSERT_GT(sent, 60U);
    const double each = static_cast<double>(Monitor(1)->GetSentBytes()) / static_cast<double>(sent);
    EXPECT_EQ(each, 28 + 56 + 3 + 3 + 4 * 11 + 3 + 8) << "with UDP and IPv4";
    EXPECT_LE(each - 28, 200);
}

} // namespace ns3
