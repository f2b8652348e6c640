// What a voter has promised to a leader by its answer, and what a joining server must not do.

#include "raft-lockstep.h"
#include "raft-test-support.h"

#include <gtest/gtest.h>

namespace ns3::raft::test
{

namespace
{

using Kind = ChangeMembership::Kind;

Config
Careful(ServerId id, uint32_t n)
{
    Config config = MakeConfig(id, n);
    config.preVote = config.checkQuorum = config.leaderStickiness = true;
    return config;
}

bool
GrantsIn(const Update& update)
{
    bool granted = false;
    for (const Outgoing& outgoing : update.messages)
    {
        const auto* reply = std::get_if<RequestVoteReply>(&outgoing.message.body);
        granted = granted || (reply && reply->granted);
    }
    return granted;
}

} // namespace

TEST(RaftPromise, OutlivesTheTermInWhichItWasGiven)
{
    Config config = Careful(1, 3);
    config.readMode = ReadMode::LEASE;
    Driver voter(config, MakeDurable(1, NO_SERVER, {1}));
    voter.Tick(Ms(1100));
    ASSERT_EQ(voter.core.GetRole(), Role::PRE_CANDIDATE);
    voter.Receive(2, 1, AppendEntries{1, 1, 0, {}, 7}); // the leader may count on this until 2100
    voter.now = Ms(1110);
    EXPECT_TRUE(voter.Receive(3, 2, RequestVote{1, 1}).messages.empty());
    voter.now = Ms(1120);
    voter.Receive(3, 2, RequestVoteReply{false, true}); // a late refusal raises the term
    voter.Persist();
    ASSERT_EQ(voter.core.GetTerm(), 2U);
    voter.now = Ms(1210);
    EXPECT_FALSE(GrantsIn(voter.Receive(3, 2, RequestVote{1, 1}))) << "110 ms after the leader";
    voter.now = Ms(2110);
    EXPECT_TRUE(GrantsIn(voter.Receive(3, 2, RequestVote{1, 1}))) << "the promise is over";
}

TEST(RaftPromise, OfARestartedVoterHoldsInWhateverTermItIs)
{
    Config config = Careful(1, 3);
    config.readMode = ReadMode::LEASE;
    Driver voter(config, MakeDurable(2, NO_SERVER, {1}));
    voter.Tick(Ms(0));
    voter.now = Ms(500);
    EXPECT_FALSE(GrantsIn(voter.Receive(3, 2, RequestVote{1, 1})));
    voter.now = Ms(1000);
    EXPECT_TRUE(GrantsIn(voter.Receive(3, 2, RequestVote{1, 1})));
}

TEST(RaftPromise, IsNotShortenedByAPolicyThatComesWithARestart)
{
    Config config = Careful(1, 3);
    config.readMode = ReadMode::LEASE;
    config.policy = std::make_shared<SuccessorPolicy>();
    config.leastPromise = Ms(100);
    Driver voter(config, MakeDurable(1, NO_SERVER, {1}));
    voter.Receive(2, 1, AppendEntries{1, 1, 0, {}, 7});
    voter.Step(Event{Ms(50), 0, Opinion{2, Health::CRASHED}});
    voter.now = Ms(999);
    EXPECT_FALSE(GrantsIn(voter.Receive(3, 2, RequestVote{1, 1})));
    voter.now = Ms(1000);
    EXPECT_TRUE(GrantsIn(voter.Receive(3, 2, RequestVote{1, 1})));
}

TEST(RaftPromise, OfAMajorityIsAllThatALeaseRestsOn)
{
    const struct
    {
        std::optional<Duration> second;
        std::optional<Duration> third;
        Duration lease;
    } cases[] = {{std::nullopt, std::nullopt, Ms(800)}, // the implied promise
                 {Ms(500), Ms(500), Ms(500)},
                 {Ms(200), Ms(600), Ms(600)},
                 {Ms(9000), Ms(9000), Ms(1000)}}; // the leader's own timeout

    for (const auto& c : cases)
    {
        Config config = Careful(1, 3);
        config.readMode = ReadMode::LEASE;
        config.preVote = false;
        config.impliedPromise = Ms(800);
        Driver leader = Driver::AsLeader(config, 1); // sends round 1 at 1000 ms
        const AppendEntriesReply answer{true, 1, 1, 0, 0, 1};
        leader.Step(Event{Ms(1010), 0, Receive{Message{2, 1, 1, answer, c.second}}});
        leader.Step(Event{Ms(1010), 0, Receive{Message{3, 1, 1, answer, c.third}}});
        EXPECT_EQ(leader.Step(Event{Ms(999) + c.lease, 0, Read{1}}).reads.size(), 1U);
        EXPECT_TRUE(leader.Step(Event{Ms(1000) + c.lease, 0, Read{2}}).reads.empty());
    }
}

TEST(RaftPromise, IsStatedUnlessItIsTheImpliedOne)
{
    const struct
    {
        ReadMode mode;
        bool acts;
        Duration implied;
        std::optional<Duration> stated;
    } cases[] = {{ReadMode::INDEX, true, Ms(0), std::nullopt},
                 {ReadMode::LEASE, false, Ms(1000), std::nullopt},
                 {ReadMode::LEASE, false, Ms(3000), Ms(1000)},
                 {ReadMode::LEASE, true, Ms(1000), Ms(500)},
                 {ReadMode::INDEX, false, Ms(1000), Ms(0)}};

    for (const auto& c : cases)
    {
        Config config = Careful(1, 3);
        config.readMode = c.mode;
        config.policy = c.acts ? std::make_shared<SuccessorPolicy>() : nullptr;
        config.leastPromise = Ms(500);
        config.impliedPromise = c.implied;
        Driver voter(config, MakeDurable(1, NO_SERVER, {1}));
        const Update& update = voter.Receive(2, 1, AppendEntries{1, 1, 0, {}, 7});
        EXPECT_EQ(update.messages.at(0).message.promise, c.stated);
    }
}

TEST(RaftJoiner, ALearnerThatNeededOneSlowRoundIsPromotableInAnIdleCluster)
{
    Driver driver = Driver::AsLeader(3, 1);
    const auto holds = [](Index index) { return AppendEntriesReply{true, index, index, 0, 0, 0}; };
    driver.Receive(2, 1, holds(1));
    driver.Step(Event{driver.now, 0, ChangeMembership{Kind::ADD_LEARNER, 4}});
    driver.Persist();
    driver.Receive(2, 1, holds(2));
    driver.Tick(Ms(1100));
    driver.Receive(4, 1, AppendEntriesReply{true, 0, 1, 0, 0, 0}); // a round begins: up to 2
    driver.now = Ms(2150);
    driver.Receive(4, 1, holds(2)); // took 1050 ms, but nothing is left to send
    EXPECT_TRUE(driver.core.HasCaughtUp(4));
}

TEST(RaftJoiner, TakesNoSnapshotFromBeforeItKnewTheMembers)
{
    Lockstep servers(std::vector<Config>{Careful(1, 3), Careful(2, 3), Careful(3, 3)});
    servers.Elect(1);
    servers.Pass(Ms(3500));
    ServerId leader = NO_SERVER;
    for (ServerId id = 1; id <= 3; ++id)
    {
        leader = servers.Core(id).GetRole() == Role::LEADER ? id : leader;
    }
    ASSERT_NE(leader, NO_SERVER);
    for (int i = 0; i < 5; ++i)
    {
        servers.Propose(leader, "x");
    }
    servers.Deliver();
    servers.Start(Careful(4, 0));
    ASSERT_TRUE(servers.Change(leader, Kind::ADD_LEARNER, 4).accepted);
    servers.Pass(Ms(300));
    servers.Do(4, Compact{3, std::make_shared<const std::string>("state")});
    EXPECT_EQ(servers.Disk(4).snapshot.lastIndex, 0U) << "no follower could use it";
    const Index index = servers.Core(4).GetCommitIndex();
    ASSERT_GE(index, servers.Core(4).GetMembershipIndex());
    servers.Do(4, Compact{index, std::make_shared<const std::string>("state")});
    EXPECT_EQ(servers.Disk(4).snapshot.lastIndex, index);
}

} // namespace ns3::raft::test
