// SPDX-License-Identifier: MIT
#include "model/detector/learning/observed.h"

#include <algorithm>
#include <gtest/gtest.h>
#include <map>
#include <set>

namespace ns3::forecast
{

using namespace std::chrono_literals;

namespace
{

/** 2000 heartbeats, each 200 ms, of which ten in a row are lost. */
Observed
Recorded()
{
    Observed path{200ms, {}};
    for (int i = 0; i < 2000; ++i)
    {
        if (i < 700 || i >= 710)
        {
            path.heartbeats.push_back(
                {1, static_cast<uint64_t>(i), i * 200ms, i * 200ms + 30ms, {}});
        }
    }
    return path;
}

} // namespace

TEST(Vary, KeepsTheSilencesOfARecordingAndInventsNone)
{
    std::set<Nanos> periods;
    for (uint64_t seed = 1; seed <= 30; ++seed)
    {
        const Observed varied = Vary({Recorded()}, seed);
        periods.insert(varied.period);
        std::map<uint32_t, Heard> last;
        std::map<uint32_t, int> silences;
        for (const Heard& heard : varied.heartbeats)
        {
            if (const auto before = last.find(heard.peer); before != last.end())
            {
                const auto numbers = static_cast<float>(heard.sequence - before->second.sequence);
                ASSERT_NEAR(Ratio(heard.sent - before->second.sent, varied.period), numbers, 1e-3);
                silences[heard.peer] += numbers > 1 ? 1 : 0;
            }
            last[heard.peer] = heard;
        }
        for (const auto& [peer, count] : silences)
        {
            EXPECT_EQ(count, 1) << "seed " << seed << ", peer " << peer;
        }
        EXPECT_TRUE(std::is_sorted(varied.heartbeats.begin(),
                                   varied.heartbeats.end(),
                                   [](auto& a, auto& b) { return a.arrived < b.arrived; }));
    }
    EXPECT_EQ(periods.size(), 30U);
}

} // namespace ns3::forecast
