// Pipelining: dissertation 10.2.1, with a state and a window for each follower. Server 1 leads.

#include "raft-test-support.h"

#include "ns3/reorder-buffer.h"

#include <gtest/gtest.h>

namespace ns3::raft::test
{

namespace
{

AppendEntriesReply
Success(Index prevLogIndex, Index matchIndex)
{
    return AppendEntriesReply{true, prevLogIndex, matchIndex, 0, 0, 0};
}

AppendEntriesReply
Refusal(Index prevLogIndex, Index conflictIndex)
{
    return AppendEntriesReply{false, prevLogIndex, 0, conflictIndex, 0, 0};
}

/** The answer to a message from a follower whose log ends at `last`. */
AppendEntriesReply
Gap(const AppendEntries& append, Index last)
{
    return AppendEntriesReply{false, append.prevLogIndex, 0, last + 1, 0, append.round};
}

/** The answer of a follower that has taken a message. */
AppendEntriesReply
Taken(const AppendEntries& append)
{
    const Index last = append.prevLogIndex + append.entries.size();
    return AppendEntriesReply{true, append.prevLogIndex, last, 0, 0, append.round};
}

AppendEntries
ToSecond(const Update& update)
{
    return OnlyMessageTo<AppendEntries>(update, 2);
}

/** @return the messages for so many proposals */
std::vector<AppendEntries>
ProposeMany(Driver& driver, int count)
{
    std::vector<AppendEntries> sent;
    for (int i = 0; i < count; ++i)
    {
        sent.push_back(ToSecond(driver.Propose("command")));
    }
    return sent;
}

/** Server 1 of 2 leads term 1 and server 2 has its no-op, so that it is in replicate state. */
Driver
MakeLeader(uint32_t messages, uint64_t bytes)
{
    Config config = MakeConfig(1, 2);
    config.maxInFlightMessages = messages;
    config.maxInFlightBytes = bytes;
    Driver driver(config);
    driver.Tick(Ms(1000));
    driver.Persist();
    driver.Receive(2, 1, RequestVoteReply{true});
    driver.Receive(2, 1, Success(0, 1));
    EXPECT_EQ(driver.core.GetRole(), Role::LEADER);
    return driver;
}

/** "1+2 3+1": two entries after index 1, one after index 3. */
std::string
Sent(const Update& update)
{
    std::string sent;
    for (const Outgoing& outgoing : update.messages)
    {
        const auto& append = std::get<AppendEntries>(outgoing.message.body);
        sent += (sent.empty() ? "" : " ") + std::to_string(append.prevLogIndex) + "+" +
                std::to_string(append.entries.size());
    }
    return sent;
}

} // namespace

TEST(RaftPipeline, EntriesLeaveWithoutWaitingForAnswers)
{
    Driver driver = MakeLeader(64, 1000);
    EXPECT_EQ(Sent(driver.Propose("a")), "1+1");
    EXPECT_EQ(Sent(driver.Propose("b")), "2+1");
    EXPECT_EQ(Sent(driver.Propose("c")), "3+1");
}

TEST(RaftPipeline, AFullWindowHoldsEntriesBackUntilAnAnswerFreesIt)
{
    Driver driver = MakeLeader(2, 1000);
    EXPECT_EQ(Sent(driver.Propose("a")), "1+1");
    EXPECT_EQ(Sent(driver.Propose("b")), "2+1");
    EXPECT_EQ(Sent(driver.Propose("c")), "");
    EXPECT_EQ(Sent(driver.Propose("d")), "");
    EXPECT_EQ(Sent(driver.Receive(2, 1, Success(1, 2))), "3+2") << "what has waited goes at once";
    EXPECT_EQ(Sent(driver.Propose("e")), "");
    EXPECT_EQ(Sent(driver.Receive(2, 1, Success(1, 2))), "") << "a repeated answer frees nothing";
    EXPECT_EQ(Sent(driver.Receive(2, 1, Success(3, 5))), "5+1") << "one answer for both";
}

TEST(RaftPipeline, TheWindowIsFullFromItsBytesOn)
{
    Driver driver = MakeLeader(64, 100);
    EXPECT_EQ(Sent(driver.Propose(std::string(60, 'a'))), "1+1");
    EXPECT_EQ(Sent(driver.Propose(std::string(60, 'b'))), "2+1");
    EXPECT_EQ(Sent(driver.Propose("c")), "");
    EXPECT_EQ(Sent(driver.Receive(2, 1, Success(1, 2))), "3+1");
    Driver tight = MakeLeader(64, 0);
    EXPECT_EQ(Sent(tight.Propose("a")), "1+1") << "one message always fits";
    EXPECT_EQ(Sent(tight.Propose("b")), "");
}

TEST(RaftPipeline, AHeartbeatsAnswerFreesWhatIsDurableAndNoMore)
{
    Driver driver = MakeLeader(2, 1000);
    driver.Propose("a");
    driver.Propose("b");
    driver.Propose("c");
    EXPECT_EQ(Sent(driver.Receive(2, 1, Success(3, 1))), "") << "its disk is slow";
    EXPECT_EQ(Sent(driver.Receive(2, 1, Success(3, 2))), "3+1");
}

TEST(RaftPipeline, OnlyWhatIsLostIsSentAgainAndOnlyOnce)
{
    Driver driver = MakeLeader(64, 1000);
    const auto sent = ProposeMany(driver, 5); // the first and the fourth are lost
    EXPECT_EQ(Sent(driver.Receive(2, 1, Gap(sent[1], 1))), "1+1");
    EXPECT_EQ(Sent(driver.Receive(2, 1, Gap(sent[2], 1))), "") << "it left before the repetition";
    EXPECT_EQ(Sent(driver.Receive(2, 1, Gap(sent[4], 1))), "4+1");
    const AppendEntries next = ToSecond(driver.Propose("next"));
    EXPECT_EQ(next.prevLogIndex, 6U) << "the pipeline goes on";
    EXPECT_EQ(Sent(driver.Receive(2, 1, Gap(next, 4))), "4+1") << "that one is lost again";
}

TEST(RaftPipeline, AfterOneNeedlessRepetitionALateMessageIsAwaited)
{
    Driver driver = MakeLeader(64, 1000);
    auto sent = ProposeMany(driver, 2);
    ASSERT_EQ(Sent(driver.Receive(2, 1, Gap(sent[1], 1))), "1+1");
    driver.now += Ms(1);
    driver.Receive(2, 1, Taken(sent[0]));
    driver.Receive(2, 1, Success(2, 3));

    sent = ProposeMany(driver, 4);
    EXPECT_EQ(Sent(driver.Receive(2, 1, Gap(sent[1], 3))), "");
    driver.now += Ms(1);
    EXPECT_EQ(Sent(driver.Receive(2, 1, Gap(sent[2], 3))), "");
    driver.now += Ms(2);
    EXPECT_EQ(Sent(driver.Receive(2, 1, Gap(sent[3], 3))), "3+1") << "later than any before";
}

TEST(RaftPipeline, AFollowerThatHasNotKeptEarlyMessagesGetsThemAgain)
{
    Driver driver = MakeLeader(64, 1000);
    const auto sent = ProposeMany(driver, 3);
    const AppendEntries again = ToSecond(driver.Receive(2, 1, Gap(sent[1], 1)));
    driver.Receive(2, 1, Gap(sent[2], 1));
    driver.Receive(2, 1, Taken(again));
    const AppendEntries heartbeat = ToSecond(driver.Tick(Ms(1100)));
    EXPECT_EQ(Sent(driver.Receive(2, 1, Gap(heartbeat, 2))), "2+1 3+1");
}

TEST(RaftPipeline, ALostTailIsFoundByTheNextHeartbeat)
{
    Driver driver = MakeLeader(64, 1000);
    driver.Propose("a");
    const AppendEntries heartbeat = ToSecond(driver.Tick(Ms(1100)));
    EXPECT_EQ(Sent(driver.Receive(2, 1, Gap(heartbeat, 1))), "1+1");
    EXPECT_EQ(Sent(driver.Tick(Ms(1200))), "2+0") << "nothing is repeated without an answer";
}

TEST(RaftPipeline, ASilentFollowerGetsOneProbeAndThenOnlyHeartbeats)
{
    Driver driver = Driver::AsLeader(2, 1);
    for (int at = 1100; at < 2000; at += 100)
    {
        EXPECT_EQ(Sent(driver.Tick(Ms(at))), "0+0") << at;
    }
    EXPECT_EQ(Sent(driver.Receive(2, 1, Success(0, 0))), "0+1") << "the probe was lost";
}

TEST(RaftPipeline, HeavyLossClosesTheWindowAndAnswersOpenItAgain)
{
    Driver driver = MakeLeader(64, 1 << 20);
    for (int i = 0; i < 30; ++i)
    {
        driver.Propose(std::string(13000, 'x'));
    }
    const AppendEntries heartbeat = ToSecond(driver.Tick(Ms(1100)));
    const AppendEntries first = ToSecond(driver.Receive(2, 1, Gap(heartbeat, 1)));
    EXPECT_EQ(Sent(driver.Receive(2, 1, Taken(first))), "2+1 3+1");
}

TEST(RaftPipeline, ALeaderThatCannotSendItsBacklogDropsWritesUntilItCan)
{
    Driver driver = MakeLeader(1, 1000);
    const std::string command(20000, 'x');
    for (int i = 0; i < 4; ++i)
    {
        ASSERT_TRUE(driver.Propose(command).proposal->accepted) << "a burst waits";
    }
    driver.now += Ms(1001);
    const ProposalResult result = *driver.Propose(command).proposal;
    EXPECT_FALSE(result.accepted);
    EXPECT_TRUE(result.isOverloaded);
    driver.Receive(2, 1, Success(1, 2));
    driver.Receive(2, 1, Success(2, 3));
    driver.Receive(2, 1, Success(3, 4));
    EXPECT_TRUE(driver.Propose(command).proposal->accepted);
}

TEST(RaftPipeline, ARefusalForAnOldTermConfirmsNoRound)
{
    Driver follower(2, MakeDurable(3, NO_SERVER, {}));
    const Update& update = follower.Receive(2, 1, AppendEntries{0, 0, 0, {}, 7});
    EXPECT_EQ(OnlyMessageTo<AppendEntriesReply>(update, 2).round, 0U);
}

TEST(RaftPipeline, AFollowerTakesEarlyEntriesOnceTheGapIsClosed)
{
    Driver follower(2);
    ReorderBuffer<int> early;
    const auto deliver = [&](Index previous, Term term) {
        const AppendEntries append{previous,
                                   previous > 0 ? 1U : 0U,
                                   0,
                                   EntriesAfter(previous, {1})};
        follower.Receive(2, term, append);
        early.Offer(follower.core, Message{2, 1, term, append}, 0);
        while (const auto due = early.TakeDue(follower.core))
        {
            follower.Step(Event{follower.now, 0, due->ToEvent()});
        }
        return follower.core.GetLastIndex();
    };
    EXPECT_EQ(deliver(2, 1), 0U);
    EXPECT_EQ(deliver(1, 1), 0U);
    EXPECT_EQ(deliver(4, 1), 0U);
    EXPECT_EQ(deliver(0, 1), 3U);
    EXPECT_EQ(deliver(3, 2), 4U) << "those of an earlier term are gone";
}

TEST(RaftPipeline, AFollowerThatHasLostAcknowledgedEntriesGetsThemAgain)
{
    Driver driver = MakeLeader(64, 1000);
    const auto beatAt = [&driver](int ms) {
        return OnlyMessageTo<AppendEntries>(driver.Tick(Ms(ms)), 2).round;
    };
    driver.Persist();
    driver.Propose("a");
    driver.Propose("b");
    driver.Persist();
    AppendEntriesReply refusal = Refusal(3, 2);
    refusal.round = beatAt(1100);
    driver.Receive(2, 1, Success(1, 3));
    ASSERT_EQ(driver.core.GetCommitIndex(), 3U);
    EXPECT_EQ(Sent(driver.Receive(2, 1, refusal)), "") << "the acknowledgement has overtaken it";

    refusal.round = beatAt(1200);
    const Update& update = driver.Receive(2, 1, refusal);
    EXPECT_EQ(Sent(update), "1+2");
    EXPECT_EQ(update.lostEntriesAt, 2U);
    EXPECT_EQ(driver.core.GetCommitIndex(), 3U);

    driver.Receive(2, 1, Success(1, 3));
    EXPECT_EQ(Sent(driver.Receive(2, 1, refusal)), "") << "a duplicate";
    EXPECT_EQ(Sent(driver.Propose("c")), "3+1");
}

TEST(RaftPipeline, RefusalsThatWereNeverAskedForAreLate)
{
    Driver driver = MakeLeader(64, 1000);
    driver.Propose("a");
    for (const Index prev : {1U, 3U, 1000U})
    {
        const Update& update = driver.Receive(2, 1, Refusal(prev, 1));
        EXPECT_EQ(Sent(update), "") << prev;
        EXPECT_EQ(ReasonIn(update), "a late refusal of AppendEntries") << prev;
    }
}

TEST(RaftPipeline, ASnapshotUnderWayIsNotEndedByLateAnswersToEntries)
{
    Config config = MakeConfig(1, 3);
    Driver driver(config);
    driver.Tick(Ms(1000));
    driver.Persist();
    driver.Receive(3, 1, RequestVoteReply{true});
    driver.Persist();
    driver.Propose("a");
    driver.Persist();
    driver.Receive(3, 1, Success(0, 1));
    driver.Receive(3, 1, Success(1, 2));
    ASSERT_EQ(driver.core.GetCommitIndex(), 2U);
    driver.Step(Event{driver.now, 0, Compact{2, std::make_shared<const std::string>("state")}});
    ASSERT_EQ(SnapshotSentTo(driver.Tick(Ms(1100)), 2), 2U);
    EXPECT_TRUE(driver.Receive(2, 1, Success(0, 1)).messages.empty()) << "of the first probe";
    EXPECT_EQ(ReasonIn(driver.Receive(2, 1, Refusal(1, 1))), "a late refusal of AppendEntries");
    EXPECT_EQ(OnlyMessageTo<AppendEntries>(driver.Tick(Ms(1200)), 2).prevLogIndex, 0U);
    driver.Propose("b");
    driver.now += Ms(1);
    const Update& update = driver.Receive(2, 1, InstallSnapshotReply{2, 0, true, 0});
    EXPECT_EQ(OnlyMessageTo<AppendEntries>(update, 2).prevLogIndex, 2U);
}

} // namespace ns3::raft::test
