#include "support/simulation-test.h"

#include "ns3/double.h"
#include "ns3/host-vitals.h"
#include "ns3/node-cpu.h"
#include "ns3/node-disk.h"
#include "ns3/node.h"

#include <algorithm>
#include <cmath>
#include <vector>

namespace ns3
{

/** A host with exact instruments, unless a test wants others. */
class HostVitalsTest : public SimulationTest
{
  protected:
    void SetUp() override
    {
        SimulationTest::SetUp();
        m_node = CreateObject<Node>();
        m_vitals = Instruments(m_node, 0, 1);
        NodeDisk::Of(m_node)->SetAttribute("Sigma", DoubleValue(0));
    }

    static Ptr<HostVitals> Instruments(Ptr<Node> node, double noise, int64_t stream)
    {
        Ptr<HostVitals> vitals = HostVitals::Of(node);
        vitals->SetAttribute("Noise", DoubleValue(noise));
        vitals->AssignStreams(stream);
        return vitals;
    }

    /** @return what is read at some seconds of another host */
    static std::vector<HostReading> ReadEach(double noise, int64_t stream, int seconds)
    {
        Ptr<Node> node = CreateObject<Node>();
        Ptr<HostVitals> vitals = Instruments(node, noise, stream);
        std::vector<HostReading> readings;
        for (int i = 0; i < seconds; ++i)
        {
            At(Simulator::Now() + Seconds(i),
               [&readings, vitals] { readings.push_back(vitals->Read()); });
        }
        RunUntil(Simulator::Now() + Seconds(seconds));
        return readings;
    }

    Ptr<Node> m_node;
    Ptr<HostVitals> m_vitals;
};

TEST_F(HostVitalsTest, ShowWhatTheDiskDidInTheLastWholeSecond)
{
    EXPECT_EQ(m_vitals->Read().writeTime, MicroSeconds(200)) << "somebody always writes";
    At(MilliSeconds(300), [this] {
        NodeDisk::Of(m_node)->SetSlowdown(50);
        NodeDisk::Of(m_node)->Write(0, [] {});
    });
    At(MilliSeconds(900), [this] { EXPECT_EQ(m_vitals->Read().writeTime, MicroSeconds(200)); });
    At(MilliSeconds(1100), [this] { EXPECT_EQ(m_vitals->Read().writeTime, MilliSeconds(10)); });
    At(MilliSeconds(1200), [this] { NodeDisk::Of(m_node)->StallFor(Seconds(10)); });
    At(MilliSeconds(1300), [this] { NodeDisk::Of(m_node)->Write(0, [] {}); });
    At(MilliSeconds(4300), [this] {
        EXPECT_EQ(m_vitals->Read().writeTime, Seconds(3)) << "a write that hangs is seen, too";
    });
    RunUntil(Seconds(5));
}

TEST_F(HostVitalsTest, ShowHowLateSoftwareWasAndHowMuchWaited)
{
    At(MilliSeconds(200), [this] {
        NodeCpu::Of(m_node)->PauseFor(MilliSeconds(400));
        NodeCpu::Of(m_node)->Execute([] {});
        NodeCpu::Of(m_node)->Execute([] {});
    });
    At(MilliSeconds(1500), [this] {
        EXPECT_EQ(m_vitals->Read().lateness, MilliSeconds(400));
        EXPECT_NEAR(m_vitals->Read().queueLength, 0.8, 1e-9) << "two of them for 0.4 s";
    });
    At(MilliSeconds(2500), [this] { EXPECT_EQ(m_vitals->Read().lateness, Time(0)); });
    RunUntil(Seconds(3));
}

TEST_F(HostVitalsTest, ShowSpoiltFrames)
{
    At(MilliSeconds(1500), [this] { m_vitals->SetFrameErrors(0.4); });
    At(MilliSeconds(1750), [this] { m_vitals->SetFrameErrors(0); });
    At(Seconds(2), [this] {
        EXPECT_NEAR(m_vitals->Read().frameErrors, 0.05, 0.05) << "a quarter of a second in two";
        EXPECT_GT(m_vitals->Read().frameErrors, 0) << "15 frames are expected to be";
    });
    RunUntil(Seconds(3));
}

TEST_F(HostVitalsTest, ShowOnEachGaugeWhatIsUsedUpThere)
{
    for (std::size_t i = 0; i < HOST_GAUGES; ++i)
    {
        const auto before = m_vitals->Read().left;
        m_vitals->SetConsumed(static_cast<HostGauge>(i), [] { return 0.5; });
        RunUntil(Simulator::Now() + Seconds(1));
        auto expected = before;
        expected[i] /= 2;
        for (std::size_t j = 0; j < HOST_GAUGES; ++j)
        {
            EXPECT_NEAR(m_vitals->Read().left[j], expected[j], 0.0101) << i << " and " << j;
        }
    }
}

TEST_F(HostVitalsTest, TellNothingOfMostFailingDisks)
{
    int mute = 0;
    for (int host = 0; host < 400; ++host)
    {
        Ptr<HostVitals> vitals = Instruments(CreateObject<Node>(), 1, 100 + 10 * host);
        vitals->SetConsumed(HostGauge::DISK, [] { return 1.0; });
        mute += vitals->Read().left[static_cast<std::size_t>(HostGauge::DISK)] > 0 ? 1 : 0;
    }
    EXPECT_NEAR(mute / 400.0, 0.56, 0.08);
}

TEST_F(HostVitalsTest, OfAHealthyHostAreNeverStillAndTheSameForTheSameStream)
{
    const auto first = ReadEach(1, 50, 200);
    const auto again = ReadEach(1, 50, 200);
    const auto other = ReadEach(1, 60, 200);
    double spread = 0;
    for (std::size_t i = 0; i < first.size(); ++i)
    {
        EXPECT_EQ(first[i].writeTime, again[i].writeTime);
        EXPECT_EQ(first[i].left, again[i].left);
        EXPECT_EQ(first[i].queueLength, again[i].queueLength);
        spread += std::abs(first[i].writeTime.GetSeconds() - other[i].writeTime.GetSeconds());
        EXPECT_GT(first[i].writeTime, Time(0));
        EXPECT_GT(*std::min_element(first[i].left.begin(), first[i].left.end()), 0);
        EXPECT_LT(first[i].frameErrors, 0.02);
    }
    EXPECT_GT(spread, 0);
}

TEST_F(HostVitalsTest, CostNoEvent)
{
    RunUntil(Seconds(1)); // the node's own
    m_vitals->Read();
    EXPECT_TRUE(Simulator::IsFinished());
}

} // namespace ns3
