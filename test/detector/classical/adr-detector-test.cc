#include "model/detector/classical/adr-detector.h"
#include "support/detection-test-support.h"

#include <gtest/gtest.h>
#include <stdexcept>

namespace ns3::detection
{

namespace
{

/** A peer that sends a heartbeat each 100 ms, while its log grows. */
class AdrRule : public ::testing::Test
{
  protected:
    /**
     * Some heartbeats more.
     * @param extra delay of each, ms
     * @param entries that the log grows by between two of them
     * @return after how many of them the peer was suspected first; 0 for never
     */
    std::size_t Beat(std::size_t count, double extra, uint64_t entries)
    {
        std::size_t suspected = 0;
        for (std::size_t i = 1; i <= count; ++i)
        {
            ++m_sequence;
            PeerArrival heartbeat;
            heartbeat.sequence = m_sequence;
            heartbeat.arrived = Ms(100 * static_cast<double>(m_sequence) + 200 + extra);
            heartbeat.peerClock = heartbeat.arrived - Ms(200); // sent late
            heartbeat.status.progress = m_progress += entries;
            m_detector.OnArrival(heartbeat);
            m_now = heartbeat.arrived;
            if (suspected == 0 && m_detector.Suspects(m_now))
            {
                suspected = i;
            }
        }
        return suspected;
    }

    AdrDetector m_detector{{}};
    uint64_t m_sequence{0};
    uint64_t m_progress{0};
    Nanos m_now{};
};

} // namespace

TEST_F(AdrRule, SuspectsAPeerThatIsLateAndGetsLessDone)
{
    EXPECT_EQ(Beat(150, 0, 10), 0U);
    EXPECT_EQ(Beat(20, 10, 2), 5U);
    EXPECT_EQ(m_detector.Deadline(), m_now);
    EXPECT_GE(m_detector.Level(m_now), 1);
    EXPECT_EQ(Beat(1, 0, 10), 0U) << "until a heartbeat is in time";
}

TEST_F(AdrRule, BlamesNoPeerForHeartbeatsThatWaitedTogether)
{
    Beat(150, 0, 10);
    const Nanos wakes = m_now + Ms(5000);
    for (int i = 1; i <= 50; ++i)
    {
        PeerArrival heartbeat = Heartbeat(++m_sequence, wakes + Ms(0.1 * i));
        heartbeat.peerClock = m_now + Ms(100 * i - 200);
        heartbeat.status.progress = m_progress += 2;
        m_detector.OnArrival(heartbeat);
        EXPECT_FALSE(m_detector.Suspects(heartbeat.arrived)) << i;
    }
    EXPECT_EQ(Beat(100, 0, 10), 0U);
    EXPECT_EQ(Beat(20, 10, 2), 5U) << "it is as watchful as before";
}

TEST_F(AdrRule, TakesItForLoadOrAnotherWayWhereAsMuchGetsDone)
{
    Beat(150, 0, 10);
    EXPECT_EQ(Beat(50, 10, 10), 0U);
    EXPECT_LT(m_detector.Level(m_now), 1);
}

TEST_F(AdrRule, CannotTellWithoutWork)
{
    Beat(150, 0, 10);
    Beat(2000, 0, 0);
    EXPECT_EQ(Beat(50, 10, 0), 0U);
}

TEST_F(AdrRule, LessWorkAloneIsNothing)
{
    Beat(150, 0, 10);
    EXPECT_EQ(Beat(50, 0, 1), 0U);
}

TEST_F(AdrRule, GetsUsedToADelayThatStays)
{
    Beat(150, 0, 10);
    EXPECT_EQ(Beat(99, 10, 2), 5U);
    EXPECT_EQ(Beat(50, 10, 2), 0U);
    EXPECT_EQ(Beat(20, 20, 0), 5U) << "a longer one is new";
}

TEST_F(AdrRule, SuspectsSilence)
{
    Beat(3, 0, 10);
    EXPECT_EQ(m_detector.Deadline(), m_now + Ms(500));
    EXPECT_FALSE(m_detector.Suspects(m_now + Ms(499)));
    EXPECT_TRUE(m_detector.Suspects(m_now + Ms(500)));
}

TEST_F(AdrRule, BeginsANewScheduleWhereNumbersJumpBeyondAll)
{
    Beat(150, 0, 10);
    PeerArrival heartbeat = Heartbeat(uint64_t{1} << 62, m_now + Ms(100));
    heartbeat.peerClock = heartbeat.arrived;
    m_detector.OnArrival(heartbeat);
    EXPECT_FALSE(m_detector.Suspects(heartbeat.arrived));
    EXPECT_EQ(m_detector.Deadline(), heartbeat.arrived + Ms(500));
}

TEST(AdrDetector, RefusesSettingsOutOfTheirRange)
{
    EXPECT_THROW(AdrDetector({Ms(0), 5, Ms(1), 100, Ms(100)}), std::invalid_argument);
    EXPECT_THROW(AdrDetector({Ms(500), 0, Ms(1), 100, Ms(100)}), std::invalid_argument);
    EXPECT_THROW(AdrDetector({Ms(500), 101, Ms(1), 100, Ms(100)}), std::invalid_argument);
    EXPECT_THROW(AdrDetector({Ms(500), 5, Ms(1), 9, Ms(100)}), std::invalid_argument);
}

} // namespace ns3::detection
