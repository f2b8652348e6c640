#include "model/detector/classical/witness-report.h"

#include <cmath>
#include <gtest/gtest.h>

using namespace ns3::detection;

TEST(LogCodes, KeepNumbersToWithinATwentiethAndEndAtTheLargest)
{
    for (double x = 1; x < 60000; x *= 1.7)
    {
        EXPECT_NEAR(LogCode::Decode(LogCode::Encode(x, 1), 1) / x, 1, 0.05) << x;
    }
    EXPECT_EQ(LogCode::Encode(0, 1), 0);
    EXPECT_EQ(LogCode::Encode(-3, 1), 0);
    EXPECT_EQ(LogCode::Encode(1e30, 1), 254);
    EXPECT_EQ(LogCode::Encode(std::nan(""), 1), 254) << "no number that an honest server sends";
}

TEST(WitnessReport, IsReadAsItWasWritten)
{
    WitnessReports reports;
    reports.waiting = 300;
    reports.longest = 99;
    reports.peers.push_back({2, 17, 3, LogCode::NONE, true, false, -1, -20000, 7});
    reports.peers.push_back({700, LogCode::NONE, 32, 0, false, true, 127, 1, -1});
    std::string bytes;
    reports.Write(bytes);
    EXPECT_EQ(bytes.size(), 3U + 2 * 11);
    const auto read = WitnessReports::Read(bytes);
    ASSERT_TRUE(read);
    EXPECT_EQ(read->waiting, 300);
    EXPECT_EQ(read->longest, 99);
    ASSERT_EQ(read->peers.size(), 2U);
    const WitnessReport& first = read->peers[0];
    EXPECT_EQ(first.peer, 2U);
    EXPECT_EQ(first.heard, 17);
    EXPECT_EQ(first.lost, 3);
    EXPECT_EQ(first.hearsYou, LogCode::NONE);
    EXPECT_TRUE(first.coordinator);
    EXPECT_FALSE(first.guilty);
    EXPECT_EQ(first.attempt, -1);
    EXPECT_EQ(first.progress, -20000);
    EXPECT_EQ(first.settled, 7);
    EXPECT_TRUE(read->peers[1].guilty);
    EXPECT_EQ(read->peers[1].peer, 700U);
}

TEST(WitnessReport, IsRefusedWhereItMakesNoSense)
{
    WitnessReports reports;
    reports.peers.push_back({2, 17, 3, 4, true, false, 0, 0, 0});
    reports.peers.push_back({3, 17, 3, 4, true, false, 0, 0, 0});
    std::string good;
    reports.Write(good);
    ASSERT_TRUE(WitnessReports::Read(good));
    for (std::size_t size = 0; size < good.size(); ++size)
    {
        EXPECT_EQ(WitnessReports::Read(good.substr(0, size)).has_value(), size == 3 || size == 14)
            << size << " bytes";
    }
    const auto with = [&good](std::size_t at, char byte) {
        std::string bytes = good;
        bytes[at] = byte;
        return WitnessReports::Read(bytes).has_value();
    };
    EXPECT_FALSE(with(15, 2)) << "the same peer twice";
    EXPECT_FALSE(with(4, 0)) << "server 0";
    EXPECT_FALSE(with(6, 33)) << "33 of 32 heartbeats lost";
    EXPECT_TRUE(with(8, 4)) << "the bits beside the flags are the grade of a delay";
}

TEST(VitalSigns, AreReadAsCoarselyAsTheyAreWritten)
{
    std::string bytes;
    VitalSigns{0.012, 0.4, 0.05, 3.2, {0.37, 1, 0.5, 0}}.Write(bytes);
    EXPECT_EQ(bytes.size(), 8U);
    const auto read = VitalSigns::Read(bytes);
    ASSERT_TRUE(read);
    EXPECT_NEAR(read->writeSeconds, 0.012, 0.0006);
    EXPECT_NEAR(read->latenessSeconds, 0.4, 0.02);
    EXPECT_EQ(read->left, (std::array<double, 4>{0.37, 1, 0.5, 0}));
    EXPECT_NEAR(read->frameErrors, 0.05, 0.0025);
    EXPECT_NEAR(read->queueLength, 3.2, 0.16);
    EXPECT_FALSE(VitalSigns::Read(bytes.substr(1)));
    EXPECT_FALSE(VitalSigns::Read(bytes + 'x'));
    bytes[4] = 101;
    EXPECT_FALSE(VitalSigns::Read(bytes)) << "more than all of the memory";
}
