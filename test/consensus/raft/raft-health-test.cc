// What servers do about the health of others: each rule by itself, at one server.

#include "raft-test-support.h"

#include <algorithm>
#include <gtest/gtest.h>
#include <memory>
#include <set>
#include <string_view>

namespace ns3::raft::test
{

namespace
{

const std::set<Health> ALL{Health::PRE_FAILURE,
                           Health::CRASHED,
                           Health::BYZANTINE,
                           Health::PARTITIONED,
                           Health::SLOW};

Config
Minding(uint32_t n, std::shared_ptr<const ElectionPolicy> policy = nullptr)
{
    Config config = MakeConfig(1, n);
    config.leaderStickiness = config.checkQuorum = true;
    config.policy = policy ? std::move(policy) : std::make_shared<HealthPolicy>(ALL, ALL);
    return config;
}

const Update&
Tell(Driver& driver, ServerId about, Health health)
{
    return driver.Step(Event{driver.now, driver.random, Opinion{about, health}});
}

/** A server that has just heard from leader 2 of term 1, at 100 ms. */
Driver
MakeFollower(Config config)
{
    Driver driver(std::move(config), MakeDurable(1, NO_SERVER, {1}));
    driver.now = Ms(100);
    driver.Receive(2, 1, AppendEntries{1, 1, 1, {}, 1});
    driver.Persist();
    return driver;
}

bool
Grants(const Update& update)
{
    return !update.messages.empty() && OnlyMessageTo<RequestVoteReply>(update, 3).granted;
}

AppendEntriesReply
Holds(Index index, uint64_t round = 0)
{
    return AppendEntriesReply{true, index, index, 0, 0, round};
}

} // namespace

TEST(RaftHealth, OnlyWhoSuspectsTheLeaderItselfVotesBeforeTheTimeout)
{
    const struct
    {
        ServerId about;
        Health health;
        bool votes;
    } cases[] = {{2, Health::CRASHED, true},
                 {2, Health::SLOW, true},
                 {2, Health::HEALTHY, false},
                 {4, Health::CRASHED, false}};

    for (const bool preVote : {true, false})
    {
        for (const auto& c : cases)
        {
            Driver voter = MakeFollower(Minding(5));
            Tell(voter, c.about, c.health);
            EXPECT_EQ(Grants(voter.Receive(3, 2, RequestVote{1, 1, preVote})), c.votes)
                << c.about << " " << static_cast<int>(c.health) << " " << preVote;
        }
    }
}

TEST(RaftHealth, WithoutAPolicyOpinionsAreIgnored)
{
    Config config = Minding(5);
    config.policy = nullptr;
    Driver voter = MakeFollower(config);
    const TimePoint before = voter.Tick(Ms(150)).deadline;
    EXPECT_EQ(Tell(voter, 2, Health::CRASHED).deadline, before);
    EXPECT_FALSE(Grants(voter.Receive(3, 2, RequestVote{1, 1, true})));
}

TEST(RaftHealth, TheLeastPromiseHoldsWhateverIsThoughtOfTheLeader)
{
    Config config = Minding(5);
    config.leastPromise = Ms(300);
    Driver voter = MakeFollower(config);
    Tell(voter, 2, Health::CRASHED);
    voter.now = Ms(399);
    EXPECT_FALSE(Grants(voter.Receive(3, 2, RequestVote{1, 1, true})));
    voter.now = Ms(400);
    EXPECT_TRUE(Grants(voter.Receive(3, 2, RequestVote{1, 1, true})));
}

TEST(RaftHealth, ALeaseRestsOnTheLeastPromiseAlone)
{
    Config config = Minding(3);
    config.readMode = ReadMode::LEASE;
    config.leastPromise = config.impliedPromise = Ms(300);
    Driver leader = Driver::AsLeader(config, 1);
    leader.Receive(2, 1, Holds(1, 1)); // answers the round that was sent at 1000 ms
    leader.now = Ms(1299);
    EXPECT_EQ(leader.Step(Event{leader.now, 0, Read{1}}).reads.size(), 1U);
    leader.now = Ms(1300);
    EXPECT_TRUE(leader.Step(Event{leader.now, 0, Read{2}}).reads.empty()) << "waits for a round";
}

TEST(RaftHealth, ASuspicionStartsAPreVoteOnceAMinimumTimeoutAndRaisesNoTerm)
{
    Driver driver = MakeFollower(Minding(5));
    driver.random = 0.1;
    EXPECT_EQ(Tell(driver, 2, Health::CRASHED).deadline, Ms(200)) << "after the random delay";
    const Update& first = driver.Tick(Ms(200));
    ASSERT_EQ(first.roleChanges.size(), 1U);
    EXPECT_STREQ(first.roleChanges[0].reason, "the leader is silent");
    EXPECT_EQ(driver.core.GetRole(), Role::PRE_CANDIDATE);
    EXPECT_EQ(driver.core.GetLeader(), 2U) << "clients are still sent there";
    EXPECT_TRUE(OnlyMessageTo<RequestVote>(first, 3).preVote);
    driver.Receive(2, 1, AppendEntries{1, 1, 1, {}, 2}); // it lives, and the others know
    int starts = 0;
    for (int at = 210; at <= 5200; at += 10)
    {
        driver.now = Ms(at);
        starts += static_cast<int>(driver.Tick(driver.now).roleChanges.size());
        driver.Receive(2, 1, AppendEntries{1, 1, 1, {}, 3});
    }
    EXPECT_EQ(starts, 4) << "each 1000 ms and the delay of 100 ms";
    EXPECT_EQ(driver.core.GetTerm(), 1U);
    Tell(driver, 2, Health::HEALTHY);
    EXPECT_EQ(driver.core.GetRole(), Role::FOLLOWER);
    EXPECT_EQ(driver.core.GetLeader(), 2U);
}

TEST(RaftHealth, TheHardTimeoutStays)
{
    Driver driver = MakeFollower(Minding(5));
    driver.Tick(Ms(1099));
    EXPECT_EQ(driver.core.GetRole(), Role::FOLLOWER);
    driver.Tick(Ms(1100));
    EXPECT_EQ(driver.core.GetRole(), Role::CANDIDATE) << "whatever a detector says or doesn't";
}

TEST(RaftHealth, ACandidatesOwnVoteIsBoundByItsPromise)
{
    Config config = Minding(3);
    config.leastPromise = Ms(300);
    Driver driver = MakeFollower(config);
    EXPECT_GT(Tell(driver, 2, Health::CRASHED).deadline, Ms(400)) << "stands after its promise";
    driver.Tick(Ms(401));
    ASSERT_EQ(driver.core.GetRole(), Role::PRE_CANDIDATE);
    driver.Receive(2, 1, AppendEntries{1, 1, 1, {}, 2}); // this answer may be worth a lease
    driver.Receive(3, 2, RequestVoteReply{true, true});
    EXPECT_EQ(driver.core.GetRole(), Role::PRE_CANDIDATE);
    EXPECT_EQ(driver.core.GetTerm(), 1U);
}

TEST(RaftHealth, APreCandidateYieldsOnceToOneThatComesFirst)
{
    Config config = Minding(5);
    config.id = 3;
    config.preVote = true;
    const auto yieldsTo = [&](ServerId other, const RequestVote& request) {
        Driver driver(config, MakeDurable(1, NO_SERVER, {1}));
        driver.Tick(Ms(1000));
        driver.Receive(other, 2, request);
        const bool yields = driver.core.GetRole() == Role::FOLLOWER;
        driver.Tick(Ms(2000));
        driver.Receive(other, 2, request); // it may never get a majority
        EXPECT_EQ(driver.core.GetRole(), Role::PRE_CANDIDATE);
        return yields;
    };
    EXPECT_TRUE(yieldsTo(1, RequestVote{1, 1, true}));
    EXPECT_FALSE(yieldsTo(4, RequestVote{1, 1, true}));
    EXPECT_TRUE(yieldsTo(4, RequestVote{2, 1, true})) << "a longer log";
    EXPECT_FALSE(yieldsTo(1, RequestVote{0, 0, true})) << "a shorter log";
}

TEST(RaftHealth, AnUnfitCandidateHasToWaitForFitterOnesAndALiarForGood)
{
    const struct
    {
        Health health;
        bool preVote;
        int at; // ms; the leader was heard of at 100 ms, and timeouts are up to 2000 ms
        bool votes;
    } cases[] = {{Health::SLOW, true, 2099, false},
                 {Health::SLOW, true, 2100, true},
                 {Health::SLOW, false, 1200, true},
                 {Health::PRE_FAILURE, true, 1200, false},
                 {Health::PARTITIONED, true, 1200, false},
                 {Health::HEALTHY, true, 1200, true},
                 {Health::BYZANTINE, true, 9000, false},
                 {Health::BYZANTINE, false, 9000, false}};

    for (const auto& c : cases)
    {
        Driver voter = MakeFollower(Minding(5));
        Tell(voter, 3, c.health);
        voter.now = Ms(c.at);
        EXPECT_EQ(Grants(voter.Receive(3, 2, RequestVote{1, 1, c.preVote})), c.votes)
            << static_cast<int>(c.health) << " " << c.preVote << " " << c.at;
    }
}

TEST(RaftHealth, AProvenLiarGetsNoVoteWhateverADetectorThinksOfItLater)
{
    const std::set<Health> lies{Health::BYZANTINE};
    for (const Health later : {Health::HEALTHY, Health::CRASHED, Health::SLOW})
    {
        Driver voter = MakeFollower(Minding(5, std::make_shared<HealthPolicy>(ALL, lies)));
        Tell(voter, 3, Health::CRASHED);
        Tell(voter, 3, Health::BYZANTINE);
        Tell(voter, 3, Health::CRASHED);
        Tell(voter, 3, later);
        voter.now = Ms(9000);
        EXPECT_FALSE(Grants(voter.Receive(3, 2, RequestVote{1, 1, false})))
            << static_cast<int>(later);
    }
}

TEST(RaftHealth, ALeaderTakesNoTermFromALiarWhileAMajorityAnswers)
{
    Driver leader = Driver::AsLeader(Minding(3, std::make_shared<HealthPolicy>()), 1);
    Tell(leader, 3, Health::BYZANTINE);
    leader.now = Ms(2800);
    leader.Receive(2, 1, Holds(1));
    leader.Receive(3, 7, Holds(1));
    EXPECT_EQ(leader.core.GetRole(), Role::LEADER);
    EXPECT_EQ(leader.core.GetTerm(), 1U);

    leader.now = Ms(3800);
    leader.Receive(3, 7, Holds(1));
    EXPECT_EQ(leader.core.GetTerm(), 7U) << "server 2 is silent, so the liar is needed";
}

TEST(RaftHealth, ByDefaultALiarGetsAVoteOnlyIfTheCorrectServersElectNoLeader)
{
    const auto grants = [](bool isLeaderSuspected, int at) {
        Config config = Minding(3, std::make_shared<HealthPolicy>());
        config.preVote = true;
        Driver voter = MakeFollower(config);
        Tell(voter, 3, Health::BYZANTINE);
        voter.Tick(Ms(1100)); // its election timeout passes
        Tell(voter, 2, isLeaderSuspected ? Health::CRASHED : Health::HEALTHY);
        voter.now = Ms(at);
        return Grants(voter.Receive(3, 2, RequestVote{1, 1, false}));
    };
    EXPECT_FALSE(grants(false, 2099));
    EXPECT_TRUE(grants(false, 2100)) << "the longest election timeout has passed";
    EXPECT_TRUE(grants(true, 1200)) << "the correct servers are no majority";
}

TEST(RaftHealth, ALeaderThatLiesAndFallsSilentIsReplacedForItsSilence)
{
    const auto policy =
        std::make_shared<HealthPolicy>(HealthPolicy::Replaced(), HealthPolicy::Avoided());
    Driver follower = MakeFollower(Minding(5, policy));
    const TimePoint patient = Tell(follower, 2, Health::BYZANTINE).deadline;
    EXPECT_LT(Tell(follower, 2, Health::CRASHED).deadline, patient);
    EXPECT_EQ(Tell(follower, 2, Health::HEALTHY).deadline, patient);
}

TEST(RaftHealth, ALeaderThatIsAboutToFailHandsOverToTheHealthiestVoterWithAllThatIsCommitted)
{
    Driver leader = Driver::AsLeader(Minding(5), 1);
    leader.now = Ms(2800);
    for (const ServerId peer : {2U, 4U, 5U})
    {
        leader.Receive(peer, 1, Holds(1)); // 3 has nothing yet
    }
    Tell(leader, 2, Health::SLOW);
    Tell(leader, 1, Health::PRE_FAILURE);
    leader.Tick(Ms(2900));
    EXPECT_FALSE(leader.core.IsTransferring()) << "it was elected at 1000 ms";
    const Update& update = leader.Tick(Ms(3000));
    ASSERT_EQ(update.actions.size(), 1U);
    EXPECT_EQ(update.actions[0].server, 4U);
    EXPECT_STREQ(update.actions[0].why, "the leader is about to fail");
    EXPECT_TRUE(leader.core.IsTransferring());
}

TEST(RaftHealth, ALeaderThatExpectsAPauseTransfersToAHealthyHeirThatAnswers)
{
    const auto stays = std::make_shared<HealthPolicy>(std::set{Health::CRASHED}, ALL);

    const struct
    {
        const char* what;
        std::shared_ptr<const ElectionPolicy> policy;
        int at;
        ServerId heir;
        bool transfers;
    } cases[] = {{"as asked", nullptr, 3000, 2, true},
                 {"it was elected at 1000 ms", nullptr, 2900, 2, false},
                 {"the heir is slow", nullptr, 3000, 3, false},
                 {"the heir has not answered lately", nullptr, 3000, 4, false},
                 {"the heir lacks what is committed", nullptr, 3000, 5, false},
                 {"the heir is no member", nullptr, 3000, 9, false},
                 {"the policy replaces only crashed leaders", stays, 3000, 2, false}};

    for (const auto& each : cases)
    {
        Driver leader = Driver::AsLeader(Minding(5, each.policy), 1);
        leader.now = Ms(each.at);
        leader.Receive(2, 1, Holds(1));
        leader.Receive(3, 1, Holds(1));
        leader.Receive(5, 1, Holds(0));
        Tell(leader, 3, Health::SLOW);
        leader.Step(Event{leader.now, 0, AdvisedTransfer{each.heir}});
        EXPECT_EQ(leader.core.IsTransferring(), each.transfers) << each.what;
    }
}

TEST(RaftHealth, ATransferWithACauseIsAnAdviceThatThePolicyMayRefuse)
{
    for (const auto& [at, transfers] : {std::pair(2900, false), {3000, true}})
    {
        Driver leader = Driver::AsLeader(Minding(3), 1);
        leader.now = Ms(at);
        leader.Receive(2, 1, Holds(1));
        leader.Step(Event{leader.now, 0, AdvisedTransfer{2}});
        EXPECT_EQ(leader.core.IsTransferring(), transfers) << "at " << at << " ms";
    }
}

TEST(RaftHealth, CandidatesSpreadOverTenRoundsWhereTheOpinionTellsThem)
{
    const auto standsAt = [](Duration round) {
        Driver follower = MakeFollower(Minding(5));
        return follower.Step(Event{follower.now, 0.5, Opinion{2, Health::CRASHED, round}}).deadline;
    };
    EXPECT_EQ(standsAt(std::chrono::milliseconds(2)), Ms(110));
    EXPECT_EQ(standsAt(Duration(0)), Ms(600)) << "half of the range of the election timeout";
    EXPECT_EQ(standsAt(std::chrono::milliseconds(300)), Ms(600)) << "and never more";
}

TEST(RaftHealth, ALeaderStaysWhereTheOnlyHealthyVoterLacksWhatIsCommitted)
{
    Driver leader = Driver::AsLeader(Minding(3), 1);
    leader.now = Ms(2900);
    leader.Receive(2, 1, Holds(1));
    Tell(leader, 2, Health::SLOW);
    Tell(leader, 1, Health::SLOW);
    leader.Tick(Ms(3000));
    EXPECT_FALSE(leader.core.IsTransferring());
    leader.Receive(3, 1, Holds(1));
    leader.Tick(Ms(3100));
    EXPECT_TRUE(leader.core.IsTransferring());
}

TEST(RaftHealth, ALeaderThatAMajorityWouldReplaceHandsOver)
{
    Driver leader = Driver::AsLeader(Minding(5), 1);
    leader.now = Ms(4000);
    for (const ServerId peer : {2U, 3U, 4U, 5U})
    {
        leader.Receive(peer, 1, Holds(1));
        Tell(leader, peer, Health::SLOW); // as it looks to one that is slow itself
    }
    const auto asks = [&](ServerId from, int at) {
        leader.now = Ms(at);
        return leader.Receive(from, 2, RequestVote{1, 1, true}).actions;
    };
    EXPECT_TRUE(asks(5, 4000).empty());
    EXPECT_TRUE(asks(4, 4500).empty());
    EXPECT_TRUE(asks(4, 4600).empty()) << "again";
    EXPECT_TRUE(asks(3, 5000).empty()) << "the first one asked a minimum timeout ago";
    EXPECT_FALSE(leader.core.IsTransferring());
    const std::vector<Action> actions = asks(5, 5100);
    ASSERT_EQ(actions.size(), 1U);
    EXPECT_EQ(actions[0].server, 3U) << "not 2, which did not ask";
    EXPECT_STREQ(actions[0].why, "a majority would replace the leader");
    EXPECT_TRUE(leader.core.IsTransferring());
}

TEST(RaftHealth, ASlowLeaderHasTheTimeToHandOverOnceAndACrashedOneNone)
{
    for (const Health health : {Health::SLOW, Health::CRASHED})
    {
        Driver driver = MakeFollower(Minding(5));
        const auto standsWithAMajority = [&](int at) {
            driver.Tick(Ms(at));
            EXPECT_EQ(driver.core.GetRole(), Role::PRE_CANDIDATE) << at;
            driver.Receive(3, 2, RequestVoteReply{true, true});
            driver.Receive(4, 2, RequestVoteReply{true, true});
            return driver.core.GetRole() == Role::CANDIDATE;
        };
        Tell(driver, 2, health);
        EXPECT_EQ(standsWithAMajority(101), health == Health::CRASHED);
        if (health == Health::SLOW)
        {
            driver.now = Ms(900);
            driver.Receive(2, 1, AppendEntries{1, 1, 1, {}, 1}); // it leads on
            EXPECT_TRUE(standsWithAMajority(1102));
        }
    }
}

TEST(RaftHealth, HandOversAreDamped)
{
    Driver leader = Driver::AsLeader(Minding(3), 1);
    int begun = 0;
    for (int at = 1100; at <= 11000; at += 100)
    {
        leader.now = Ms(at);
        leader.Receive(2, 1, Holds(1));
        Tell(leader, 1, at % 200 == 0 ? Health::SLOW : Health::HEALTHY); // cannot decide
        for (const Action& action : leader.Tick(leader.now).actions)
        {
            begun += std::string_view(action.what) == "is asked to lead" ? 1 : 0;
        }
    }
    EXPECT_EQ(begun, 5) << "at 3000, 5000, 7000, 9000 and 11000 ms";
}

TEST(RaftHealth, ASlowFollowerWaitsForHeartbeatsUnlessItIsNeeded)
{
    Driver leader = Driver::AsLeader(Minding(5), 1);
    for (const ServerId peer : {2U, 3U, 4U, 5U})
    {
        leader.Receive(peer, 1, Holds(1));
    }
    const auto sendsTo = [](const Update& update, ServerId to) {
        return std::count_if(update.messages.begin(), update.messages.end(), [&](const auto& o) {
            const auto* append = std::get_if<AppendEntries>(&o.message.body);
            return o.message.to == to && append && !append->entries.empty();
        });
    };
    Tell(leader, 3, Health::SLOW);
    EXPECT_EQ(leader.Tick(Ms(1100)).actions.size(), 1U);
    const Update& spared = leader.Propose("a");
    EXPECT_EQ(sendsTo(spared, 2), 1);
    EXPECT_EQ(sendsTo(spared, 3), 0);
    EXPECT_EQ(sendsTo(leader.Tick(Ms(1200)), 3), 1) << "with the heartbeat";
    Tell(leader, 4, Health::SLOW);
    leader.Tick(Ms(1300));
    EXPECT_EQ(sendsTo(leader.Propose("b"), 3), 0) << "1, 2 and 5 are a majority";
    Tell(leader, 5, Health::SLOW);
    leader.Tick(Ms(1400));
    const Update& needed = leader.Propose("c");
    EXPECT_EQ(sendsTo(needed, 3) + sendsTo(needed, 4) + sendsTo(needed, 5), 3);
    for (const ServerId peer : {3U, 4U, 5U})
    {
        Tell(leader, peer, Health::HEALTHY);
    }
    leader.Tick(Ms(1500));
    EXPECT_EQ(sendsTo(leader.Propose("d"), 3), 1) << "recovered";
}

TEST(RaftHealth, SettingsThatMakeNoSenseAreRefused)
{
    Config config = Minding(3);
    config.leastPromise = config.electionTimeoutMin + Ms(1);
    EXPECT_THROW(CheckConfig(config), std::invalid_argument);
    config.leastPromise = Duration::zero();
    config.readMode = ReadMode::LEASE;
    EXPECT_THROW(CheckConfig(config), std::invalid_argument) << "leases would rest on nothing";
}

TEST(RaftHealth, RanksGoByHealthAndLogAndThenById)
{
    const RankPolicy policy(ALL, ALL);
    Config config = Minding(5);
    config.id = 4;
    const auto rank = [&](const Driver& driver) {
        return static_cast<int>(policy.PlaceInRange(driver.core, 0) * 5);
    };
    Driver driver(config, MakeDurable(1, NO_SERVER, {1}));
    driver.now = Ms(100);
    driver.Receive(2, 1, AppendEntries{1, 1, 1, {}, 1});
    EXPECT_EQ(rank(driver), 2) << "after 1 and 3; 2 leads";
    Tell(driver, 1, Health::SLOW);
    EXPECT_EQ(rank(driver), 1);
    Tell(driver, 4, Health::SLOW);
    EXPECT_EQ(rank(driver), 3);
    Tell(driver, 4, Health::HEALTHY);
    driver.Receive(2, 1, AppendEntries{7, 1, 7, {}, 2});
    EXPECT_EQ(rank(driver), 3) << "its log lacks what is committed";
}

TEST(RaftHealth, ServerWithoutVoteHasARankToo)
{
    const RankPolicy policy(ALL, ALL);
    Config config = Minding(3);
    config.id = 9;
    EXPECT_EQ(policy.PlaceInRange(Driver(config).core, 0.5), 3.5 / 4) << "after all who vote";
    config.servers.clear();
    EXPECT_EQ(policy.PlaceInRange(Driver(config).core, 0.5), 0.5) << "nobody votes";
}

} // namespace ns3::raft::test
