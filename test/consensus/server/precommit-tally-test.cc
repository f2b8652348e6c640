// SPDX-License-Identifier: MIT
// Whose votes for a decided height are known.
#include "ns3/precommit-tally.h"

#include <gtest/gtest.h>

using namespace ns3;
using namespace ns3::tendermint;

namespace
{

using Voters = std::vector<uint32_t>;

Vote
Precommit(ValidatorId validator, Height height, Round round, ValueId value = 7)
{
    return {validator, VoteType::PRECOMMIT, height, round, value, 0};
}

} // namespace

TEST(PrecommitTally, HasTheVotesOfTheDecidingRoundAlone)
{
    PrecommitTally tally;
    tally.Count(Precommit(1, 1, 0, NIL));
    tally.Count(Precommit(2, 1, 0));
    tally.Count(Precommit(2, 1, 1));
    tally.Count(Precommit(3, 1, 1, NIL));
    tally.Count({4, VoteType::PREVOTE, 1, 1, 7, 0});
    EXPECT_EQ(tally.Close(1, 1), (Voters{2, 3}));
}

TEST(PrecommitTally, KeepsEarlyVotesForTheNextHeightAndForgetsLateOnes)
{
    PrecommitTally tally(4);
    tally.Count(Precommit(1, 5, 0));
    tally.Count(Precommit(2, 6, 0));
    tally.Count(Precommit(3, 7, 0)); // too early to be kept
    EXPECT_EQ(tally.Close(5, 0), (Voters{1}));
    tally.Count(Precommit(3, 5, 0));
    tally.Count(Precommit(3, 6, 0));
    EXPECT_EQ(tally.Close(6, 0), (Voters{2, 3}));
    EXPECT_EQ(tally.Close(7, 0), (Voters{}));
}
