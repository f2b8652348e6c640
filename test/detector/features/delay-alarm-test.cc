#include "model/detector/features/delay-alarm.h"

#include <gtest/gtest.h>

using namespace ns3::neural;
using namespace std::chrono_literals;
using Nanos = std::chrono::nanoseconds;

namespace
{

/** Ten minutes in which answers and heartbeats of two peers are out by 3 octaves at most. */
class DelayAlarmTest : public testing::Test
{
  protected:
    DelayAlarmTest()
        : m_alarm(2)
    {
        m_alarm.Start(0s);
        for (; m_now < 10min; m_now += 100ms)
        {
            Answer(0, m_now / 100ms % 50 == 0 ? 3 : 0);
            Beat(1, m_now / 100ms % 50 == 0 ? 3 : 0);
        }
    }

    void Answer(std::size_t peer, float excess, float deviations = 0)
    {
        m_alarm.TakeAnswer(peer, m_now, excess, deviations);
    }

    void Beat(std::size_t peer, float excess)
    {
        m_alarm.TakeHeartbeat(peer, m_now, excess);
    }

    bool IsRaised(std::size_t peer) const
    {
        return m_alarm.IsRaised(peer, m_now);
    }

    DelayAlarm m_alarm;
    Nanos m_now{};
};

} // namespace

TEST_F(DelayAlarmTest, TheFirstAnswerFarBeyondAllOthersRaisesIt)
{
    Answer(1, 4.9F);
    EXPECT_FALSE(IsRaised(1));
    for (int i = 0; i < 50; ++i)
    {
        m_now += 100ms;
        Answer(1, 7);
        EXPECT_TRUE(IsRaised(1)) << "as long as they are late";
    }
    EXPECT_FALSE(IsRaised(0));
    m_now += 100ms;
    Answer(1, 3);
    EXPECT_FALSE(IsRaised(1));
    m_now += 1s;
    Answer(1, 7);
    EXPECT_TRUE(IsRaised(1)) << "that it was slow once makes it no less late";
}

TEST_F(DelayAlarmTest, WhatComesAloneBecomesPartOfWhatIsUsual)
{
    Answer(1, 8);
    EXPECT_TRUE(IsRaised(1));
    m_now += 100ms;
    Answer(1, 1);
    EXPECT_FALSE(IsRaised(1));
    m_now += 1min;
    Answer(0, 9);
    EXPECT_FALSE(IsRaised(0)) << "not two octaves beyond 8";
}

TEST_F(DelayAlarmTest, APeerThatWasALittleSlowForLongMakesNoOtherLessLate)
{
    for (int i = 0; i < 50; ++i)
    {
        m_now += 100ms;
        Answer(1, 4.5F);
        EXPECT_FALSE(IsRaised(1));
    }
    m_now += 100ms;
    Answer(1, 0);
    Answer(0, 5.5F);
    EXPECT_TRUE(IsRaised(0));
}

TEST_F(DelayAlarmTest, SixAnswersInARowThatAreALittleLateRaiseIt)
{
    for (int i = 0; i < 5; ++i)
    {
        m_now += 100ms;
        Answer(0, 3, 6);
        EXPECT_FALSE(IsRaised(0)) << "chance may do that";
    }
    m_now += 100ms;
    Answer(0, 3, 6);
    EXPECT_TRUE(IsRaised(0));
    m_now += 100ms;
    Answer(0, 3, 1);
    EXPECT_FALSE(IsRaised(0));
}

TEST_F(DelayAlarmTest, APathThatChangesForAWhileIsUsual)
{
    // As with satellites, which take over from each other every 15 s.
    for (int slot = 0; slot < 40; ++slot)
    {
        for (const Nanos end = m_now + 15s; m_now < end; m_now += 100ms)
        {
            Answer(0, 1, slot % 2 == 0 ? 4 : -4);
            Answer(1, 1, slot % 3 == 0 ? 4 : -2);
            EXPECT_FALSE(IsRaised(0) || IsRaised(1)) << "slot " << slot;
        }
    }
}

TEST_F(DelayAlarmTest, AHeartbeatRaisesItUntilAnswersCome)
{
    Beat(0, 6);
    EXPECT_TRUE(IsRaised(0));
    m_now += 10ms;
    Answer(0, 0);
    EXPECT_TRUE(IsRaised(0)) << "it may have been under way";
    m_now += 100ms;
    Answer(0, 4);
    EXPECT_TRUE(IsRaised(0)) << "late as well";
    m_now += 1min;
    Answer(0, 0);
    Beat(0, 0);
    Beat(0, 6);
    EXPECT_TRUE(IsRaised(0));
    for (int i = 0; i < 2; ++i)
    {
        m_now += 50ms;
        Answer(0, 0);
    }
    EXPECT_FALSE(IsRaised(0)) << "as soon as ever";
    Beat(0, 0);
    Beat(0, 7);
    EXPECT_FALSE(IsRaised(0)) << "it has seen that before";
    Beat(1, 9);
    m_now += 501ms;
    EXPECT_FALSE(IsRaised(1)) << "no answer at all";
}

TEST(DelayAlarm, LearnsWhatIsUsualForTenMinutes)
{
    DelayAlarm alarm(1);
    alarm.Start(0s);
    const auto isRaisedBy = [&alarm](Nanos now, float excess) {
        alarm.TakeAnswer(0, now, excess, 0);
        const bool isRaised = alarm.IsRaised(0, now);
        alarm.TakeAnswer(0, now, 0, 0);
        return isRaised;
    };
    EXPECT_FALSE(isRaisedBy(1min, 20)) << "says nothing for two minutes";
    alarm.Start(0s);
    EXPECT_FALSE(isRaisedBy(5min, 2.9F));
    alarm.Start(0s);
    EXPECT_TRUE(isRaisedBy(5min, 3.1F));
    alarm.Start(0s);
    EXPECT_TRUE(isRaisedBy(10min, 2.1F));
}
