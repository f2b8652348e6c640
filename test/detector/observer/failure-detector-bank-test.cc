#include "support/simulation-test.h"

#include "ns3/failure-detector-bank-helper.h"
#include "ns3/failure-detector-bank.h"
#include "ns3/node-clock.h"
#include "ns3/node-cpu.h"

#include <algorithm>
#include <functional>
#include <stdexcept>
#include <string>
#include <tuple>
#include <vector>

namespace ns3
{

/** Node 1 watches 2 and 3; heartbeats reach it through its CPU. */
class FailureDetectorBankTest : public SimulationTest
{
  protected:
    using Change = std::tuple<Time, uint32_t, std::string, bool>;

    void SetUp() override
    {
        SimulationTest::SetUp();
        m_clock = CreateObject<NodeClock>();
        m_cpu = CreateObject<NodeCpu>();
        m_cpu->AssignStreams(1);
        m_bank = CreateObject<FailureDetectorBank>();
        m_bank->Setup(1, m_clock, m_cpu, {3, 2});
        m_bank->TraceConnectWithoutContext(
            "Suspicion",
            MakeCallback(&FailureDetectorBankTest::OnSuspicion, this));
    }

    void TearDown() override
    {
        m_bank->Dispose();
        SimulationTest::TearDown();
    }

    void OnSuspicion(Time time,
                     uint32_t observer,
                     uint32_t target,
                     const std::string& detector,
                     bool suspected,
                     double level)
    {
        EXPECT_EQ(time, Simulator::Now());
        EXPECT_EQ(observer, 1U);
        m_changes.emplace_back(time, target, detector, suspected);
        m_levels.push_back(level);
    }

    void Add(const std::string& label, const std::string& spec)
    {
        m_bank->AddDetector(label, detection::ParseDetectorSpec(spec));
    }

    detection::Opinion OpinionOf(const std::string& label, uint32_t peer) const
    {
        for (const detection::SuspicionSource* source : m_bank->GetSources())
        {
            if (source->Label() == label)
            {
                return source->OpinionOf(peer);
            }
        }
        ADD_FAILURE() << "no detector " << label;
        return {};
    }

    void Receive(uint32_t peer)
    {
        const detection::Nanos sent(Simulator::Now().GetNanoSeconds());
        m_cpu->Execute([this, peer, sent]() {
            detection::PeerArrival arrival;
            arrival.peer = peer;
            arrival.sequence = ++m_sequence;
            arrival.arrived = m_clock->Monotonic();
            arrival.peerClock = sent;
            m_bank->OnArrival(arrival);
            if (m_afterArrival)
            {
                m_afterArrival();
            }
        });
    }

    void Beat(uint32_t peer, Time from, Time to)
    {
        for (Time t = from; t < to; t += MilliSeconds(100))
        {
            At(t, [this, peer]() { Receive(peer); });
        }
    }

    using Changes = std::vector<Change>;

    Ptr<NodeClock> m_clock;
    Ptr<NodeCpu> m_cpu;
    Ptr<FailureDetectorBank> m_bank;
    uint64_t m_sequence{0};
    std::function<void()> m_afterArrival; //!< may be empty
    Changes m_changes;
    std::vector<double> m_levels;
};

TEST_F(FailureDetectorBankTest, SuspectsAtTheDeadlineAndTrustsAtTheNextArrival)
{
    Add("fixed", "fixed-timeout:timeout=300ms");
    m_bank->SetUp(true);
    Beat(2, MilliSeconds(33), Seconds(1)); // the last at 933 ms
    At(MilliSeconds(1777), [this]() { Receive(2); });
    Beat(3, MilliSeconds(60), Seconds(3));
    RunUntil(Seconds(2));
    EXPECT_EQ(
        m_changes,
        (Changes{{MilliSeconds(1233), 2, "fixed", true}, {MilliSeconds(1777), 2, "fixed", false}}));
    EXPECT_DOUBLE_EQ(m_levels[0], 1);
    EXPECT_DOUBLE_EQ(m_levels[1], 0);
    EXPECT_FALSE(OpinionOf("fixed", 2).suspected);
}

TEST_F(FailureDetectorBankTest, ADeadlineAtTheMomentOfAnArrivalComesFirst)
{
    Add("fixed", "fixed-timeout:timeout=300ms");
    m_bank->SetUp(true);
    Beat(3, MilliSeconds(50), Seconds(2));
    // The arrival at 400 ms stands in the event list before the timer that waits for then.
    At(MilliSeconds(100), [this]() { Receive(2); });
    At(MilliSeconds(400), [this]() { Receive(2); });
    RunUntil(MilliSeconds(600));
    EXPECT_EQ(
        m_changes,
        (Changes{{MilliSeconds(400), 2, "fixed", true}, {MilliSeconds(400), 2, "fixed", false}}));
}

TEST_F(FailureDetectorBankTest, RunsManyDetectorsOnTheSameArrivals)
{
    Add("fast", "fixed-timeout:timeout=150ms");
    Add("slow", "fixed-timeout:timeout=600ms");
    Add("phi", "phi-gaussian");
    m_bank->SetUp(true);
    Beat(2, MilliSeconds(50), Seconds(4));
    Beat(3, MilliSeconds(50), Seconds(9));
    RunUntil(Seconds(5));
    ASSERT_EQ(m_changes.size(), 3U);
    EXPECT_EQ(m_changes[0], Change(MilliSeconds(4100), 2, "fast", true));
    EXPECT_EQ(m_changes[2], Change(MilliSeconds(4550), 2, "slow", true));
    // Regular heartbeats: deviation at its floor of 10 ms, so 100 + 5.61 x 10 ms, and the guess of
    // the beginning (deviation 25 ms, weight 2 of 41) adds less than a millisecond.
    EXPECT_EQ(std::get<2>(m_changes[1]), "phi");
    EXPECT_NEAR(std::get<0>(m_changes[1]).GetSeconds(), 3.950 + 0.156, 0.002);
    EXPECT_NEAR(m_levels[1], 8, 1e-3);
    EXPECT_TRUE(OpinionOf("phi", 2).suspected);
    EXPECT_FALSE(OpinionOf("phi", 3).suspected);
    EXPECT_EQ(OpinionOf("phi", 2).since,
              std::chrono::nanoseconds(std::get<0>(m_changes[1]).GetNanoSeconds()));
    EXPECT_FALSE(OpinionOf("phi", 9).suspected) << "nobody watches 9";
}

TEST_F(FailureDetectorBankTest, SuspectsAPeerItNeverHeardOf)
{
    Add("fixed", "fixed-timeout");
    At(MilliSeconds(200), [this]() { m_bank->SetUp(true); });
    Beat(3, MilliSeconds(250), Seconds(9));
    RunUntil(Seconds(2));
    EXPECT_EQ(m_changes, (Changes{{MilliSeconds(700), 2, "fixed", true}}));
}

TEST_F(FailureDetectorBankTest, MeasuresOnTheHostsOwnClock)
{
    m_clock->SetOffset(Seconds(-50));
    m_clock->SetDrift(100000); // a tenth too fast
    Add("fixed", "fixed-timeout:timeout=1100ms");
    m_bank->SetUp(true);
    RunUntil(Seconds(2));
    ASSERT_EQ(m_changes.size(), 2U);
    EXPECT_NEAR(std::get<0>(m_changes[0]).GetSeconds(), 1, 1e-6);
}

TEST_F(FailureDetectorBankTest, AHostThatPausedReadsBeforeItJudges)
{
    Add("fixed", "fixed-timeout:timeout=300ms");
    m_bank->SetUp(true);
    Beat(2, MilliSeconds(50), Seconds(4));
    Beat(3, MilliSeconds(50), Seconds(9));
    At(MilliSeconds(1010), [this]() { m_cpu->PauseFor(Seconds(2)); });
    RunUntil(Seconds(5));
    EXPECT_EQ(m_changes, (Changes{{MilliSeconds(4250), 2, "fixed", true}}));
}

// What comes first after a long sleep is a heartbeat of long ago.
TEST_F(FailureDetectorBankTest, NoDetectorSuspectsAHealthyPeerWhenItsHostWakes)
{
    for (const std::string& name : detection::FailureDetectorNames())
    {
        Add(name, name);
        Add(name + " of all", name + ":gossip=1");
    }
    m_bank->SetUp(true);
    Beat(2, MilliSeconds(50), Seconds(60));
    Beat(3, MilliSeconds(90), Seconds(60));
    At(Seconds(10), [this]() { m_changes.clear(); }); // until then they learn
    for (const double length : {0.5, 2.0, 5.0})
    {
        At(Seconds(20 + 5 * length), [this, length]() { m_cpu->PauseFor(Seconds(length)); });
    }
    // What it would tell the others after each message that it reads.
    m_afterArrival = [this]() {
        detection::Suspicions told;
        m_bank->TellSuspicions(told);
        for (const detection::SuspectSet& suspects : told)
        {
            EXPECT_TRUE(suspects.IsEmpty()) << Simulator::Now().As(Time::S);
        }
    };
    RunUntil(Seconds(60));
    for (const auto& [time, target, detector, suspected] : m_changes)
    {
        ADD_FAILURE() << detector << " suspects " << target << " at " << time.As(Time::S);
    }
}

TEST_F(FailureDetectorBankTest, APeerThatDiedWhileItsObserverSleptIsSuspectedOnceAllIsRead)
{
    Add("fixed", "fixed-timeout:timeout=300ms");
    Add("chen", "chen-nfd-e:alpha=300ms,window=1");
    m_bank->SetUp(true);
    Beat(2, MilliSeconds(50), Seconds(11)); // the last at 10.95 s
    Beat(3, MilliSeconds(90), Seconds(20));
    At(Seconds(10), [this]() { m_cpu->PauseFor(Seconds(5)); });
    RunUntil(Seconds(20));
    EXPECT_EQ(
        m_changes,
        (Changes{{MilliSeconds(15300), 2, "fixed", true}, {MilliSeconds(15400), 2, "chen", true}}));
}

TEST_F(FailureDetectorBankTest, NoDetectorMindsThatTheHostsClockIsSet)
{
    for (const std::string& name : detection::FailureDetectorNames())
    {
        Add(name, name);
    }
    m_bank->SetUp(true);
    Beat(2, MilliSeconds(50), Seconds(60));
    Beat(3, MilliSeconds(90), Seconds(60));
    At(Seconds(10), [this]() { m_changes.clear(); }); // until then they learn
    At(Seconds(20), [this]() { m_clock->SetOffset(Seconds(30)); });
    At(Seconds(40), [this]() { m_clock->SetOffset(Seconds(-30)); });
    RunUntil(Seconds(60));
    EXPECT_TRUE(m_changes.empty()) << std::get<2>(m_changes[0]);
}

TEST_F(FailureDetectorBankTest, IsSilentWhileDownAndStartsWithTrust)
{
    Add("fixed", "fixed-timeout:timeout=300ms");
    m_bank->SetUp(true);
    Beat(2, MilliSeconds(50), Seconds(1));
    Beat(3, MilliSeconds(50), Seconds(2));
    At(MilliSeconds(1500), [this]() { m_bank->SetUp(false); });
    At(MilliSeconds(4000), [this]() { m_bank->SetUp(true); });
    RunUntil(Seconds(5));
    EXPECT_EQ(m_changes,
              (Changes{{MilliSeconds(1250), 2, "fixed", true},
                       {MilliSeconds(4000), 2, "fixed", false},
                       {MilliSeconds(4300), 2, "fixed", true},
                       {MilliSeconds(4300), 3, "fixed", true}}));
}

TEST_F(FailureDetectorBankTest, DetectorsOfOneKindShareWhatTheObserverMetInThisLife)
{
    Add("rule", "longest-silence");
    Add("other", "longest-silence:ceiling=500ms");
    m_bank->SetUp(true);
    const auto beat = [this](uint32_t peer, double from, double to) {
        Beat(peer, Seconds(from), Seconds(to));
    };
    // Server 3 is silent for 600 ms, which is too long to be healthy for one of the two kinds.
    beat(2, 0.05, 80);
    beat(3, 0.01, 70);
    beat(3, 70.51, 90);
    // After a restart they know no more than at the beginning.
    At(Seconds(90), [this]() { m_bank->SetUp(false); });
    At(Seconds(91), [this]() { m_bank->SetUp(true); });
    beat(2, 91.05, 95);
    beat(3, 91.01, 99);
    RunUntil(Seconds(97));
    const auto remove =
        std::remove_if(m_changes.begin(), m_changes.end(), [](const Change& change) {
            return std::get<1>(change) != 2 || !std::get<3>(change);
        });
    m_changes.erase(remove, m_changes.end());
    EXPECT_EQ(m_changes,
              (Changes{{MilliSeconds(79950 + 130), 2, "other", true},
                       {MilliSeconds(79950 + 780), 2, "rule", true},
                       {MilliSeconds(94950 + 250), 2, "other", true},
                       {MilliSeconds(94950 + 1000), 2, "rule", true}}));
}

TEST_F(FailureDetectorBankTest, IgnoresPeersItDoesNotWatch)
{
    Add("fixed", "fixed-timeout:timeout=300ms");
    m_bank->SetUp(true);
    At(MilliSeconds(100), [this]() { Receive(9); });
    RunUntil(Seconds(1));
    EXPECT_EQ(m_changes.size(), 2U);
}

TEST_F(FailureDetectorBankTest, RefusesDetectorsThatCannotBe)
{
    Add("fixed", "fixed-timeout");
    EXPECT_THROW(Add("fixed", "phi-gaussian"), std::invalid_argument);
    EXPECT_THROW(Add("x", "no-such-detector"), std::invalid_argument);
    EXPECT_THROW(Add("x", "fixed-timeout:timeout=soon"), std::invalid_argument);
}

TEST(FailureDetectorBankHelper, RefusesWhatItCannotInstall)
{
    FailureDetectorBankHelper helper;
    helper.Add("fixed-timeout");
    helper.Add("fixed-timeout:timeout=1s");
    EXPECT_THROW(helper.Add("fixed-timeout:timeout=1s"), std::invalid_argument);
    EXPECT_THROW(helper.Add(""), std::invalid_argument);
}

} // namespace ns3
