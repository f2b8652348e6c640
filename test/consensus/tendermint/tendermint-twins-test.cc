// One identity on two nodes: harmless as long as less than a third of the power has a twin, and a
// fork, with its culprits, as soon as it is more.

#include "tendermint-twins.h"

#include <gtest/gtest.h>

namespace ns3::tendermint::test
{

namespace
{

/** Calls with all ways to split the nodes in each of the first rounds. */
template <typename Check>
void
ForAllSplits(TwinsPlan plan, std::size_t rounds, Check check)
{
    // The last node is always on the same side: sides have no names.
    const uint32_t ways = 1U << (plan.validators + plan.twins - 1);
    plan.splits.assign(rounds, 0);
    for (;;)
    {
        check(plan);
        std::size_t round = 0;
        while (round < rounds && ++plan.splits[round] == ways)
        {
            plan.splits[round++] = 0;
        }
        if (round == rounds)
        {
            return;
        }
    }
}

} // namespace

TEST(TendermintTwins, OneOfFourIsHarmlessInAllSplitsOfThreeRounds)
{
    std::size_t runs = 0;
    for (Round first = 0; first < 4; ++first)
    {
        ForAllSplits({4, 1, first, {}}, first == 0 ? 3 : 2, [&](const TwinsPlan& plan) {
            const TwinsResult result = RunTwins(plan);
            ASSERT_EQ(result.failure, "") << "run " << runs;
            ASSERT_TRUE(result.proven.empty() || result.proven == std::set<ValidatorId>{1});
            ++runs;
        });
    }
    EXPECT_EQ(runs, 16U * 16U * (16U + 3U));
}

TEST(TendermintTwins, TwoOfFourForkAndAreConvictedWhereTheyVotedTwice)
{
    std::size_t forks = 0;
    std::size_t proven = 0;
    ForAllSplits({4, 2, 0, {}}, 2, [&](const TwinsPlan& plan) {
        const TwinsResult result = RunTwins(plan);
        forks += result.forked ? 1 : 0;
        proven += result.forked && result.proven.size() == 2 ? 1 : 0;
        for (const ValidatorId culprit : result.proven)
        {
            ASSERT_LE(culprit, 2U) << "an honest validator is convicted";
        }
    });
    EXPECT_GT(forks, 0U);
    EXPECT_EQ(proven, forks);
}

} // namespace ns3::tendermint::test
