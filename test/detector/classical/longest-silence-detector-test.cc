#include "model/detector/classical/longest-silence-detector.h"
#include "support/detection-test-support.h"

#include <gtest/gtest.h>
#include <map>
#include <stdexcept>
#include <string>

namespace ns3::detection
{

namespace
{

constexpr double SECOND = 1000;
constexpr double MINUTE = 60 * SECOND;

/** An observer that hears peers every 100 ms from 0 on, unless they are silent. Times in ms. */
class Observer
{
  public:
    explicit Observer(DetectorParameters parameters = {})
        : m_parameters(std::move(parameters))
    {
    }

    /** The peer goes on until `end`, the last heartbeat. */
    void Hear(uint32_t peer, double end)
    {
        Peer& heard = Find(peer);
        while (heard.last + 100 <= end)
        {
            HearAt(peer, heard.last + 100);
        }
    }

    /** A single heartbeat. */
    void HearAt(uint32_t peer, double time)
    {
        Peer& heard = Find(peer);
        heard.last = time;
        heard.detector->OnArrival(Heartbeat(++heard.sequence, Ms(time)));
    }

    /** The peer's process starts again, and numbers its heartbeats anew. */
    void Restart(uint32_t peer)
    {
        Find(peer).sequence = 0;
    }

    /** @return silence after which the peer would be suspected, from its last heartbeat on */
    double TimeoutFor(uint32_t peer)
    {
        const Peer& heard = Find(peer);
        return static_cast<double>((*heard.detector->Deadline() - Ms(heard.last)).count()) / 1e6;
    }

  private:
    struct Peer
    {
        std::unique_ptr<FailureDetector> detector;
        uint64_t sequence{0};
        double last{-100};
    };

    Peer& Find(uint32_t id)
    {
        Peer& peer = m_peers[id];
        if (!peer.detector)
        {
            peer.detector = MakeFailureDetector("longest-silence",
                                                m_parameters,
                                                DEFAULT_HEARTBEAT_PERIOD,
                                                &m_memory);
        }
        return peer;
    }

    DetectorParameters m_parameters;
    ObserverMemory m_memory;
    std::map<uint32_t, Peer> m_peers;
};

} // namespace

TEST(LongestSilenceDetector, WaitsForSomewhatLongerThanTheLongestSilence)
{
    Observer observer;
    observer.Hear(2, 2 * MINUTE);
    EXPECT_DOUBLE_EQ(observer.TimeoutFor(2), 130);
    observer.HearAt(2, 2 * MINUTE + 400);
    EXPECT_DOUBLE_EQ(observer.TimeoutFor(2), 520);
    observer.Hear(2, 5 * MINUTE);
    EXPECT_DOUBLE_EQ(observer.TimeoutFor(2), 520) << "it remembers";
}

TEST(LongestSilenceDetector, SuspectsExactlyAtTheTimeout)
{
    const auto detector = MakeFailureDetector("longest-silence", {{"ceiling", "500ms"}});
    EXPECT_FALSE(detector->Suspects(Ms(1e6))) << "never heard, never started";
    EXPECT_EQ(detector->Level(Ms(1e6)), 0);
    EXPECT_FALSE(detector->Deadline().has_value());
    detector->Start(Ms(100));
    EXPECT_EQ(detector->Deadline(), Ms(600));
    detector->OnArrival(Heartbeat(1, Ms(1000)));
    EXPECT_EQ(detector->Deadline(), Ms(1500));
    EXPECT_FALSE(detector->Suspects(Ms(1500) - Nanos(1)));
    EXPECT_TRUE(detector->Suspects(Ms(1500)));
    EXPECT_DOUBLE_EQ(detector->Level(Ms(1250)), 0.5);
    EXPECT_DOUBLE_EQ(detector->Level(Ms(1500)), 1);
}

TEST(LongestSilenceDetector, LearnsFromOnePeerWhatToExpectOfAnother)
{
    Observer observer;
    observer.Hear(2, 2 * MINUTE);
    observer.Hear(3, 2 * MINUTE);
    observer.HearAt(3, 2 * MINUTE + 600);
    EXPECT_DOUBLE_EQ(observer.TimeoutFor(2), 130) << "a deadline moves with its peer's heartbeats";
    observer.Hear(2, 2 * MINUTE + 700);
    EXPECT_DOUBLE_EQ(observer.TimeoutFor(2), 780);
}

TEST(LongestSilenceDetector, RemembersItsOwnPeerAloneWithoutASharedMemory)
{
    const auto quiet = MakeFailureDetector("longest-silence", {{"ceiling", "200ms"}});
    const auto other = MakeFailureDetector("longest-silence", {{"ceiling", "200ms"}});
    for (uint64_t i = 0; i < 700; ++i)
    {
        quiet->OnArrival(Heartbeat(i, Ms(100 * static_cast<double>(i))));
        other->OnArrival(Heartbeat(i, Ms(150 * static_cast<double>(i))));
    }
    EXPECT_EQ(quiet->Deadline(), Ms(69900 + 130));
    EXPECT_EQ(other->Deadline(), Ms(150 * 699 + 195));
}

TEST(LongestSilenceDetector, ForgetsASilenceAfterTheWindow)
{
    Observer observer(DetectorParameters{{"window", "5min"}});
    observer.Hear(2, 2 * MINUTE);
    observer.HearAt(2, 2 * MINUTE + 400);
    observer.Hear(2, 7 * MINUTE + 300);
    EXPECT_DOUBLE_EQ(observer.TimeoutFor(2), 520);
    observer.Hear(2, 7 * MINUTE + 400 + 15 * SECOND);
    EXPECT_DOUBLE_EQ(observer.TimeoutFor(2), 130) << "a twentieth of the window later at most";
}

TEST(LongestSilenceDetector, WaitsLongerUntilItHasListenedForAMinute)
{
    Observer observer;
    observer.HearAt(2, 0);
    EXPECT_DOUBLE_EQ(observer.TimeoutFor(2), 2000) << "it has met no silence yet";
    observer.Hear(2, MINUTE);
    EXPECT_DOUBLE_EQ(observer.TimeoutFor(2), 1000);
    observer.HearAt(2, MINUTE + 100);
    EXPECT_DOUBLE_EQ(observer.TimeoutFor(2), 130) << "a minute after the first silence";
}

TEST(LongestSilenceDetector, BeginsAnewAfterAWindowWithoutHealthySilences)
{
    Observer observer;
    observer.Hear(2, 2 * MINUTE);
    observer.HearAt(2, 20 * MINUTE);
    EXPECT_DOUBLE_EQ(observer.TimeoutFor(2), 2000);
    observer.Hear(2, 20 * MINUTE + 500);
    EXPECT_DOUBLE_EQ(observer.TimeoutFor(2), 1000);
}

TEST(LongestSilenceDetector, TakesACrashOrACutForNoHealthySilence)
{
    Observer observer;
    observer.Hear(2, 2 * MINUTE);
    observer.HearAt(2, 2 * MINUTE + 2000);
    EXPECT_DOUBLE_EQ(observer.TimeoutFor(2), 130) << "as long as the ceiling";
    observer.Restart(2);
    observer.HearAt(2, 2 * MINUTE + 3000);
    EXPECT_DOUBLE_EQ(observer.TimeoutFor(2), 130) << "the peer was away, and says so";
    observer.HearAt(2, 2 * MINUTE + 4999);
    EXPECT_DOUBLE_EQ(observer.TimeoutFor(2), 2000) << "never longer than the ceiling";
}

// What the rule may hide. A server that falls silent for 900 ms now and then is suspected at once
// the first time, and later not at all; nor is any other server in time.
TEST(LongestSilenceDetector, IsBlindToFaultsThatItHasMetBefore)
{
    Observer observer;
    observer.Hear(2, 2 * MINUTE);
    observer.Hear(3, 2 * MINUTE);
    EXPECT_LT(observer.TimeoutFor(2), 900) << "the first fault is noticed";
    observer.HearAt(2, 2 * MINUTE + 900);
    EXPECT_GT(observer.TimeoutFor(2), 900) << "the second one is not";
    observer.Hear(3, 2 * MINUTE + 900);
    EXPECT_DOUBLE_EQ(observer.TimeoutFor(3), 1170) << "and a crash of another server late";
}

TEST(LongestSilenceDetector, KeepsToItsFloor)
{
    for (const auto& [parameters, timeout] :
         std::map<DetectorParameters, double>{{{{"factor", "0.5"}}, 110},
                                              {{{"factor", "0.5"}, {"floor", "20ms"}}, 50},
                                              {{{"floor", "300ms"}}, 300}})
    {
        Observer observer(parameters);
        observer.Hear(2, 2 * MINUTE);
        EXPECT_DOUBLE_EQ(observer.TimeoutFor(2), timeout);
    }
}

TEST(LongestSilenceDetector, GoesOnWhereTheClockIsSetBack)
{
    Observer observer;
    observer.Hear(2, 20 * MINUTE);
    observer.HearAt(2, -60 * MINUTE);
    EXPECT_DOUBLE_EQ(observer.TimeoutFor(2), 2000);
    observer.Hear(2, -58 * MINUTE);
    EXPECT_DOUBLE_EQ(observer.TimeoutFor(2), 130);
}

TEST(LongestSilenceDetector, RefusesInOneLineWhatCannotBe)
{
    const std::map<DetectorParameters, std::string> wrong = {
        {{{"timeout", "1s"}},
         "\"timeout\", expected one of ceiling, factor, floor, gossip, window"},
        {{{"factor", "0"}}, "factor=0, expected a number above 0"},
        {{{"window", "0s"}}, "window=0s, expected a time above 0"},
        {{{"window", "10ms"}}, "expected a factor above 0, a window of 1 s or more"},
        {{{"floor", "3s"}}, "a floor above 0 and a ceiling from there up"},
    };
    for (const auto& [parameters, expected] : wrong)
    {
        try
        {
            MakeFailureDetector("longest-silence", parameters);
            ADD_FAILURE() << expected;
        }
        catch (const std::invalid_argument& error)
        {
            const std::string text = error.what();
            EXPECT_NE(text.find(expected), std::string::npos) << text;
            EXPECT_EQ(text.find('\n'), std::string::npos) << text;
        }
    }
}

} // namespace ns3::detection
