#include "heartbeat-detector.h"

#include <filesystem>
#include <gtest/gtest.h>
#include <string>
#include <unistd.h>

namespace
{

constexpr int64_t MS = 1000000;

/** Heartbeats each 100 ms, each 10 ms under way. @return when the last one arrived, ms */
int64_t
Hear(hd_peer* peer, int64_t from, int count)
{
    int64_t at = from;
    for (int i = 1; i <= count; ++i)
    {
        at = from + 100 * i;
        hd_heard(peer, static_cast<uint64_t>(i), (at - 10) * MS, at * MS);
    }
    return at;
}

} // namespace

TEST(HeartbeatDetector, EveryDetectorSuspectsAPeerAtItsDeadline)
{
    for (const char* name :
         {"neural", "neural:mistakes=0.1", "fixed-timeout:timeout=2s", "phi-gaussian"})
    {
        hd_observer* observer = hd_open(name, 100 * MS, nullptr, 0);
        ASSERT_TRUE(observer) << name;
        hd_peer* peer = hd_watch(observer, 2, 0);
        const int64_t last = Hear(peer, 0, 1000);
        const int64_t deadline = hd_deadline(peer);
        EXPECT_GT(deadline, last * MS) << name;
        EXPECT_LT(deadline, (last + 20000) * MS) << name;
        EXPECT_FALSE(hd_suspected(peer, deadline - 1)) << name;
        EXPECT_TRUE(hd_suspected(peer, deadline)) << name;
        hd_heard(peer, 1001, (last + 20990) * MS, (last + 21000) * MS);
        EXPECT_FALSE(hd_suspected(peer, (last + 21000) * MS)) << name;
        hd_close(observer);
    }
}

TEST(HeartbeatDetector, SaysWhy)
{
    hd_observer* observer = hd_open("fixed-timeout:timeout=2s", 100 * MS, nullptr, 0);
    hd_peer* peer = hd_watch(observer, 1, 0);
    char text[100];
    hd_why(peer, 3000 * MS, text, sizeof text);
    EXPECT_STREQ(text, "silent for 3.00 s, expected a heartbeat within 2.00 s");
    hd_close(observer);
}

TEST(HeartbeatDetector, RemembersAPathOverTheRestartOfItsPeer)
{
    hd_observer* observer = hd_open("neural", 100 * MS, nullptr, 0);
    hd_peer* peer = hd_watch(observer, 2, 0);
    const int64_t last = Hear(peer, 0, 10000);
    const int64_t known = hd_deadline(peer) - last * MS;
    hd_forget(peer);
    peer = hd_watch(observer, 2, (last + 60000) * MS);
    const int64_t first = Hear(peer, last + 60000, 3);
    EXPECT_LT(hd_deadline(peer) - first * MS, 2 * known) << "no minute of learning";
    hd_close(observer);
}

TEST(HeartbeatDetector, SaysWhatIsWrongWithADetector)
{
    const auto complaint = [](const char* name, int64_t period) {
        char error[200] = "";
        EXPECT_FALSE(hd_open(name, period, error, sizeof error));
        return std::string(error);
    };
    EXPECT_NE(complaint("crystal-ball", MS).find("crystal-ball"), std::string::npos);
    EXPECT_NE(complaint("neural:mistakes=-1", MS).find("false-positives"), std::string::npos);
    EXPECT_NE(complaint("neural:model=none.ncm", MS).find("none.ncm"), std::string::npos);
    EXPECT_NE(complaint("neural", 0).find("period"), std::string::npos);
    EXPECT_NE(complaint("fixed-timeout:gossip=2", MS).find("alone"), std::string::npos);
}

TEST(HeartbeatDetector, IsPatientOnlyWhileAPeersHeapIsNearlyFull)
{
    hd_observer* observer = hd_open("neural", 100 * MS, nullptr, 0);
    hd_peer* peer = hd_watch(observer, 2, 0);
    int64_t now = 0;
    uint64_t number = 0;
    int64_t whenEmpty = 0;
    int64_t whenFull = 0;
    for (int collection = 0; collection < 60; ++collection, now += 1000 * MS)
    {
        const int periods = 60 + collection * 37 % 100;
        for (int i = 1; i <= periods; ++i)
        {
            now += 100 * MS;
            EXPECT_EQ(hd_heap(peer, static_cast<double>(i) / periods, 0.5), 0);
            hd_heard(peer, ++number, now, now);
            whenEmpty = i == 30 ? hd_deadline(peer) - now : whenEmpty;
            whenFull = hd_deadline(peer) - now;
        }
    }
    EXPECT_LT(whenEmpty, 500 * MS);
    EXPECT_GT(whenFull, 1100 * MS);
    EXPECT_EQ(hd_heap(peer, 90, 0.5), -1) << "no share";
    hd_close(observer);
}

TEST(HeartbeatDetector, NeedsTheFileOfItsModelOnlyAtItsStart)
{
    const std::string copy = testing::TempDir() + "model-" + std::to_string(getpid()) + ".ncm";
    std::filesystem::copy_file(NC_MODEL, copy);
    hd_observer* observer = hd_open(("neural:model=" + copy).c_str(), 100 * MS, nullptr, 0);
    std::filesystem::remove(copy);
    EXPECT_NE(hd_watch(observer, 1, 0), nullptr);
    hd_close(observer);
}

TEST(HeartbeatDetector, TakesNullForEachPointer)
{
    EXPECT_EQ(hd_open(nullptr, 100 * MS, nullptr, 10), nullptr);
    EXPECT_EQ(hd_watch(nullptr, 1, 0), nullptr);
    hd_heard(nullptr, 1, 0, 0);
    EXPECT_EQ(hd_heap(nullptr, 0.5, 0.5), -1);
    EXPECT_EQ(hd_suspected(nullptr, 0), 0);
    EXPECT_EQ(hd_deadline(nullptr), INT64_MAX);
    EXPECT_GT(hd_why(nullptr, 0, nullptr, 10), 0);
    hd_forget(nullptr);
    hd_close(nullptr);
}
