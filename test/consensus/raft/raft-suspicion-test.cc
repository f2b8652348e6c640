// Failure detectors that drive whole clusters in virtual time. One way takes 15 ms and a write
// none.

#include "raft-cluster.h"
#include "raft-test-support.h"

#include <gtest/gtest.h>
#include <memory>
#include <random>

namespace ns3::raft::test
{

namespace
{

using Lines = std::vector<std::string>;

/** Server i's place in the range of timeouts is i - 1 fifths, unless the policy ranks. */
Cluster
MakeCluster(uint32_t n, std::shared_ptr<const ElectionPolicy> policy)
{
    std::vector<Config> configs;
    for (ServerId id = 1; id <= n; ++id)
    {
        configs.push_back(MakeConfig(id, n));
        configs.back().preVote = configs.back().checkQuorum = true;
        configs.back().leaderStickiness = true;
        configs.back().policy = policy;
    }
    Cluster cluster(std::move(configs), World{}, 1);
    for (ServerId id = 1; id <= n; ++id)
    {
        cluster.FixRandom(id, 0.2 * (id - 1));
    }
    cluster.Start();
    return cluster;
}

void
TellAll(Cluster& cluster, ServerId about, Health health)
{
    for (ServerId id = 1; id <= cluster.GetSize(); ++id)
    {
        cluster.Tell(id, Opinion{about, health});
    }
}

Lines
Since(const Cluster& cluster, std::size_t mark)
{
    const Lines& all = cluster.GetTranscript();
    return Lines(all.begin() + static_cast<std::ptrdiff_t>(mark), all.end());
}

} // namespace

TEST(RaftSuspicion, OfACrashedLeaderReplacesTheElectionTimeout)
{
    Cluster cluster = MakeCluster(3, std::make_shared<HealthPolicy>());
    cluster.RunUntil(Ms(1990));
    cluster.Crash(1);
    cluster.RunUntil(Ms(2100));
    const std::size_t mark = cluster.GetTranscript().size();
    TellAll(cluster, 1, Health::CRASHED);
    cluster.RunUntil(Ms(2400));
    EXPECT_EQ(Since(cluster, mark),
              (Lines{"2300 ms: 2 is pre-candidate in term 1",
                     "2330 ms: 2 is candidate in term 2",
                     "2345 ms: 3 is follower in term 2",
                     "2345 ms: 3 votes for 2 in term 2",
                     "2360 ms: 2 is leader in term 2",
                     "2375 ms: 3 is follower in term 2 of 2",
                     "2390 ms: 2 commits 2"}));
}

TEST(RaftSuspicion, OfAllAtTheSameMomentSplitsNoVotes)
{
    Cluster cluster = MakeCluster(5, std::make_shared<HealthPolicy>());
    cluster.RunUntil(Ms(2000));
    for (ServerId id = 1; id <= 5; ++id)
    {
        cluster.FixRandom(id, 0); // no delay keeps them apart
    }
    cluster.Crash(1);
    TellAll(cluster, 1, Health::CRASHED);
    cluster.RunFor(Ms(61)); // a round trip for pre-votes and one for votes
    EXPECT_EQ(cluster.FindLeader(), 2U);
    EXPECT_EQ(cluster.GetCore(2).GetTerm(), 2U);
}

TEST(RaftSuspicion, OfOneServerAloneDisturbsNobody)
{
    Cluster cluster = MakeCluster(3, std::make_shared<HealthPolicy>());
    cluster.RunUntil(Ms(2000));
    const Term term = cluster.GetCore(1).GetTerm();
    cluster.Tell(3, Opinion{1, Health::CRASHED}); // for good, and wrongly
    for (int i = 0; i < 100; ++i)
    {
        EXPECT_TRUE(cluster.Propose(1, "x").accepted);
        cluster.RunFor(Ms(100));
    }
    EXPECT_EQ(cluster.FindLeader(), 1U);
    EXPECT_EQ(cluster.GetCore(3).GetTerm(), term);
    EXPECT_GE(cluster.GetCore(3).GetCommitIndex(), 99U) << "it follows nevertheless";
    EXPECT_GT(cluster.GetTally().overthrows, 5U) << "it did ask";
}

TEST(RaftSuspicion, RanksLetTheFittestStandFirst)
{
    Cluster cluster = MakeCluster(5, std::make_shared<RankPolicy>());
    cluster.RunUntil(Ms(3000));
    const ServerId leader = cluster.FindLeader();
    ASSERT_EQ(leader, 1U);
    TellAll(cluster, 2, Health::SLOW);
    cluster.Crash(1);
    TellAll(cluster, 1, Health::CRASHED);
    cluster.RunFor(Ms(200));
    EXPECT_EQ(cluster.FindLeader(), 3U);
    EXPECT_EQ(cluster.GetCore(5).GetTerm(), 2U) << "the first election was enough";
}

TEST(RaftSuspicion, ALeaderThatIsSlowHandsOverOnceAndToWhoIsNot)
{
    Cluster cluster = MakeCluster(3, std::make_shared<HealthPolicy>());
    cluster.RunUntil(Ms(4000));
    TellAll(cluster, 2, Health::SLOW);
    cluster.Tell(1, Opinion{1, Health::SLOW}); // the leader notices by itself
    cluster.RunFor(Ms(200));
    EXPECT_EQ(cluster.FindLeader(), 3U);
    EXPECT_EQ(cluster.GetTally().handovers, 1U);
    cluster.RunFor(Ms(20000));
    EXPECT_EQ(cluster.FindLeader(), 3U);
    EXPECT_EQ(cluster.GetTally().elections, 2U);
}

TEST(RaftSuspicion, OfALeaderThatGoesOnWritingReplacesItAtOnceAndForGood)
{
    for (const Health health : {Health::SLOW, Health::PRE_FAILURE})
    {
        Cluster cluster = MakeCluster(5, std::make_shared<HealthPolicy>());
        cluster.RunUntil(Ms(4000));
        ASSERT_EQ(cluster.FindLeader(), 1U);
        for (ServerId id = 2; id <= 5; ++id)
        {
            cluster.Tell(id, Opinion{1, health}); // all but the leader itself notice
        }
        Index written = 0;
        for (int i = 0; i < 2000; ++i) // 10 s
        {
            const ServerId leader = cluster.FindLeader();
            written += leader != NO_SERVER && cluster.Propose(leader, "x").accepted ? 1 : 0;
            cluster.RunFor(Ms(5));
        }
        EXPECT_NE(cluster.FindLeader(), 1U);
        EXPECT_EQ(cluster.GetTally().elections, 2U) << "the first one, and one more";
        EXPECT_GT(written, 1900U) << "the others came within half a second without a leader";
    }
}

TEST(RaftSuspicion, APartitionedServerComesBackWithoutAnElection)
{
    Cluster cluster = MakeCluster(3, std::make_shared<HealthPolicy>());
    cluster.RunUntil(Ms(2000));
    for (const ServerId other : {1U, 2U})
    {
        cluster.SetCut(3, other, true);
        cluster.SetCut(other, 3, true);
        cluster.Tell(3, Opinion{other, Health::CRASHED});
        cluster.Tell(other, Opinion{3, Health::PARTITIONED});
    }
    cluster.RunFor(Ms(10000));
    cluster.HealAll();
    cluster.RunFor(Ms(3000)); // nobody has changed his mind yet
    EXPECT_EQ(cluster.FindLeader(), 1U);
    EXPECT_EQ(cluster.GetCore(3).GetTerm(), 1U);
    EXPECT_EQ(cluster.GetTally().elections, 1U);
}

TEST(RaftSuspicion, OfEverybodyAtRandomStopsNoProgressForGood)
{
    for (const bool ranked : {false, true})
    {
        std::shared_ptr<const ElectionPolicy> policy = std::make_shared<HealthPolicy>();
        if (ranked)
        {
            policy = std::make_shared<RankPolicy>();
        }
        Cluster cluster = MakeCluster(5, policy);
        std::mt19937_64 dice(7);
        for (int i = 0; i < 3000; ++i)
        {
            const auto observer = static_cast<ServerId>(1 + dice() % 5);
            const auto about = static_cast<ServerId>(1 + dice() % 5);
            // No detector finds a server byzantine: that takes a proof, and is never withdrawn.
            const auto health = static_cast<Health>(dice() % 6);
            cluster.Tell(observer,
                         Opinion{about, health == Health::BYZANTINE ? Health::HEALTHY : health});
            cluster.RunFor(Ms(10));
        }
        EXPECT_GT(cluster.GetTally().overthrows, 20U);
        for (ServerId id = 1; id <= 5; ++id)
        {
            TellAll(cluster, id, Health::HEALTHY);
        }
        cluster.RunFor(Ms(2 * 2000)); // twice the upper election timeout
        const ServerId leader = cluster.FindLeader();
        ASSERT_NE(leader, NO_SERVER);
        const ProposalResult result = cluster.Propose(leader, "x");
        ASSERT_TRUE(result.accepted);
        cluster.RunFor(Ms(200));
        EXPECT_GE(cluster.GetCore(leader).GetCommitIndex(), result.index);
    }
}

TEST(RaftSuspicion, APolicyOfOnesOwnNeedsThreeAnswers)
{
    // Only silence counts, and whoever is at home in the region of servers 4 and 5 stands first.
    class HomeFirst : public ElectionPolicy
    {
      public:
        const char* WhyReplace(Health leader) const override
        {
            return leader == Health::CRASHED ? "the leader is silent" : nullptr;
        }

        const char* WhyAvoid(Health /* server */) const override
        {
            return nullptr;
        }

        double PlaceInRange(const RaftCore& core, double random) const override
        {
            return (core.GetId() >= 4 ? 0 : 0.5) + random / 2;
        }
    };

    Cluster cluster = MakeCluster(5, std::make_shared<HomeFirst>());
    cluster.RunUntil(Ms(3000));
    EXPECT_EQ(cluster.FindLeader(), 4U);
}

} // namespace ns3::raft::test
