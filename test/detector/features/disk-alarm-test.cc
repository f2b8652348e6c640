// SPDX-License-Identifier: MIT
// The write times of an observer's own disk and of its peers' disks, and whom the alarm names.

#include "model/detector/features/disk-alarm.h"

#include <gtest/gtest.h>
#include <string>
#include <vector>

namespace
{

enum class Log : uint8_t
{
    IDLE,
    BUSY, //!< entries wait, and one is stored each second
    STUCK
};

/** For some seconds, the disks need these milliseconds. The first is the observer's own. */
struct DiskPhase
{
    double seconds;
    std::vector<double> writeMs;
    Log log{Log::IDLE}; //!< of each peer
};

/** @return for each peer, `!` if its alarm is raised at the end, and otherwise `.` */
std::string
AlarmsAfter(const std::vector<DiskPhase>& phases)
{
    constexpr float TICK = 0.1F;
    const std::size_t peers = phases.front().writeMs.size() - 1;
    ns3::neural::DiskAlarm alarm(peers);
    for (const auto& [seconds, writeMs, log] : phases)
    {
        alarm.TakeOwnReading(writeMs[0] / 1000);
        for (std::size_t peer = 0; peer < peers; ++peer)
        {
            alarm.TakeReading(peer, writeMs[peer + 1] / 1000);
        }
        for (int tick = 0; tick < seconds * 10; ++tick)
        {
            for (std::size_t peer = 0; peer < peers; ++peer)
            {
                alarm.TakeLog(peer, log == Log::BUSY ? tick / 10 : 0, log != Log::IDLE);
            }
            alarm.Tick(TICK);
        }
    }
    std::string alarms;
    for (std::size_t peer = 0; peer < peers; ++peer)
    {
        alarms += alarm.IsRaised(peer) ? '!' : '.';
    }
    return alarms;
}

} // namespace

TEST(DiskAlarm, NamesSlowDisksOnlyWhereMostPeersHaveOne)
{
    const DiskPhase calm{60, {1, 1, 1}};
    EXPECT_EQ(AlarmsAfter({calm, {2, {1, 50, 50}}}), "!!");
    EXPECT_EQ(AlarmsAfter({calm, {900, {1, 50, 50}}}), "!!") << "it never becomes normal";
    EXPECT_EQ(AlarmsAfter({calm, {1, {1, 50, 50}}}), "..") << "one reading";
    EXPECT_EQ(AlarmsAfter({calm, {9, {1, 4, 4}}}), "..") << "only busy";
    EXPECT_EQ(AlarmsAfter({calm, {9, {1, 50, 1}}}), "..") << "the classifier sees a single one";
    EXPECT_EQ(AlarmsAfter({calm, {9, {50, 50, 50}}}), "..") << "slow is relative";
    EXPECT_EQ(AlarmsAfter({{60, {1, 50, 50}}}), "..") << "they have always been so";
    EXPECT_EQ(AlarmsAfter({calm, {9, {1, 50, 50}}, {9, {1, 50, 1}}}), "!.");
    EXPECT_EQ(AlarmsAfter({{60, {1, 1, 1, 1, 1}}, {9, {50, 50, 50, 50, 1}}}), "!!!.");
}

TEST(DiskAlarm, NamesADiskThatHangsWhateverTheOthersDo)
{
    const std::vector<double> hanging{600, 600, 600};
    const DiskPhase calm{60, {1, 1, 1}};
    EXPECT_EQ(AlarmsAfter({calm, {1, hanging}}), "..");
    EXPECT_EQ(AlarmsAfter({calm, {3, hanging}}), "!!");
    EXPECT_EQ(AlarmsAfter({calm, {900, hanging}}), "!!");
    EXPECT_EQ(AlarmsAfter({calm, {900, hanging}, {0.1, {1, 1, 600}}}), ".!");
    EXPECT_EQ(AlarmsAfter({calm, {3, {1, 600, 1}}, {1, {1, 16, 1}}}), "..") << "only busy now";
}

TEST(DiskAlarm, ADiskThatIsAlwaysSlowHangsOnlyIfItsLogIsStuck)
{
    const std::vector<double> top{600, 600, 600};
    const DiskPhase alwaysSlow{60, {100, 100, 100}};
    EXPECT_EQ(AlarmsAfter({{900, top}}), "..");
    EXPECT_EQ(AlarmsAfter({{900, top, Log::BUSY}}), "..");
    EXPECT_EQ(AlarmsAfter({alwaysSlow, {20, top, Log::BUSY}}), "..");
    EXPECT_EQ(AlarmsAfter({alwaysSlow, {2, top, Log::STUCK}}), "..");
    EXPECT_EQ(AlarmsAfter({alwaysSlow, {4, top, Log::STUCK}}), "!!");
}
