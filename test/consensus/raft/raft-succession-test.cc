// SPDX-License-Identifier: MIT
// Elections by an order of successors, as transcripts. One way takes 15 ms and a write none, so a
// slot is 92 ms. Server 1 leads, sends heartbeats at 60 ms past each 100, and prefers 4, 3, 2, 5.

#include "raft-cluster.h"
#include "raft-test-support.h"

#include <algorithm>
#include <gtest/gtest.h>
#include <memory>

namespace ns3::raft::test
{

namespace
{

class RaftSuccession : public ::testing::Test
{
  protected:
    using Transcript = std::vector<std::string>;

    /** Runs the servers for 2 s. */
    void Begin(const std::function<void(Config&)>& change = [](Config&) {})
    {
        std::vector<Config> configs;
        for (ServerId id = 1; id <= m_servers; ++id)
        {
            Config& config = configs.emplace_back(MakeConfig(id, m_servers));
            config.preVote = config.checkQuorum = config.leaderStickiness = true;
            config.policy = std::make_shared<SuccessorPolicy>();
            change(config);
        }
        m_cluster = std::make_unique<Cluster>(std::move(configs), World{}, 1);
        for (ServerId id = 1; id <= m_servers; ++id)
        {
            m_cluster->FixRandom(id, 1.0 / m_servers * (id - 1));
        }
        m_cluster->Start();
        m_cluster->Prefer(1, {4, 3, 2, 5});
        m_cluster->RunUntil(Ms(2000));
        m_mark = m_cluster->GetTranscript().size();
    }

    void Tell(const std::vector<ServerId>& observers, ServerId about, Health health)
    {
        for (const ServerId id : observers)
        {
            m_cluster->Tell(id, Opinion{about, health});
        }
    }

    /** @return who became a candidate or the leader after Begin(), and until this time */
    Transcript ElectionsUntil(double milliseconds)
    {
        m_cluster->RunUntil(Ms(milliseconds));
        Transcript lines;
        const Transcript& all = m_cluster->GetTranscript();
        std::copy_if(all.begin() + static_cast<std::ptrdiff_t>(m_mark),
                     all.end(),
                     std::back_inserter(lines),
                     [](const std::string& line) {
                         return line.find("is candidate") != std::string::npos ||
                                line.find("is leader") != std::string::npos;
                     });
        return lines;
    }

    std::unique_ptr<Cluster> m_cluster;
    std::size_t m_mark{0};
    ServerId m_servers{5};
};

/** Nine servers, of which few watch the leader. Its last heartbeat arrives at 1975 ms. */
class RaftObservers : public RaftSuccession
{
  protected:
    void BeginWith(const std::vector<ServerId>& observers, Duration promise = {})
    {
        m_servers = 9;
        Begin([&](Config& config) {
            config.observers = std::make_shared<const Observers>(Observers{{1, observers}});
            config.leastPromise = promise;
        });
    }

    /** @return the elections after a crash of the leader that these servers detect */
    Transcript AfterACrashSeenBy(const std::vector<ServerId>& servers)
    {
        m_cluster->Crash(1);
        Tell(servers, 1, Health::CRASHED);
        return ElectionsUntil(6000);
    }

    const Transcript m_early{"2140 ms: 4 is candidate in term 2", "2170 ms: 4 is leader in term 2"};
    const Transcript m_byTimeout{"2990 ms: 4 is candidate in term 2",
                                 "3020 ms: 4 is leader in term 2"};
};

} // namespace

TEST_F(RaftSuccession, FollowersLearnTheOrderWithUnfitServersLast)
{
    Begin();
    EXPECT_EQ(m_cluster->GetCore(5).GetAdvice().GetSuccession().order,
              (std::vector<ServerId>{4, 3, 2, 5}));
    EXPECT_EQ(m_cluster->GetCore(5).GetAdvice().GetSuccession().slot, Ms(92));
    Tell({1}, 4, Health::SLOW);
    m_cluster->Crash(3);
    m_cluster->RunUntil(Ms(3200));
    EXPECT_EQ(m_cluster->GetCore(5).GetAdvice().GetSuccession().order,
              (std::vector<ServerId>{2, 5, 4, 3}));
}

TEST_F(RaftSuccession, TheFirstSuccessorLeadsOneAndAHalfRoundTripsAfterTheSuspicion)
{
    for (const double longestTimeout : {1500, 2000, 60000})
    {
        Begin([=](Config& config) { config.electionTimeoutMax = Ms(longestTimeout); });
        m_cluster->Crash(1);
        Tell({2, 3, 4, 5}, 1, Health::CRASHED);
        EXPECT_EQ(
            ElectionsUntil(6000),
            (Transcript{"2015 ms: 4 is candidate in term 2", "2045 ms: 4 is leader in term 2"}));
    }
}

TEST_F(RaftSuccession, TheFirstSuccessorFollowsAMajorityThatHasGivenUp)
{
    Begin();
    m_cluster->Crash(1);
    Tell({2, 3, 5}, 1, Health::CRASHED);
    EXPECT_EQ(ElectionsUntil(6000),
              (Transcript{"2015 ms: 4 is candidate in term 2", "2045 ms: 4 is leader in term 2"}));
}

TEST_F(RaftSuccession, AMinorityRaisesNoTerm)
{
    Begin();
    Tell({4, 3}, 1, Health::CRASHED);
    EXPECT_EQ(ElectionsUntil(10000), Transcript{});
}

TEST_F(RaftSuccession, TheSecondSuccessorWaitsOneSlotForAFirstOneThatHasCrashedUnnoticed)
{
    Begin();
    m_cluster->Crash(1);
    m_cluster->Crash(4);
    Tell({2, 3, 5}, 1, Health::CRASHED);
    EXPECT_EQ(ElectionsUntil(6000),
              (Transcript{"2107 ms: 3 is candidate in term 2", "2137 ms: 3 is leader in term 2"}));
}

TEST_F(RaftSuccession, ASuspectedSuccessorGetsNoSlot)
{
    Begin();
    for (const ServerId crashed : {4, 1})
    {
        m_cluster->Crash(crashed);
        Tell({2, 3, 5}, crashed, Health::CRASHED);
    }
    EXPECT_EQ(ElectionsUntil(6000),
              (Transcript{"2015 ms: 3 is candidate in term 2", "2045 ms: 3 is leader in term 2"}));
}

TEST_F(RaftSuccession, WithoutADetectorTheOrderBeginsAtTheShortestElectionTimeout)
{
    Begin();
    m_cluster->Crash(1); // its last heartbeat has arrived at 1975 ms
    EXPECT_EQ(ElectionsUntil(6000),
              (Transcript{"2990 ms: 4 is candidate in term 2", "3020 ms: 4 is leader in term 2"}));
}

TEST_F(RaftSuccession, AFirstSuccessorWithAShortLogLeavesTheTermToTheNextOne)
{
    Begin();
    m_cluster->SetCut(1, 4, true);
    m_cluster->Propose(1, "x");
    m_cluster->RunUntil(Ms(2020));
    m_cluster->Crash(1);
    Tell({2, 3, 4, 5}, 1, Health::CRASHED);
    EXPECT_EQ(ElectionsUntil(6000),
              (Transcript{"2127 ms: 3 is candidate in term 2", "2157 ms: 3 is leader in term 2"}));
}

TEST_F(RaftSuccession, ALeaderThatIsBackDefeatsTheCandidateAndIsElectedAgainAtOnce)
{
    Begin();
    Tell({2, 3, 4, 5}, 1, Health::CRASHED);
    m_cluster->RunUntil(Ms(2010));
    m_cluster->Propose(1, "x"); // reaches all but the candidate before its request does
    m_cluster->RunUntil(Ms(2026));
    Tell({2, 3, 4, 5}, 1, Health::HEALTHY);
    EXPECT_EQ(ElectionsUntil(6000),
              (Transcript{"2015 ms: 4 is candidate in term 2",
                          "2075 ms: 1 is candidate in term 3",
                          "2105 ms: 1 is leader in term 3"}));
}

TEST_F(RaftSuccession, APreVoteBindsAlthoughTheLeaderIsBack)
{
    Begin();
    Tell({2, 3, 4, 5}, 1, Health::CRASHED);
    m_cluster->RunUntil(Ms(2020));
    Tell({2, 3, 5}, 1, Health::HEALTHY);
    EXPECT_EQ(ElectionsUntil(6000),
              (Transcript{"2015 ms: 4 is candidate in term 2", "2045 ms: 4 is leader in term 2"}));
}

TEST(RaftSuccessionVoter, IsBoundByAPreVoteOnlyForThatTerm)
{
    Config config = MakeConfig(1, 5);
    config.leaderStickiness = true;
    config.policy = std::make_shared<SuccessorPolicy>();
    Driver voter(config);
    AppendEntries heartbeat;
    heartbeat.succession = {{3, 4}, Ms(10)};
    voter.Receive(2, 1, heartbeat);
    voter.Persist();
    voter.Step({voter.now, 0, Opinion{2, Health::CRASHED}});
    voter.Receive(3, 2, heartbeat);         // the successor has won
    voter.Receive(9, 3, RequestVote{0, 0}); // a removed server would depose it
    EXPECT_EQ(voter.core.GetTerm(), 2U);
}

TEST_F(RaftSuccession, TheFirstSuccessorWaitsUntilTheLeaseHasEnded)
{
    Begin([](Config& config) {
        config.readMode = ReadMode::LEASE;
        config.leastPromise = Ms(300);
    });
    m_cluster->Crash(1);
    Tell({2, 3, 4, 5}, 1, Health::CRASHED);
    EXPECT_EQ(ElectionsUntil(6000),
              (Transcript{"2290 ms: 4 is candidate in term 2", "2320 ms: 4 is leader in term 2"}));
}

TEST_F(RaftSuccession, WithWrongOrdersALeaderIsElectedWithinThreeTimeouts)
{
    for (int heartbeats = 1; heartbeats <= 50; ++heartbeats)
    {
        Begin();
        m_cluster->GetWorld().wrongOrder = 1;
        m_cluster->RunFor(heartbeats * Ms(100)); // each number ends with other orders
        m_cluster->Crash(1);
        Tell({2, 3, 4, 5}, 1, Health::CRASHED);
        m_cluster->RunFor(Ms(6000));
        EXPECT_NE(m_cluster->FindLeader(), NO_SERVER) << heartbeats;
    }
}

TEST_F(RaftSuccession, ALeaderThatIsSlowTransfersToTheFirstSuccessor)
{
    Begin();
    m_cluster->RunUntil(Ms(4000));
    Tell({1}, 1, Health::SLOW);
    EXPECT_EQ(ElectionsUntil(6000),
              (Transcript{"4075 ms: 4 is candidate in term 2", "4105 ms: 4 is leader in term 2"}));
}

TEST_F(RaftObservers, HalfOfThemSpeakForFollowersThatMissAHeartbeat)
{
    BeginWith({6, 7, 8, 9});
    m_cluster->Crash(9);
    EXPECT_EQ(AfterACrashSeenBy({6, 7}), m_early);
}

TEST_F(RaftObservers, FewerDoNotAndOtherServersDoNotCount)
{
    BeginWith({5, 6, 7, 8, 9});
    EXPECT_EQ(AfterACrashSeenBy({2, 6, 7}), m_byTimeout);
}

TEST_F(RaftObservers, OneNeverSpeaksAlone)
{
    BeginWith({6});
    EXPECT_EQ(AfterACrashSeenBy({6}), m_byTimeout);
}

TEST_F(RaftObservers, ThoseWithoutAVoteAreLeftOut)
{
    BeginWith({6, 7, 10, 11, 12});
    EXPECT_EQ(AfterACrashSeenBy({6, 7}), m_early);
}

TEST_F(RaftObservers, IfAllHaveCrashedTheElectionTimeoutReplacesTheLeader)
{
    BeginWith({7, 8, 9});
    for (const ServerId observer : {7, 8, 9})
    {
        m_cluster->Crash(observer);
    }
    EXPECT_EQ(AfterACrashSeenBy({}), m_byTimeout);
}

TEST_F(RaftObservers, NotEvenAllOfThemDeposeALeaderThatTheOthersHear)
{
    for (const bool areCutOff : {false, true})
    {
        BeginWith({6, 7, 8, 9});
        m_cluster->GetWorld().delayMax = Ms(45); // so that heartbeats are often a little late
        for (const ServerId observer : {6, 7, 8, 9})
        {
            m_cluster->SetCut(1, observer, areCutOff);
        }
        Tell({6, 7, 8, 9}, 1, Health::CRASHED);
        EXPECT_EQ(ElectionsUntil(30000), Transcript{}) << areCutOff;
    }
}

TEST_F(RaftObservers, OneThatLiesDoesNotDeposeALeaderWhoseHeartbeatsAreLostForAWhile)
{
    BeginWith({6, 7, 8, 9});
    Tell({6}, 1, Health::CRASHED);
    for (ServerId follower = 2; follower <= 9; ++follower)
    {
        m_cluster->SetCut(1, follower, true);
    }
    m_cluster->RunFor(Ms(700));
    m_cluster->HealAll();
    EXPECT_EQ(ElectionsUntil(10000), Transcript{});
}

TEST_F(RaftObservers, TheyShortenNoPromiseThatALeaseRestsOn)
{
    BeginWith({6, 7, 8, 9}, Ms(300));
    // The promises of the observers end at 2275 ms, and those of the others at 2375 ms.
    for (const ServerId observer : {6, 7, 8, 9})
    {
        m_cluster->SetCut(1, observer, true);
    }
    m_cluster->RunUntil(Ms(2100));
    EXPECT_EQ(AfterACrashSeenBy({6, 7, 8, 9}),
              (Transcript{"2375 ms: 4 is candidate in term 2", "2405 ms: 4 is leader in term 2"}));
}

} // namespace ns3::raft::test
