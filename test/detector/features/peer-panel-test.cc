#include "peer-panel-fixture.h"

#include <cmath>
#include <gtest/gtest.h>
#include <vector>

using namespace ns3::neural;
using namespace std::chrono_literals;
using ns3::detection::LogCode;
using ns3::detection::PeerArrival;
using ns3::detection::WitnessReport;
using ns3::detection::WitnessReports;
using ns3::neural::test::Nanos;
using ns3::neural::test::PeerPanelTest;

TEST_F(PeerPanelTest, TellsHowManyPeersFellSilentAtTheSameMoment)
{
    Hear(5, 0s, 1);
    Hear(2, 1000ms, 1);
    Hear(3, 1080ms, 1);
    Hear(4, 1600ms, 1);
    EXPECT_EQ(At(2, 1150ms, SILENT_TOGETHER), 0) << "it is not silent yet";
    EXPECT_FLOAT_EQ(At(2, 1700ms, SILENT_TOGETHER), 1.0F / 3);
    EXPECT_FLOAT_EQ(At(3, 1700ms, SILENT_TOGETHER), 1.0F / 3);
    EXPECT_EQ(At(5, 1700ms, SILENT_TOGETHER), 0);
}

TEST(FeatureProfiles, EachBeginsWithTheOneBefore)
{
    const auto& core = FeatureNames(Profile::CORE);
    const auto& witness = FeatureNames(Profile::WITNESS);
    const auto& vitals = FeatureNames(Profile::VITALS);
    EXPECT_EQ(core.size(), CORE_FEATURES);
    EXPECT_EQ(witness.size(), WITNESS_FEATURES);
    EXPECT_EQ(vitals.size(), VITALS_FEATURES);
    EXPECT_TRUE(std::equal(core.begin(), core.end(), witness.begin()));
    EXPECT_TRUE(std::equal(witness.begin(), witness.end(), vitals.begin()));
    EXPECT_EQ(witness[GUILTY], "guilty");
    EXPECT_EQ(witness[HEARTBEAT_EXCESS], "heartbeat_excess");
    EXPECT_EQ(vitals[DISK_LEFT_CHANGE], "disk_left_change");
    for (const Profile profile : {Profile::CORE, Profile::WITNESS, Profile::VITALS})
    {
        EXPECT_EQ(ProfileOf(FeatureNames(profile)), profile);
        EXPECT_EQ(ParseProfile(ProfileNames()[static_cast<std::size_t>(profile)]), profile);
    }
    EXPECT_EQ(ProfileOf({"guilty", "latency_mean"}), Profile::WITNESS) << "the least that has them";
    EXPECT_FALSE(ProfileOf({"latency_mean", "phase_of_the_moon"}));
    EXPECT_THROW(ParseProfile("all"), std::invalid_argument);
}

TEST_F(PeerPanelTest, FillsEveryColumnAlsoWhereNothingIsKnown)
{
    std::vector<float> row(FeatureNames(Profile::VITALS).size(), NAN);
    m_panel.Fill(0, 5s, {}, 0, Profile::VITALS, row.data());
    for (std::size_t i = CORE_FEATURES; i < row.size(); ++i)
    {
        EXPECT_TRUE(std::isfinite(row[i])) << FeatureNames(Profile::VITALS)[i];
    }
}

TEST_F(PeerPanelTest, OneWitnessOfThreeSteersNothing)
{
    Testify(3, 2, 1s, 50ms);
    Testify(4, 2, 1s, 4s);
    Testify(5, 2, 1s, 4s);
    EXPECT_NEAR(At(2, 1s, WITNESS_SILENCE_LOW), std::log2(41), 0.1) << "one says that it lives";
    EXPECT_NEAR(At(2, 1s, WITNESS_SHARE), 1.0 / 3, 1e-6);
    Testify(5, 2, 1s, 50ms);
    EXPECT_NEAR(At(2, 1s, WITNESS_SILENCE_LOW), std::log2(1.5), 0.1);
    EXPECT_NEAR(At(2, 1s, WITNESS_SILENCE_HIGH), std::log2(1.5), 0.1) << "one says that it died";
    EXPECT_EQ(At(2, 3s, WITNESSES), 0) << "their word is old by now";
}

TEST_F(PeerPanelTest, WhoIsCutOffIsHeardElsewhereAndWhoCrashedIsNot)
{
    FeatureRow core{};
    core[TIME_SINCE_LAST] = 0.4F;
    for (const uint32_t witness : {3, 4, 5})
    {
        Testify(witness, 2, 1s, 350ms);
    }
    EXPECT_NEAR(At(2, 1s, HEARD_LATER, core), std::asinh(0.5), 0.1) << "all heard it last then";
    for (const uint32_t witness : {3, 4, 5})
    {
        Testify(witness, 2, 1s, 50ms);
    }
    EXPECT_NEAR(At(2, 1s, HEARD_LATER, core), std::asinh(3.5), 0.1) << "periods later";
}

TEST_F(PeerPanelTest, APeerThatTellsOthersSomethingElseHasAGap)
{
    for (uint64_t i = 1; i <= 20; ++i)
    {
        Hear(2, i * 100ms, i, {3, 1000 + i, 900, false});
    }
    Testify(3, 2, 2s, 50ms, 15);
    Testify(4, 2, 2s, 50ms, 18);
    Testify(5, 2, 2s, 50ms, 22);
    EXPECT_LT(At(2, 2s, CLAIM_LOG_GAP), 0.1) << "they heard it a moment earlier or later";
    EXPECT_EQ(At(2, 2s, CLAIM_LOG_SHARE), 0);
    Testify(4, 2, 2s, 50ms, -80);
    Testify(5, 2, 2s, 50ms, -80);
    EXPECT_GT(At(2, 2s, CLAIM_LOG_GAP), 0.8);
    EXPECT_NEAR(At(2, 2s, CLAIM_LOG_SHARE), 2.0 / 3, 1e-6);
}

TEST_F(PeerPanelTest, CountsClaimsThatGoBackAndNumbersThatCameBefore)
{
    Hear(2, 100ms, 1, {3, 10, 10, false});
    Hear(2, 200ms, 2, {4, 9, 9, false});
    EXPECT_NEAR(At(2, 200ms, CLAIMS_BACK), 0.5, 1e-6) << "what was settled is settled";
    Hear(3, 200ms, 1, {3, 10, 8, false});
    Hear(3, 300ms, 2, {4, 9, 8, false});
    EXPECT_EQ(At(3, 300ms, CLAIMS_BACK), 0) << "a new leader shortens logs";
    Hear(3, 400ms, 4);
    Hear(3, 401ms, 3);
    EXPECT_EQ(At(3, 401ms, REPEATS), 0) << "overtaken, and new";
    Hear(3, 402ms, 3);
    EXPECT_NEAR(At(3, 402ms, REPEATS), 0.5, 1e-6);
    EXPECT_LT(At(3, 30s, REPEATS), 0.01) << "long ago";
}

TEST_F(PeerPanelTest, AnHonestPeerMayLearnOfATermBeforeItsLeaderShortensItsLog)
{
    Hear(2, 100ms, 1, {3, 60, 8, false});
    Hear(2, 200ms, 2, {4, 60, 8, false});
    Hear(2, 300ms, 3, {4, 9, 8, false});
    EXPECT_EQ(At(2, 300ms, CLAIMS_BACK), 0);
    Hear(2, 400ms, 4, {4, 20, 8, false});
    Hear(2, 500ms, 5, {4, 9, 8, false});
    EXPECT_NEAR(At(2, 500ms, CLAIMS_BACK), 0.5, 1e-6) << "these entries were the leader's own";
}

TEST_F(PeerPanelTest, WhatAllPeersHaveInCommonIsTheObserversOwn)
{
    for (std::size_t peer = 0; peer < 4; ++peer)
    {
        FeatureRow core{};
        core[DROP_RATE] = peer == 0 ? 0.5F : 0.0F;
        m_panel.Add(peer, 100ms, core);
    }
    m_panel.Finish();
    EXPECT_EQ(At(2, 100ms, COMMON_DROP), 0) << "one peer is bad";
    for (std::size_t peer = 0; peer < 4; ++peer)
    {
        FeatureRow core{};
        core[DROP_RATE] = 0.5F;
        m_panel.Add(peer, 200ms, core);
    }
    m_panel.Finish();
    EXPECT_EQ(At(2, 200ms, COMMON_DROP), 0.5F) << "all are";
}

TEST_F(PeerPanelTest, ComparesALatencyWithWhatIsUsual)
{
    FeatureRow core{};
    core[MESSAGE_RATE] = 1;
    core[LATENCY_MEAN] = 0.02F;
    for (int tick = 1; tick <= 600; ++tick)
    {
        m_panel.Add(0, tick * 100ms, core);
        m_panel.Finish();
    }
    EXPECT_NEAR(At(2, 60s, LATENCY_VS_MINUTE, core), 0, 0.15);
    core[LATENCY_MEAN] = 0.08F;
    EXPECT_NEAR(At(2, 60s, LATENCY_VS_MINUTE, core), 2, 0.15) << "octaves";
    EXPECT_NEAR(At(2, 60s, LATENCY_VS_5_MINUTES, core), 2, 0.15);
}

TEST_F(PeerPanelTest, IsSurprisedByWhatIsUnusualForThePair)
{
    // Every other heartbeat is 5 ms late.
    uint64_t number = 0;
    for (; number < 600; ++number)
    {
        Hear(2, number * 100ms + (number % 2) * 5ms, number + 1);
    }
    EXPECT_NEAR(At(2, 60s, LATE_MEAN), 0.35, 0.1) << "half of them: ln(2)";
    EXPECT_LT(At(2, 60s, LATE_WORST), 1);
    Hear(2, 60020ms, number + 1);
    EXPECT_GT(At(2, 60020ms, LATE_WORST), 5) << "one of 600";
    EXPECT_GT(At(2, 64s, LATE_WORST), 5);
    EXPECT_EQ(At(2, 67s, LATE_WORST), 0) << "long ago";
}

TEST_F(PeerPanelTest, KnowsHowLongEntriesWaitForTheDisk)
{
    const auto tell = [this](Nanos now, uint64_t last, uint16_t waiting) {
        m_panel.OnReports(Heartbeat(2, now, 1, {3, last, 0, false}), {waiting, {}});
    };
    tell(1s, 10, 0);
    EXPECT_EQ(At(2, 1s, UNDURABLE_TIME), 0);
    tell(1100ms, 12, 2);
    tell(1200ms, 14, 4);
    EXPECT_NEAR(At(2, 1400ms, UNDURABLE_TIME), std::log2(4), 1e-5);
    EXPECT_NEAR(At(2, 1400ms, UNDURABLE_ENTRIES), 4.0 / 20, 1e-6);
    tell(1500ms, 14, 2);
    EXPECT_NEAR(At(2, 1500ms, UNDURABLE_TIME), std::log2(5), 1e-5) << "12 is durable after 400 ms";
}

TEST_F(PeerPanelTest, ADiskIsSlowOnlyBesideThoseOfOtherPeers)
{
    for (const uint32_t peer : {2, 3, 4, 5})
    {
        const uint16_t waiting = peer == 5 ? 12 : 4;
        m_panel.OnReports(Heartbeat(peer, 1s, 1, {3, 14, 0, false}), {waiting, {}});
        m_panel.Add(peer - 2, 1400ms, {});
    }
    m_panel.Finish();
    EXPECT_EQ(At(2, 1400ms, UNDURABLE_ENTRIES), 0);
    EXPECT_EQ(At(2, 1400ms, UNDURABLE_TIME), 0);
    EXPECT_GT(At(5, 1400ms, UNDURABLE_ENTRIES), 0.2);
}

TEST_F(PeerPanelTest, TellsWhatItHears)
{
    Hear(2, 100ms, 1, {3, 100, 90, true});
    Hear(2, 300ms, 3, {3, 100, 90, true});
    Testify(2, 3, 300ms, 40ms);
    m_panel.OnProof(2);
    WitnessReports reports;
    m_panel.Tell(3, 400ms, {4, 110, 90, false}, reports);
    ASSERT_EQ(reports.peers.size(), 4U);
    const WitnessReport& two = reports.peers[0];
    EXPECT_EQ(two.peer, 2U);
    EXPECT_NEAR(LogCode::Decode(two.heard, 1e-3), 0.1, 0.005);
    EXPECT_EQ(two.lost, 1);
    EXPECT_NEAR(LogCode::Decode(two.hearsYou, 1e-3), 0.14, 0.01) << "2 heard 3 that long ago";
    EXPECT_TRUE(two.coordinator);
    EXPECT_EQ(two.attempt, -1);
    EXPECT_EQ(two.progress, -10);
    EXPECT_EQ(two.settled, 0);
    EXPECT_TRUE(reports.peers[2].guilty);
    EXPECT_EQ(reports.peers[3].heard, LogCode::NONE) << "never heard";
}

TEST_F(PeerPanelTest, SeesThatItsOwnHeartbeatWasLostToAllPeers)
{
    for (uint32_t peer = 2; peer <= 5; ++peer)
    {
        for (const int number : {1, 2, 3})
        {
            PeerArrival message = Heartbeat(peer, number * 100ms, number);
            m_panel.OnArrival(peer - 2, message);
            message.kind = PeerArrival::Kind::REPLY;
            if (number != 2)
            {
                m_panel.OnArrival(peer - 2, message);
            }
        }
        m_panel.Add(peer - 2, 300ms, {});
    }
    m_panel.Finish();
    EXPECT_NEAR(At(2, 300ms, OTHERS_ANSWER_GAPS), 1, 0.01);
    EXPECT_EQ(At(2, 300ms, OTHERS_HEARTBEAT_GAPS), 0);
}

TEST_F(PeerPanelTest, TellsRecentGapsFromUsualOnes)
{
    // Peer 2 loses three heartbeats in the last second. Peer 3 always loses one a second. Peer 4
    // had one outage of 20 s, and peer 5 does not get one in ten of this server's heartbeats.
    for (uint64_t number = 1; number <= 3000; ++number)
    {
        const Nanos now = 100ms * static_cast<int64_t>(number);
        const std::array<bool, 4> isLost{number > 2990 && number % 3 == 0 && number < 3000,
                                         number % 10 == 5,
                                         number > 1000 && number <= 1200,
                                         false};
        for (uint32_t peer = 2; peer <= 5; ++peer)
        {
            PeerArrival message = Heartbeat(peer, now, number);
            if (!isLost[peer - 2])
            {
                m_panel.OnArrival(peer - 2, message);
            }
            message.kind = PeerArrival::Kind::REPLY;
            if (peer != 5 || number % 10 != 5)
            {
                m_panel.OnArrival(peer - 2, message);
            }
            m_panel.Add(peer - 2, now, {});
        }
        m_panel.Finish();
    }
    EXPECT_NEAR(std::exp2(At(2, 300s, HEARTBEAT_GAPS)) - 1, 3, 0.3);
    EXPECT_LT(At(2, 300s, USUAL_HEARTBEAT_GAPS), 1);
    EXPECT_GT(At(3, 300s, USUAL_HEARTBEAT_GAPS), 6);
    EXPECT_LT(At(4, 300s, USUAL_HEARTBEAT_GAPS), 2) << "an outage is one gap";
    EXPECT_EQ(At(5, 300s, HEARTBEAT_GAPS), 0);
    EXPECT_GT(At(5, 300s, ANSWER_GAPS), 2);
    EXPECT_GT(At(5, 300s, USUAL_ANSWER_GAPS), 6);
    EXPECT_EQ(At(2, 300s, COMMON_ANSWER_GAPS), 0) << "one lossy path is not the network";
}

TEST_F(PeerPanelTest, KnowsHowFarTheRoundTripsOfOtherPathsWander)
{
    for (int tick = 1; tick <= 3000; ++tick)
    {
        for (const std::size_t index : {0, 1, 2, 3})
        {
            FeatureRow core{};
            const int route = index == 0 ? 0 : tick / 100 % 3;
            core[RESPONSE_TIME] = 0.01F + 0.03F * static_cast<float>(route);
            m_panel.Add(index, tick * 100ms, core);
        }
        m_panel.Finish();
    }
    EXPECT_LT(std::sinh(At(2, 300s, RESPONSE_SPREAD)), 1) << "ms";
    EXPECT_NEAR(std::sinh(At(2, 300s, COMMON_RESPONSE_SPREAD)), 30, 4);
}

TEST_F(PeerPanelTest, ASilenceIsComparedWithTheLongestThatHealthyPeersKept)
{
    // Server 2 is heard each 100 ms, 3 once after 400 ms, and was down for 5 s.
    for (uint64_t i = 1; i <= 100; ++i)
    {
        Hear(2, i * 100ms, i);
    }
    Hear(3, 1s, 1);
    Hear(3, 1400ms, 5);
    Hear(3, 6400ms, 1);
    FeatureRow core{};
    core[TIME_SINCE_LAST] = 0.8F;
    EXPECT_NEAR(At(2, 10s, SILENCE_VS_LONGEST, core), 1, 0.01) << "twice the 400 ms";
    EXPECT_NEAR(At(2, 10s, SILENCE_VS_PAIR_LONGEST, core), 3, 0.02) << "eight times the 100 ms";
    EXPECT_EQ(At(2, 10s, SILENCE_VS_TOLD_LONGEST, core), 0) << "nobody told";
    EXPECT_NEAR(At(2, 800s, SILENCE_VS_LONGEST, core), 0, 1e-6) << "forgotten";
}

TEST_F(PeerPanelTest, OfWhatOthersMetTheSecondLongestSilenceCounts)
{
    const auto tell = [this](uint32_t witness, double seconds) {
        m_panel.OnReports(Heartbeat(witness, 1s, 1), {0, {}, LogCode::Encode(seconds, 1e-3)});
    };
    tell(3, 0.2);
    tell(4, 0.1);
    tell(5, 30); // lies
    FeatureRow core{};
    core[TIME_SINCE_LAST] = 0.4F;
    EXPECT_NEAR(At(2, 1s, SILENCE_VS_TOLD_LONGEST, core), 1, 0.05);
}

TEST_F(PeerPanelTest, TheFirstAnswerAndHeartbeatThatAreLateShowAtOnce)
{
    const auto answer = [this](Nanos now, Nanos took) {
        PeerArrival arrival = Heartbeat(2, now, 1);
        arrival.kind = PeerArrival::Kind::REPLY;
        arrival.roundTrip = took;
        m_panel.OnArrival(0, arrival);
    };
    uint64_t i = 1;
    for (; i <= 600; ++i) // with a jitter of 1 ms
    {
        Hear(2, i * 100ms + (i % 2) * 1ms, i);
        answer(i * 100ms + 50ms, 2ms + (i % 2) * 1ms);
    }
    EXPECT_LT(At(2, 61s, ANSWER_EXCESS), 1);
    EXPECT_LT(At(2, 61s, HEARTBEAT_EXCESS), 1);
    Hear(2, i * 100ms + 20ms, i);
    answer(i * 100ms + 50ms, 22ms);
    EXPECT_GT(At(2, 61s, ANSWER_EXCESS), 4) << "some 40 deviations";
    EXPECT_GT(At(2, 61s, HEARTBEAT_EXCESS), 2);
    EXPECT_NEAR(At(2, 61s, ANSWER_CUSUM), 3, 0.5) << "where one counts for four at most";
    EXPECT_EQ(At(2, 61s, ANSWERS_LATE_IN_A_ROW), 1);
}
