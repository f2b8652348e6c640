// SPDX-License-Identifier: MIT
#include "model/detector/forecast/suspicion-core.h"

#include <cmath>
#include <gtest/gtest.h>
#include <numeric>
#include <string>
#include <utility>

namespace ns3::forecast
{

namespace
{

using namespace std::chrono_literals;
using Transcript = std::vector<std::string>;

/** The surprise rises by one nat for each 10 ms of lateness. */
std::shared_ptr<Forecaster>
ExponentialForecast()
{
    std::array<float, MOMENTS> chances{};
    for (std::size_t i = 0; i < MOMENTS; ++i)
    {
        chances[i] = static_cast<float>(std::exp(-10 * Outlook::Moments()[i]));
    }
    return std::make_shared<Forecaster>([outlook = Outlook(chances)](auto&) { return outlook; });
}

/**
 * Server 1 of a cluster. Peers 2 and 3 send it a heartbeat each 100 ms, and a round trip takes
 * 2 ms. Times in tests are milliseconds since their last heartbeats, so the next is due at 100.
 */
class FirstServer
{
  public:
    explicit FirstServer(Nanos age = 11min, uint32_t servers = 5)
        : core(ConfigFor(servers), ExponentialForecast())
    {
        Restart();
        Live(age);
    }

    void Restart()
    {
        for (const uint32_t peer : {2, 3})
        {
            CarryOut(peer, core.Watch(peer, m_now));
        }
    }

    /** All heartbeats come on time. The transcript begins anew with the last ones. */
    void Live(Nanos length)
    {
        for (const Nanos end = m_now + length; m_now < end;)
        {
            At(100 * (static_cast<int>((m_now - m_origin) / 100ms) + 1)).Hears(2).Hears(3);
            m_origin = m_now;
        }
        m_lines.clear();
    }

    FirstServer& At(int milliseconds)
    {
        const Nanos end = m_origin + milliseconds * 1ms;
        for (uint32_t peer = 0; m_next[peer = m_next[2] <= m_next[3] ? 2 : 3] <= end;)
        {
            m_now = m_next[peer];
            CarryOut(peer, core.Decide(peer, m_now));
        }
        m_now = end;
        return *this;
    }

    FirstServer& Hears(uint32_t peer)
    {
        detection::PeerArrival message;
        message.peer = peer;
        message.sequence = ++sequences[peer];
        message.arrived = m_now;
        message.peerClock = m_now + peersClockError;
        message.roundTrip = 2ms;
        if (getsReplies)
        {
            core.OnReply(message);
        }
        CarryOut(peer, core.OnHeartbeat(message));
        return *this;
    }

    /** @param lastSent when the last heartbeat of the peer that the observer has was sent */
    FirstServer& Told(uint32_t observer, int surprise, int lastSent = -90, uint32_t peer = 2)
    {
        const Doubt doubt{peer, surprise, m_origin + lastSent * 1ms + peersClockError};
        if (core.OnDoubt(observer, doubt, m_now))
        {
            CarryOut(peer, core.Decide(peer, m_now));
        }
        return *this;
    }

    FirstServer& GetsProbeReply()
    {
        core.OnProbeReply(2);
        return *this;
    }

    /** @return what it has done about a peer */
    Transcript Until(int milliseconds, uint32_t peer = 2)
    {
        return At(milliseconds).m_lines[peer];
    }

    SuspicionCore core;
    std::map<uint32_t, uint64_t> sequences;
    Nanos peersClockError{};
    bool getsReplies{true};
    bool showsNews{false};
    int news{0}; //!< of peer 2

  private:
    static SuspicionCore::Config ConfigFor(uint32_t servers)
    {
        SuspicionCore::Config config;
        config.period = 100ms;
        config.falsePositives = 3;
        config.self = 1;
        config.cluster.resize(servers - 1);
        std::iota(config.cluster.begin(), config.cluster.end(), 2);
        return config;
    }

    void CarryOut(uint32_t peer, const SuspicionCore::Update& update)
    {
        const auto note = [&](const std::string& what) {
            const auto time = std::chrono::round<std::chrono::milliseconds>(m_now - m_origin);
            m_lines[peer].push_back(std::to_string(time.count()) + " " + what);
        };
        m_next[peer] = update.next.value_or(Nanos::max());
        news += update.sendNews && peer == 2 ? 1 : 0;
        if (update.sendNews && showsNews)
        {
            note("tells " + std::to_string(core.GetDoubts().front().surprise));
        }
        if (update.sendProbe)
        {
            note("probes");
        }
        if (std::exchange(m_reasons[peer], update.suspicion) != update.suspicion)
        {
            const bool trusts = update.suspicion == detection::Reason::NONE;
            note(trusts ? "trusts" : std::string("suspects: ") + ReasonName(update.suspicion));
        }
    }

    Nanos m_now{};
    Nanos m_origin{};
    std::map<uint32_t, Nanos> m_next;
    std::map<uint32_t, detection::Reason> m_reasons;
    std::map<uint32_t, Transcript> m_lines;
};

/** Once a minute for ten minutes, all other observers miss a heartbeat of peer 2. */
void
StallOften(FirstServer& server)
{
    for (int minute = 0; minute < 10; ++minute)
    {
        server.At(50).Told(3, 7).Told(4, 7).Told(5, 7).Live(1min);
    }
}

} // namespace

TEST(SuspicionCore, TellsItsRisingSurpriseAndWithdrawsIt)
{
    FirstServer server;
    server.showsNews = true;
    EXPECT_EQ(server.At(165).Hears(2).Until(170),
              (Transcript{"130 tells 3",
                          "140 tells 4",
                          "150 tells 5",
                          "160 tells 6",
                          "160 suspects: forecast",
                          "165 tells 0",
                          "165 trusts"}));
}

TEST(SuspicionCore, AddsUpTheSurpriseOfTwoObservers)
{
    EXPECT_EQ(FirstServer().At(40).Told(3, 3).At(60).Told(4, 3).At(100).Hears(2).Until(110),
              (Transcript{"60 probes", "62 suspects: other observers", "100 trusts"}));
    EXPECT_EQ(FirstServer().At(40).Told(3, 3).Until(200),
              Transcript{"130 suspects: other observers"});
}

TEST(SuspicionCore, TrustsAPeerThatAnswersWhileOnlyAMinorityDoubtsIt)
{
    FirstServer server;
    EXPECT_EQ(server.At(20).Told(3, 16).Told(4, 16).At(22).GetsProbeReply().Until(50),
              Transcript{"20 probes"});
    EXPECT_EQ(server.Told(5, 3).Until(99),
              (Transcript{"20 probes", "50 suspects: other observers"}));
}

TEST(SuspicionCore, BelievesOneObserverOnlyIfAProbeStaysUnanswered)
{
    EXPECT_EQ(FirstServer().At(20).Told(3, 255).Until(99),
              (Transcript{"20 probes", "22 suspects: other observers"}));
    EXPECT_EQ(FirstServer().At(20).Told(3, 255).At(22).GetsProbeReply().Until(99),
              Transcript{"20 probes"});
}

TEST(SuspicionCore, SendsNoProbeOnAPathThatIsCut)
{
    FirstServer server;
    server.getsReplies = false;
    server.Live(1s);
    EXPECT_EQ(server.At(20).Told(3, 16).Until(99), Transcript{});
}

TEST(SuspicionCore, IgnoresASurpriseThatNoHonestObserverWouldTell)
{
    EXPECT_EQ(FirstServer().At(20).Told(3, 2).Told(4, 5).Until(99), Transcript{});
}

TEST(RoundTripRecord, TellsOvertakenRepliesFromLostOnes)
{
    RoundTripRecord reordered;
    RoundTripRecord lossy;
    for (uint64_t i = 2; i < 2000; ++i)
    {
        reordered.Add(i ^ 1, 2ms);
        lossy.Add(i + i / 100, 2ms);
    }
    EXPECT_EQ(reordered.HighestSurprise(), 7);
    EXPECT_EQ(lossy.HighestSurprise(), 4);
}

TEST(SuspicionCore, IgnoresDoubtsOfAPeerAboutItself)
{
    EXPECT_EQ(FirstServer().At(20).Told(2, 9).Until(99), Transcript{});
}

TEST(SuspicionCore, StopsBelievingALiarAndLaterForgives)
{
    FirstServer server;
    for (int lie = 0; lie < 100; ++lie)
    {
        server.At(20).Told(3, 16).GetsProbeReply().Live(1ms);
    }
    EXPECT_EQ(server.At(20).Told(3, 16).Told(4, 7).GetsProbeReply().Until(99), Transcript{});
    server.Live(3min);
    EXPECT_EQ(server.At(20).Told(3, 16).Told(4, 7).Until(99),
              (Transcript{"20 probes", "22 suspects: other observers"}));
}

TEST(SuspicionCore, KeepsItsOwnDeadlineWhateverOthersSay)
{
    FirstServer misled;
    StallOften(misled);
    FirstServer undisturbed(21min + 1s);
    EXPECT_EQ(misled.core.DeadlineOf(2).at, undisturbed.core.DeadlineOf(2).at);
    EXPECT_EQ(misled.At(150).Told(3, 0, 140).Until(900), Transcript{"200 suspects: forecast"});
}

TEST(SuspicionCore, LearnsThatThePathsOfOnePeerFailTogetherAndForgetsIt)
{
    FirstServer server;
    StallOften(server);
    server.At(50).Told(4, 5).Told(5, 5).Told(4, 5, -90, 3).Told(5, 5, -90, 3);
    EXPECT_EQ(server.Until(99, 2), Transcript{});
    EXPECT_EQ(server.Until(99, 3), (Transcript{"50 probes", "52 suspects: other observers"}));
    server.Live(2h);
    EXPECT_EQ(server.At(50).Told(4, 5).Told(5, 5).Until(99),
              (Transcript{"50 probes", "52 suspects: other observers"}));
}

TEST(SuspicionCore, LearnsNothingFromACutOrACrash)
{
    for (const bool restarts : {false, true})
    {
        FirstServer server;
        server.At(500).Told(3, 16).Told(4, 16).Told(5, 16).At(5000);
        server.sequences[2] = restarts ? 0 : server.sequences[2] + 50;
        server.Live(1s);
        EXPECT_EQ(server.At(40).Told(3, 3).Told(4, 3).Until(99),
                  (Transcript{"40 probes", "42 suspects: other observers"}));
    }
}

TEST(SuspicionCore, NeedsMoreEvidenceOnAYoungPath)
{
    EXPECT_EQ(FirstServer(5s).At(40).Told(3, 8).Told(4, 8).At(60).Told(5, 8).Until(99),
              Transcript{"60 suspects: other observers"});
}

TEST(SuspicionCore, KeepsItsThresholdButNoHearsayOverARestart)
{
    FirstServer server;
    server.At(10).Told(3, 3).Restart();
    server.At(20).Told(4, 16).Told(5, 16); // before the peer has had its turn
    EXPECT_EQ(server.At(220).Told(4, 3).At(230).Told(5, 3).Until(900),
              Transcript{"230 suspects: other observers"});
}

TEST(SuspicionCore, DropsADoubtOnceALaterHeartbeatHasComeEvenIfItsWithdrawalIsLost)
{
    EXPECT_EQ(FirstServer().At(40).Told(3, 5).At(100).Hears(2).Told(4, 5, 5).Until(199),
              Transcript{});
}

TEST(SuspicionCore, IgnoresNewsThatWereOvertaken)
{
    EXPECT_EQ(FirstServer().At(40).Told(3, 0, 10).Told(3, 5).Told(4, 5).Until(99), Transcript{});
}

TEST(SuspicionCore, CopesWithAStepOfThePeersClock)
{
    for (const Nanos step : {-3600000ms, -800ms, 3600000ms})
    {
        FirstServer server;
        server.At(40).Told(3, 5).peersClockError = step;
        server.Live(1ms);
        EXPECT_EQ(server.At(40).Told(4, 5).At(50).Told(3, 5).Until(99),
                  (Transcript{"50 probes", "52 suspects: other observers"}));
    }
}

TEST(SuspicionCore, SendsABoundedNumberOfPacketsInAnyCluster)
{
    for (const int servers : {5, 20, 100})
    {
        FirstServer server(1s, servers);
        for (int silence = 0; silence < 1000; ++silence)
        {
            server.At(250).Live(1ms); // three periods, in which the surprise rises again and again
        }
        EXPECT_GT(server.news, 100) << servers;
        EXPECT_LE(server.news * (servers - 1), 4 * (3000 + 200)) << servers;
    }
}

TEST(SuspicionCore, TellsOfEightPeersAtMost)
{
    FirstServer server(1s, 100);
    detection::PeerArrival heartbeat;
    for (heartbeat.peer = 4; heartbeat.peer <= 100; ++heartbeat.peer)
    {
        server.core.Watch(heartbeat.peer, 0s);
        server.core.OnHeartbeat(heartbeat);
        EXPECT_EQ(server.core.Decide(heartbeat.peer, 1s).sendNews, heartbeat.peer <= 9);
    }
}

} // namespace ns3::forecast
