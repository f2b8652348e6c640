// SPDX-License-Identifier: MIT
#include "programs/judge/path-slowness.h"

#include <gtest/gtest.h>

namespace
{

using namespace ns3::judge;
using ns3::Nanos;
using namespace std::chrono_literals;

/** What a path does to its 20 packets a second, until some time. */
struct PathState
{
    Nanos until;
    Nanos delay;
    int lostOfTen{0};
};

/** @return the slow times in whole seconds, as "60-63 " */
std::string
SlowSeconds(const std::vector<PathState>& timeline, const TimeSet& disturbed = {})
{
    PathPackets packets(100ms);
    int sent = 0;
    for (const auto& [until, delay, lostOfTen] : timeline)
    {
        for (; sent * 50ms < until; ++sent)
        {
            packets.AddSent(sent * 50ms);
            if (sent % 10 >= lostOfTen)
            {
                packets.AddArrived(sent * 50ms, delay);
            }
        }
    }
    std::string text;
    const TimeSet slow = packets.WhenNaturallySlow(disturbed);
    for (const TimeSpan span : slow.Spans())
    {
        text += std::to_string(span.start / 1s) + "-" + std::to_string(span.end / 1s) + " ";
    }
    return text;
}

} // namespace

TEST(PathSlowness, NeedsMoreDelayOrLossThanUsualForASecond)
{
    const std::vector<std::tuple<const char*, std::vector<PathState>, const char*>> cases{
        {"11 ms more", {{60s, 1ms}, {63s, 12ms}, {90s, 1ms}}, "60-63 "},
        {"9 ms more", {{60s, 1ms}, {63s, 10ms}, {90s, 1ms}}, ""},
        {"over a quarter more", {{60s, 100ms}, {63s, 126ms}, {90s, 100ms}}, "60-63 "},
        {"under a quarter more", {{60s, 100ms}, {63s, 124ms}, {90s, 100ms}}, ""},
        {"half a second", {{60s, 1ms}, {60500ms, 200ms}, {90s, 1ms}}, ""},
        {"two tenths lost", {{60s, 1ms}, {63s, 1ms, 2}, {90s, 1ms}}, "60-63 "},
        {"one tenth more lost", {{60s, 1ms, 2}, {63s, 1ms, 3}, {90s, 1ms, 2}}, ""},
        {"always slow and lossy", {{90s, 500ms, 3}}, ""},
        {"a longer route becomes usual", {{600s, 20ms}, {1200s, 50ms}}, "600-750 "},
    };
    for (const auto& [name, timeline, slow] : cases)
    {
        EXPECT_EQ(SlowSeconds(timeline), slow) << name;
    }
}

TEST(PathSlowness, LeavesOutAFaultAlsoFromWhatIsUsual)
{
    const std::vector<PathState> timeline{{20s, 1ms},
                                          {200s, 80ms},
                                          {210s, 1ms},
                                          {213s, 30ms},
                                          {220s, 1ms}};
    EXPECT_EQ(SlowSeconds(timeline, TimeSet({20s, 200s})), "210-213 ");
}
