// A follower that needs what is compacted away: extended paper, section 7; dissertation 5.1.

#include "raft-lockstep.h"

#include <functional>
#include <gtest/gtest.h>
#include <set>

namespace ns3::raft::test
{

namespace
{

/** 1 leads and has compacted 20 entries into 1000 bytes, sent in chunks of 100; 3 was away. */
Lockstep
WithOneLeftBehind()
{
    std::vector<Config> configs;
    for (ServerId id = 1; id <= 3; ++id)
    {
        configs.push_back(MakeConfig(id, 3));
        configs.back().maxBatchBytes = 100;
    }
    Lockstep servers(configs);
    servers.Elect(1);
    servers.Crash(3);
    for (int i = 0; i < 20; ++i)
    {
        servers.Propose(1, "command " + std::to_string(i));
    }
    servers.Deliver();
    servers.Compact(1, std::string(1000, 's'));
    servers.Propose(1, "after");
    servers.Deliver();
    servers.Restart(3);
    return servers;
}

void
ExpectCaughtUp(const Lockstep& servers)
{
    EXPECT_EQ(servers.Restored(3), std::string(1000, 's'));
    EXPECT_EQ(servers.Core(3).GetLastIndex(), servers.Core(1).GetLastIndex());
    EXPECT_EQ(servers.Core(3).GetCommitIndex(), servers.Core(1).GetCommitIndex());
    EXPECT_EQ(servers.Disk(3).snapshot.lastIndex, servers.Disk(1).snapshot.lastIndex);
    EXPECT_EQ(servers.Disk(3).log, servers.Disk(1).log);
}

} // namespace

TEST(RaftSnapshot, AFollowerThatWasAwayForLongCatchesUp)
{
    Lockstep servers = WithOneLeftBehind();
    std::size_t chunks = 0;
    servers.Pass(Ms(900), [&](const Message& message) {
        chunks += Is<InstallSnapshot>(message) ? 1 : 0;
        return false;
    });
    ExpectCaughtUp(servers);
    EXPECT_EQ(chunks, 10U) << "each chunk once";
}

TEST(RaftSnapshot, EveryLostChunkAndAnswerIsMadeUpForByAHeartbeat)
{
    Lockstep servers = WithOneLeftBehind();
    int count = 0;
    servers.Pass(Ms(9000), [&](const Message& message) {
        const bool counts = Is<InstallSnapshot>(message) || Is<InstallSnapshotReply>(message);
        return counts && ++count % 3 == 0;
    });
    ExpectCaughtUp(servers);
}

TEST(RaftSnapshot, AFollowerThatLostWhatItHadCollectedBeginsAgain)
{
    Lockstep servers = WithOneLeftBehind();
    int chunks = 0;
    servers.Pass(Ms(300), [&](const Message& message) {
        return Is<InstallSnapshot>(message) && ++chunks > 5;
    });
    ASSERT_EQ(servers.Restored(3), "");
    servers.Crash(3);
    servers.Restart(3);
    servers.Pass(Ms(2000));
    ExpectCaughtUp(servers);
}

namespace
{

const char* const AWAITED = "a follower that was sent a snapshot needs the entries after it";

/** Loses all chunks but the first few, and notes which snapshots they belong to. */
std::function<bool(const Message&)>
LosesChunksFrom(int first, std::set<Index>& snapshots)
{
    return [first, &snapshots, count = 0](const Message& message) mutable {
        const auto* chunk = std::get_if<InstallSnapshot>(&message.body);
        if (!chunk)
        {
            return false;
        }
        snapshots.insert(chunk->lastIndex);
        return ++count >= first;
    };
}

} // namespace

TEST(RaftSnapshot, EntriesAfterASnapshotInFlightAreKeptUntilItsFollowerHasThem)
{
    Lockstep servers = WithOneLeftBehind();
    std::set<Index> snapshots;
    const Index base = servers.Core(1).GetLog().GetBaseIndex();
    servers.Pass(Ms(100), LosesChunksFrom(6, snapshots));
    servers.Propose(1, "meanwhile");
    servers.Deliver(LosesChunksFrom(0, snapshots));
    EXPECT_EQ(ReasonIn(servers.Compact(1, std::string(1000, 't'))), AWAITED);
    EXPECT_EQ(servers.Core(1).GetLog().GetBaseIndex(), base);

    servers.Pass(Ms(1000), LosesChunksFrom(100, snapshots));
    ExpectCaughtUp(servers);
    EXPECT_EQ(snapshots, std::set<Index>{base}) << "one snapshot, then entries";
    EXPECT_EQ(ReasonIn(servers.Compact(1, std::string(1000, 't'))), "");
    EXPECT_GT(servers.Core(1).GetLog().GetBaseIndex(), base);
}

TEST(RaftSnapshot, AFollowerThatHangsHoldsCompactionBackForTenElectionTimeouts)
{
    Lockstep servers = WithOneLeftBehind();
    std::set<Index> snapshots;
    servers.Pass(Ms(100), LosesChunksFrom(6, snapshots));
    servers.Pass(Ms(19800), Is<InstallSnapshotReply>); // it hears the leader all the time
    EXPECT_EQ(ReasonIn(servers.Compact(1, std::string(1000, 't'))), AWAITED);
    servers.Pass(Ms(200), Is<InstallSnapshotReply>);
    EXPECT_EQ(ReasonIn(servers.Compact(1, std::string(1000, 't'))), "");

    servers.Pass(Ms(1000));
    EXPECT_EQ(servers.Restored(3), std::string(1000, 't')) << "it begins again, with the newer one";
    EXPECT_EQ(servers.Core(3).GetCommitIndex(), servers.Core(1).GetCommitIndex());
}

TEST(RaftSnapshot, AnAnswerToAnOlderOneKeepsTheOneThatHasTakenItsPlace)
{
    // A round trip takes longer than the leader takes from one compaction to the next.
    Driver driver = Driver::AsLeader(3, 1);
    for (const char* command : {"a", "b", "c"})
    {
        driver.Propose(command);
    }
    driver.Persist();
    for (const Index held : {1, 4}) // what it is sent is what it has asked for
    {
        driver.Receive(3, 1, AppendEntriesReply{true, 0, held, 0, 0, 0});
    }
    const auto compact = [&](Index index) {
        const auto data = std::make_shared<const std::string>("state");
        return ReasonIn(driver.Step(Event{driver.now, 0, Compact{index, data}}));
    };
    ASSERT_EQ(compact(1), "");
    driver.Receive(2, 1, AppendEntriesReply{false, 0, 0, 0, 0, 0});
    ASSERT_EQ(SnapshotSentTo(driver.Tick(Ms(1100)), 2), 1U);
    ASSERT_EQ(compact(2), "");
    ASSERT_EQ(SnapshotSentTo(driver.Tick(Ms(1200)), 2), 2U);
    driver.Receive(2, 1, InstallSnapshotReply{1, 5, true, 0});
    EXPECT_EQ(compact(3), AWAITED);
    const AppendEntriesReply alive{true,
                                   0,
                                   0,
                                   0,
                                   0,
                                   OnlyMessageTo<AppendEntries>(driver.Tick(Ms(1300)), 2).round};
    EXPECT_EQ(SnapshotSentTo(driver.Receive(2, 1, alive), 2), 2U) << "its chunk is lost";
}

TEST(RaftSnapshot, AFollowerThatIsDownHoldsNothingBackAndIsSentTheNewestSnapshotOnly)
{
    Lockstep servers = WithOneLeftBehind();
    servers.Crash(3);
    for (const char state : {'t', 'u'})
    {
        servers.Pass(Ms(500));
        servers.Propose(1, "meanwhile");
        servers.Deliver();
        EXPECT_EQ(ReasonIn(servers.Compact(1, std::string(1000, state))), "");
    }
    servers.Restart(3);
    std::set<Index> snapshots;
    servers.Pass(Ms(1000), LosesChunksFrom(100, snapshots));
    EXPECT_EQ(servers.Restored(3), std::string(1000, 'u'));
    EXPECT_EQ(snapshots, std::set<Index>{servers.Core(1).GetLog().GetBaseIndex()});
}

TEST(RaftSnapshot, AnAcknowledgementOfAllThatItStandsForEndsIt)
{
    Driver driver = Driver::AsLeader(3, 1); // its no-op is on the way to both
    driver.Propose("a");
    driver.Receive(3, 1, AppendEntriesReply{true, 0, 1, 0, 0, 0});
    driver.Step(Event{driver.now, 0, Compact{1, std::make_shared<const std::string>("state")}});
    ASSERT_EQ(SnapshotSentTo(driver.Tick(Ms(1100)), 2), 1U);
    driver.now += Ms(1);
    const auto next =
        OnlyMessageTo<AppendEntries>(driver.Receive(2, 1, AppendEntriesReply{true, 0, 1, 0, 0, 0}),
                                     2);
    EXPECT_EQ(next.prevLogIndex, 1U);
    EXPECT_EQ(next.entries.size(), 1U);
    for (const int at : {1200, 1300, 1400})
    {
        OnlyMessageTo<AppendEntries>(driver.Tick(Ms(at)), 2); // and no chunk any more
    }
}

TEST(RaftSnapshot, ALateAcknowledgementDuringASnapshotNeitherSkipsNorRepeatsEntries)
{
    Lockstep servers(3);
    servers.Elect(1);
    servers.Propose(1, "a");
    servers.Propose(1, "b");
    servers.Deliver(Touching(3)); // committed by 1 and 2
    servers.Compact(1, "state");
    servers.Propose(1, "c");
    servers.Pass(Ms(300)); // 3 refuses a heartbeat and is sent the snapshot
    EXPECT_EQ(servers.Restored(3), "state");
    EXPECT_EQ(TermsOf(servers.Core(3)), TermsOf(servers.Core(1)));
    EXPECT_EQ(servers.Core(3).GetCommitIndex(), servers.Core(1).GetCommitIndex());
}

TEST(RaftSnapshot, AnswersThatFitNoSnapshotUnderWayAreRefused)
{
    Driver driver = Driver::AsLeader(3, 1);
    EXPECT_EQ(ReasonIn(driver.Receive(2, 1, InstallSnapshotReply{1, 0, true, 0})),
              "an answer to a snapshot that is not being sent");
    driver.Receive(3, 1, AppendEntriesReply{true, 0, 1, 0, 0, 0});
    driver.Step(Event{driver.now, 0, Compact{1, std::make_shared<const std::string>("state")}});
    const AppendEntriesReply refusal{false, 0, 0, 0, 0, 0};
    driver.Receive(2, 1, refusal);
    ASSERT_EQ(SnapshotSentTo(driver.Tick(Ms(1100)), 2), 1U);
    EXPECT_EQ(ReasonIn(driver.Receive(2, 1, InstallSnapshotReply{2, 0, true, 0})),
              "an answer to a snapshot that is not being sent");
    EXPECT_EQ(ReasonIn(driver.Receive(2, 1, InstallSnapshotReply{1, 6, false, 0})),
              "acknowledges more of the snapshot than there is");
    EXPECT_EQ(ReasonIn(driver.Receive(2, 1, InstallSnapshotReply{1, 0, true, 0})), "");
}

} // namespace ns3::raft::test
