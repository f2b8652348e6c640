// Single rules beyond the logs: turns to propose, equivocators, floods, commits, clocks.

#include "ns3/tendermint-core.h"

#include <gtest/gtest.h>

using namespace ns3::tendermint;
using namespace std::chrono_literals;

namespace
{

/** Validator 1 of some, and short ways to tell it things. Proposers are 1, 2, 3 and so on in turn.
 */
struct Driver
{
    explicit Driver(ValidatorId count = 4)
        : core(MakeConfig(count), {})
    {
        core.Step({now, Tick{}});
    }

    static Config MakeConfig(ValidatorId count)
    {
        Config config;
        config.id = 1;
        for (ValidatorId id = 1; id <= count; ++id)
        {
            config.validators.push_back({id, 1});
        }
        return config;
    }

    template <typename T>
    const Update& Step(const T& what)
    {
        return core.Step({now, what});
    }

    const Update& Prevote(ValidatorId from, Round round, ValueId value)
    {
        return Step(Vote{from, VoteType::PREVOTE, core.GetHeight(), round, value, 0});
    }

    const Update& Propose(Round round, ValueId value, Round validRound = NO_ROUND)
    {
        const ValidatorId proposer = core.GetProposer(round);
        return Step(
            ReceiveProposal{{proposer, core.GetHeight(), round, value, validRound, 0}, true});
    }

    TimePoint now{};
    TendermintCore core;
};

} // namespace

TEST(TendermintTurns, AreInProportionToPower)
{
    ProposerSchedule schedule(ValidatorSet({{1, 1}, {2, 3}}));
    const std::vector<ValidatorId> turns{2, 1, 2, 2, 2, 1, 2, 2};
    for (std::size_t i = 0; i < turns.size(); ++i)
    {
        EXPECT_EQ(schedule.Get(i + 1, 0), turns[i]) << "height " << i + 1;
        EXPECT_EQ(schedule.Get(1, static_cast<Round>(i)), turns[i]) << "round " << i;
        EXPECT_EQ(schedule.Get(3, static_cast<Round>(i)), turns[(i + 2) % 8]) << "of height 3";
    }
}

TEST(TendermintEquivocation, EachVoteOfAnEquivocatorCountsForItsValue)
{
    // Hidden lock: the others have seen the vote for 7 that was sent to them alone.
    Driver driver;
    driver.Propose(0, 7);
    driver.Prevote(1, 0, 7);
    driver.Prevote(2, 0, 7);
    driver.Prevote(4, 0, NIL);
    driver.Prevote(4, 0, 8);
    EXPECT_EQ(driver.core.GetLockedRound(), NO_ROUND);
    driver.Prevote(4, 0, 7); // the third, relayed by somebody who counted it
    EXPECT_EQ(driver.core.GetLockedValue(), 7U);
}

TEST(TendermintLock, IsGivenUpForAValueThatHadItsQuorumLater)
{
    Driver driver;
    driver.Propose(0, 7);
    for (ValidatorId from = 1; from <= 3; ++from)
    {
        driver.Prevote(from, 0, 7);
    }
    ASSERT_EQ(driver.core.GetLockedValue(), 7U);
    // In round 1 the others prevote 8, but the last of them is heard after the precommit of nil.
    driver.Prevote(2, 1, 8);
    driver.Prevote(3, 1, 8);
    driver.Propose(1, 8);
    driver.Prevote(1, 1, NIL);
    driver.Step(Timeout{1, 1, RoundStep::PREVOTE});
    driver.Prevote(4, 1, 8);
    ASSERT_EQ(driver.core.GetLockedValue(), 7U);
    ASSERT_EQ(driver.core.GetValidValue(), 8U);
    driver.Step(Timeout{1, 1, RoundStep::PRECOMMIT});
    const Update& update = driver.Propose(2, 8, 1);
    ASSERT_EQ(update.messages.size(), 1U);
    EXPECT_EQ(std::get<Vote>(update.messages.front()).value, 8U);
}

TEST(TendermintFlood, OfVotesAndProposalsOfOneRoundIsBounded)
{
    Driver driver;
    for (ValueId value = 1; value <= 1000; ++value)
    {
        driver.Prevote(4, 0, value);
        driver.Propose(0, value);
    }
    const RoundMessages& messages = driver.core.GetMessages().at(0);
    EXPECT_EQ(messages.prevotes.GetAll().size(), 2U);
    EXPECT_EQ(messages.proposals.size(), 2U);
}

TEST(TendermintFlood, OfLaterRoundsAndHeightsIsBoundedAndHidesNobodyElse)
{
    Driver driver;
    std::size_t rejected = 0;
    for (Round round = 1; round <= 1000; ++round)
    {
        rejected += driver.Prevote(4, round, 7).rejections.size();
        rejected += driver.Step(Vote{4, VoteType::PREVOTE, 100, round, 7, 0}).rejections.size();
    }
    EXPECT_EQ(driver.core.GetPendingSize(), PendingMessages::PER_SENDER);
    EXPECT_EQ(rejected, 2000U - PendingMessages::PER_SENDER);
    driver.Prevote(2, 5, NIL);
    EXPECT_EQ(driver.core.GetRound(), 0);
    driver.Prevote(3, 5, NIL);
    EXPECT_EQ(driver.core.GetRound(), 5) << "two of four are there (line 55)";
}

TEST(TendermintFlood, WithinThePauseAfterADecisionIsNotKeptAtAll)
{
    Driver driver;
    driver.Step(Commit{1, 0, 7, {{2, 0}, {3, 0}, {4, 0}}});
    for (Round round = 0; round <= 1000; ++round)
    {
        driver.Prevote(4, round, 7);
    }
    EXPECT_TRUE(driver.core.GetMessages().empty());
    EXPECT_EQ(driver.core.GetPendingSize(), 0U);
}

TEST(TendermintCommit, NeedsAQuorumOfDifferentValidatorsAndLeavesNoGap)
{
    Driver driver;
    const auto commit = [](Height height, std::vector<CommitSignature> signatures) {
        return Commit{height, 0, 7, std::move(signatures)};
    };
    for (const Commit& bad : {commit(1, {{1, 0}, {2, 0}}),
                              commit(1, {{1, 0}, {2, 0}, {2, 0}}),
                              commit(1, {{1, 0}, {2, 0}, {9, 0}}),
                              commit(2, {{1, 0}, {2, 0}, {3, 0}})})
    {
        EXPECT_EQ(driver.Step(bad).rejections.size(), 1U);
        EXPECT_EQ(driver.core.GetDecidedHeight(), 0U);
    }
    for (Height height = 1; height <= 3; ++height)
    {
        const Update& update = driver.Step(commit(height, {{2, 0}, {3, 0}, {4, 0}}));
        ASSERT_TRUE(update.decision.has_value());
        EXPECT_EQ(update.decision->height, height);
        EXPECT_EQ(update.deadline, driver.now) << "who is behind does not wait";
    }
}

TEST(TendermintClock, ThatIsSetBackTakesTheTimeoutsWithIt)
{
    Driver driver;
    driver.now = 100s;
    driver.Step(Tick{}); // the propose timeout, long overdue
    EXPECT_EQ(driver.core.GetStep(), RoundStep::PREVOTE);

    Driver other;
    other.now = 2s;
    other.Step(Tick{});
    other.now = -3600s;
    EXPECT_EQ(other.Step(Tick{}).deadline, -3600s + 1s) << "of three seconds two had passed";
}

TEST(TendermintTimeout, OfAProposalEndsOnlyWithItsStep)
{
    // Its prevotes in round 0 are missing, so it leads to no vote.
    Driver driver;
    driver.Prevote(2, 1, NIL);
    driver.Prevote(3, 1, NIL);
    ASSERT_EQ(driver.core.GetRound(), 1);
    driver.Propose(1, 7, 0);
    EXPECT_EQ(driver.core.GetStep(), RoundStep::PROPOSE);
    driver.now = 3500ms;
    driver.Step(Tick{});
    EXPECT_EQ(driver.core.GetStep(), RoundStep::PREVOTE);
}

TEST(TendermintDurability, NothingLeavesWithoutWhatLedToIt)
{
    // Three prevotes lead to the precommit, so they are written with it, and not before.
    Driver driver;
    driver.Propose(0, 7);
    EXPECT_TRUE(driver.Prevote(2, 0, 7).records.empty());
    EXPECT_TRUE(driver.Prevote(3, 0, 7).records.empty());
    const Update& update = driver.Prevote(4, 0, 7);
    ASSERT_EQ(update.messages.size(), 1U);
    EXPECT_EQ(update.records.size(), 3U);
}
