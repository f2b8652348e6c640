// Networks in a world that loses, repeats, delays and reorders messages, cuts links one way,
// crashes validators at any moment, tears their writes and sets their clocks, while up to a third
// of the power is faulty. For thousands of seeds there is the program tendermint-torment.

#include "tendermint-torment.h"

#include <gtest/gtest.h>

namespace ns3::tendermint::test
{

TEST(TendermintRandom, NetworksStaySafeInABadWorldAndDecideInAGoodOne)
{
    constexpr uint64_t SEEDS = 400;
    std::vector<std::pair<std::string, uint64_t>> tally;
    for (uint64_t seed = 0; seed < SEEDS; ++seed)
    {
        const TormentResult result = RunTorment(seed);
        ASSERT_EQ(result.failure, "") << "seed " << seed << ": " << result.plan;
        tally.resize(result.tally.size());
        for (std::size_t i = 0; i < tally.size(); ++i)
        {
            tally[i].first = result.tally[i].first;
            tally[i].second += result.tally[i].second;
        }
    }
    for (const auto& [what, number] : tally)
    {
        EXPECT_GT(number, 0U) << "the test means little without " << what;
    }
}

TEST(TendermintRandom, SameSeedSameHistory)
{
    const TormentResult first = RunTorment(3, true);
    const TormentResult second = RunTorment(3, true);
    const TormentResult other = RunTorment(4, true);
    EXPECT_FALSE(first.transcript.empty());
    EXPECT_EQ(first.transcript, second.transcript);
    EXPECT_EQ(first.tally, second.tally);
    EXPECT_NE(first.transcript, other.transcript);
}

} // namespace ns3::tendermint::test
