// Whose behaviour the invariants are about: that they notice broken rules is what mutants show.

#include "model/consensus/tendermint/tendermint-invariants.h"

#include <gtest/gtest.h>

using namespace ns3::tendermint;

TEST(TendermintInvariants, ExpectNothingMoreOfWhoLiesAndAsMuchOfTheOthers)
{
    InvariantChecker checker(ValidatorSet({{1, 1}, {2, 1}, {3, 1}, {4, 1}}));
    const auto vote = [](ValidatorId id, ValueId value) {
        return Vote{id, VoteType::PREVOTE, 1, 0, value, 0};
    };
    checker.AfterSend(vote(1, 7));
    checker.AfterSend(vote(2, 7));

    checker.Distrust(1);

    EXPECT_NO_THROW(checker.AfterSend(vote(1, 8)));
    EXPECT_THROW(checker.AfterSend(vote(2, 8)), InvariantViolation);
}
