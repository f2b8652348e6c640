// SPDX-License-Identifier: MIT
// A leader whose transfers fail, as transcripts. One way takes 15 ms and a write none. Server 1
// leads, sends heartbeats at 60 ms past each 100, and prefers server 2. A transfer may take 1 s.

#include "raft-cluster.h"
#include "raft-test-support.h"

#include <algorithm>
#include <gtest/gtest.h>
#include <memory>

namespace ns3::raft::test
{

namespace
{

class RaftResignation : public ::testing::Test
{
  protected:
    using Transcript = std::vector<std::string>;

    /** Runs the servers for 4 s. */
    void Begin(ServerId servers, const char* policy = "successors")
    {
        std::vector<Config> configs;
        for (ServerId id = 1; id <= servers; ++id)
        {
            Config& config = configs.emplace_back(MakeConfig(id, servers));
            config.preVote = config.checkQuorum = config.leaderStickiness = true;
            config.policy =
                MakeElectionPolicy(policy, HealthPolicy::Replaced(), HealthPolicy::Avoided());
        }
        m_cluster = std::make_unique<Cluster>(std::move(configs), World{}, 1);
        for (ServerId id = 1; id <= servers; ++id)
        {
            m_cluster->FixRandom(id, 0.2 * (id - 1));
        }
        m_cluster->Start();
        m_cluster->Prefer(1, {2});
        m_cluster->RunUntil(Ms(4000));
        m_mark = m_cluster->GetTranscript().size();
    }

    /** The leader gets an entry that reaches no follower. */
    void LoseAnEntry()
    {
        m_cluster->LoseEntriesOf(1);
        m_cluster->Propose(1, "lost");
    }

    void ReportTheLeaderAsSlow()
    {
        m_cluster->Tell(1, Opinion{1, Health::SLOW});
    }

    /** @return the failed transfers and the new leaders since the last call, until this time */
    Transcript Until(double milliseconds)
    {
        m_cluster->RunUntil(Ms(milliseconds));
        Transcript lines;
        const Transcript& all = m_cluster->GetTranscript();
        std::copy_if(all.begin() + static_cast<std::ptrdiff_t>(m_mark),
                     all.end(),
                     std::back_inserter(lines),
                     [](const std::string& line) {
                         return line.find("fails to") != std::string::npos ||
                                line.find("is leader") != std::string::npos;
                     });
        m_mark = all.size();
        return lines;
    }

    std::unique_ptr<Cluster> m_cluster;
    std::size_t m_mark{0};
};

} // namespace

TEST_F(RaftResignation, ALeaderThatCannotCommitStepsDownAfterThreeTransfers)
{
    for (const char* policy : {"successors", "rank", "random"})
    {
        for (const ServerId servers : {3, 4, 5})
        {
            Begin(servers, policy);
            LoseAnEntry();
            ReportTheLeaderAsSlow();
            EXPECT_EQ(Until(20000),
                      (Transcript{"5060 ms: 1 fails to transfer to 2",
                                  "6060 ms: 1 fails to transfer to 2",
                                  "7060 ms: 1 fails to transfer to 2 and steps down",
                                  "7105 ms: 2 is leader in term 2"}))
                << policy << ", " << servers << " servers";
        }
    }
}

TEST_F(RaftResignation, TheFollowerWithTheLongestLogTakesOver)
{
    Begin(5);
    for (const ServerId id : {2, 3, 5})
    {
        m_cluster->SetCut(1, id, true);
    }
    m_cluster->Propose(1, "only for server 4");
    m_cluster->HealAll();
    LoseAnEntry();
    ReportTheLeaderAsSlow();
    Until(7000);
    EXPECT_EQ(Until(20000),
              (Transcript{"7060 ms: 1 fails to transfer to 2 and steps down",
                          "7105 ms: 4 is leader in term 2"}));
}

TEST_F(RaftResignation, TheOthersElectALeaderThoughItsLastMessageIsLostAndItsLogIsLongest)
{
    Begin(3);
    LoseAnEntry();
    ReportTheLeaderAsSlow();
    Until(7050);
    m_cluster->SetCut(1, 2, true);
    EXPECT_EQ(Until(7100), Transcript{"7060 ms: 1 fails to transfer to 2 and steps down"});
    m_cluster->SetCut(1, 2, false);
    EXPECT_EQ(Until(20000), Transcript{"8020 ms: 2 is leader in term 2"});
}

TEST_F(RaftResignation, ItLeadsAgainIfTheOthersCannotElectALeader)
{
    Begin(3);
    LoseAnEntry();
    ReportTheLeaderAsSlow();
    Until(7070);
    m_cluster->Crash(2);
    m_cluster->HealAll();
    m_cluster->Tell(1, Opinion{1, Health::HEALTHY});
    EXPECT_EQ(Until(20000), Transcript{"13120 ms: 1 is leader in term 2"});
}

TEST_F(RaftResignation, ASuccessorThatCatchesUpLateTakesOverWithAllEntries)
{
    Begin(3);
    LoseAnEntry();
    ReportTheLeaderAsSlow();
    EXPECT_EQ(Until(5500), Transcript{"5060 ms: 1 fails to transfer to 2"});
    EXPECT_FALSE(m_cluster->Propose(1, "later").accepted);
    m_cluster->HealAll();
    EXPECT_EQ(Until(20000), Transcript{"5665 ms: 2 is leader in term 2"});
    EXPECT_EQ(m_cluster->GetCore(2).GetLog().GetEntry(2), MakeCommand(1, "lost"));
}

TEST_F(RaftResignation, ASuccessorThatIsSuspectedMeanwhileIsNotAskedAgain)
{
    Begin(5);
    LoseAnEntry();
    ReportTheLeaderAsSlow();
    Until(4500);
    m_cluster->Crash(2);
    m_cluster->Tell(1, Opinion{2, Health::CRASHED});
    EXPECT_EQ(Until(20000),
              (Transcript{"5060 ms: 1 fails to transfer to 2",
                          "6060 ms: 1 fails to transfer to 3",
                          "7060 ms: 1 fails to transfer to 3 and steps down",
                          "7105 ms: 3 is leader in term 2"}));
}

TEST_F(RaftResignation, ALeaderThatCommitsStays)
{
    Config config = MakeConfig(1, 3);
    config.policy = std::make_shared<SuccessorPolicy>();
    Driver leader = Driver::AsLeader(config, 1);
    leader.Step({leader.now, 0, Opinion{1, Health::SLOW}});
    int failed = 0;
    for (int at = 1100; at <= 12000; at += 100)
    {
        leader.now = Ms(at);
        for (const ServerId follower : {2, 3}) // both have all entries, but do not take over
        {
            leader.Receive(follower, 1, AppendEntriesReply{true, 1, 1, 0, 0, 0});
        }
        failed += leader.Tick(leader.now).failedTransfer ? 1 : 0;
    }
    EXPECT_EQ(failed, 5) << "at 4000, 6000, 8000, 10000 and 12000 ms";
    EXPECT_EQ(leader.core.GetRole(), Role::LEADER);
}

TEST_F(RaftResignation, ALeaderStaysIfTheOthersAreNoMajority)
{
    Begin(3);
    m_cluster->Crash(3);
    LoseAnEntry();
    ReportTheLeaderAsSlow();
    EXPECT_EQ(Until(12000),
              (Transcript{"5060 ms: 1 fails to transfer to 2",
                          "7060 ms: 1 fails to transfer to 2",
                          "9060 ms: 1 fails to transfer to 2",
                          "11060 ms: 1 fails to transfer to 2"}));
}

TEST_F(RaftResignation, ALeaderStaysWhileAllDisksHang)
{
    Begin(3);
    for (const ServerId id : {1, 2, 3})
    {
        m_cluster->StallDisk(id, std::chrono::seconds(20));
    }
    m_cluster->Propose(1, "not stored");
    ReportTheLeaderAsSlow();
    EXPECT_EQ(Until(10000),
              (Transcript{"5060 ms: 1 fails to transfer to 2",
                          "7060 ms: 1 fails to transfer to 2",
                          "9060 ms: 1 fails to transfer to 2"}));
}

TEST_F(RaftResignation, TransfersOfAnOperatorDoNotCount)
{
    Begin(3);
    LoseAnEntry();
    for (int at = 4000; at < 12000; at += 1100)
    {
        m_cluster->Transfer(1, 2);
        EXPECT_EQ(Until(at + 1100), Transcript{});
    }
    EXPECT_EQ(m_cluster->FindLeader(), 1U);
}

} // namespace ns3::raft::test
