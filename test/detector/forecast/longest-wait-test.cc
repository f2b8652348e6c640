// SPDX-License-Identifier: MIT
#include "model/detector/forecast/suspicion-core.h"
#include "support/forecast-support.h"

#include <gtest/gtest.h>
#include <vector>

namespace ns3::forecast::test
{

using namespace std::chrono_literals;

namespace
{

/** What happens between two heartbeats that arrive. */
struct Gap
{
    Nanos pause{};     //!< of the peer, before it sends
    Nanos delay{};     //!< in the network, beyond the usual one
    int lost{0};       //!< heartbeats
    Nanos clockStep{}; //!< of the peer
    bool restarts{false};
};

Gap
Pause(Nanos length)
{
    return {length};
}

Gap
Delay(Nanos length)
{
    return {0s, length};
}

Gap
Loss(int heartbeats)
{
    return {0s, 0s, heartbeats};
}

Gap
ClockStep(Nanos step)
{
    return {0s, 0s, 0, step};
}

Gap
Crash(Nanos down)
{
    return {down, 0s, 0, 0s, true};
}

/** An observer whose forecast would wait 20 s, so that the longest wait sets each deadline. */
class PatientObserver
{
  public:
    PatientObserver()
        : m_core({PERIOD, 3, std::nullopt, std::nullopt, 0, {}}, PatientForecast())
    {
        m_core.Watch(1, 0s);
        Hear({});
    }

    /** @return the deadline after a minute with these gaps, which are 5 s apart */
    SuspicionCore::Deadline After(const std::vector<Gap>& gaps)
    {
        for (const Gap& gap : gaps)
        {
            HearUntil(m_sent + 5s);
            Hear(gap);
        }
        HearUntil(1min);
        return m_core.DeadlineOf(1);
    }

  private:
    static std::shared_ptr<Forecaster> PatientForecast()
    {
        std::array<float, MOMENTS> chances{};
        for (std::size_t i = 0; i < MOMENTS; ++i)
        {
            chances[i] = Outlook::Moments()[i] < 200 ? 1 : 0;
        }
        return std::make_shared<Forecaster>([all = Outlook(chances)](auto&) { return all; });
    }

    void HearUntil(Nanos end)
    {
        while (m_sent < end)
        {
            Hear({});
        }
    }

    void Hear(const Gap& gap)
    {
        m_sent += (1 + gap.lost) * PERIOD + gap.pause;
        m_sequence = gap.restarts ? 1 : m_sequence + 1 + gap.lost;
        m_clockError += gap.clockStep;
        m_arrived = std::max(m_arrived, m_sent + gap.delay);
        m_core.OnHeartbeat(Heartbeat(m_sequence, m_arrived, m_arrived - m_sent - m_clockError));
    }

    SuspicionCore m_core;
    uint64_t m_sequence{0};
    Nanos m_sent{};
    Nanos m_arrived{};
    Nanos m_clockError{};
};

} // namespace

TEST(LongestWait, IsLongerOnAYoungPathUnlessThePeersPausesExplainItsSilences)
{
    struct Case
    {
        const char* what;
        std::vector<Gap> gaps;
        double seconds;
    };

    constexpr double YOUNG = 4.14; // after one minute of ten, on the way from 4.5 to 0.9 s
    for (const Case& each : {
             Case{"a calm path", {}, YOUNG},
             {"late timers", {Pause(2ms), Pause(20ms)}, YOUNG},
             {"losses", {Loss(4)}, YOUNG},
             {"delays", {Delay(400ms)}, YOUNG},
             {"a clock that is set forward", {ClockStep(10s)}, YOUNG},
             {"a crash", {Crash(500ms)}, YOUNG},
             {"a pause that was a failure", {Pause(5s)}, YOUNG},
             {"a leak", {Pause(50ms), Pause(150ms), Pause(400ms)}, 0.9},
             {"a leak and its crash", {Pause(150ms), Pause(400ms), Crash(3s)}, 0.9},
             {"a leak on a lossy path", {Loss(1), Pause(400ms), Loss(2)}, 0.9},
             {"a pause next to a loss", {{400ms, 0s, 1}}, 0.9},
             {"a leak, then a longer outage", {Pause(400ms), Loss(6)}, YOUNG},
             {"an outage, then a shorter pause", {Loss(6), Pause(400ms)}, YOUNG},
             {"long pauses", {Pause(700ms), Pause(1500ms)}, 2.4},
         })
    {
        const SuspicionCore::Deadline deadline = PatientObserver().After(each.gaps);
        EXPECT_NEAR(Ratio(deadline.at - deadline.since, 1s), each.seconds, 0.01) << each.what;
        EXPECT_EQ(deadline.reason, detection::Reason::LONGEST_WAIT) << each.what;
    }
}

} // namespace ns3::forecast::test
