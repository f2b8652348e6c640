// SPDX-License-Identifier: MIT
// What validator 1 gets from validator 2, block by block.

#include "model/detector/diagnosis/vote-record.h"

#include <gtest/gtest.h>
#include <string>

namespace
{

using ns3::neural::VoteRecord;
using namespace std::chrono_literals;

/**
 * @param peer for each block: `v` if its vote arrives, `-` if not, `c` while it catches up
 * @param blockTime from one block to the next
 * @return for each block, `m` if the votes count as missing at its end, and otherwise `.`
 */
std::string
MissingByBlock(const std::string& peer, ns3::Nanos blockTime = 1s)
{
    VoteRecord record;
    std::string missing;
    uint64_t height = 100;
    ns3::Nanos now{};
    record.TakeVote(now, {2, 2}, {1, 0});
    for (const char block : peer)
    {
        record.TakeVote(now, {1, 1}, {++height, 0});
        if (block == 'v')
        {
            record.TakeVote(now + 1ms, {2, 1}, {height, 0});
        }
        record.TakeDecided(now + 2ms, 1, height);
        record.TakeDecided(now + 2ms, 2, block == 'c' ? height - 50 : height);
        now += blockTime;
        missing += record.AreMissing({2, 1}, {{}, now}) ? 'm' : '.';
    }
    return missing;
}

} // namespace

TEST(VoteRecord, VotesAreMissingAfterThreeWholeBlocksAndTwoSeconds)
{
    EXPECT_EQ(MissingByBlock("v---v-----v"), "........mm.");
    EXPECT_EQ(MissingByBlock("v-v--v", 12s), "......");
    EXPECT_EQ(MissingByBlock("v-------", 300ms), "......mm");
    EXPECT_EQ(MissingByBlock("cccccc-----"), ".........mm");
}

TEST(VoteRecord, InAHaltOnlyVotesThatWereCastAreMissing)
{
    VoteRecord record;
    record.TakeVote(1s, {1, 1}, {7, 0});
    record.TakeVote(1s, {1, 2}, {7, 0});
    record.TakeVote(1s, {2, 2}, {7, 0});
    record.TakeVote(1s, {2, 2}, {7, 1}); // 2 has a quorum, but 1 has none of its votes

    EXPECT_FALSE(record.AreMissing({2, 1}, {0s, 3s}));
    EXPECT_TRUE(record.AreMissing({2, 1}, {0s, 4s}));
    EXPECT_FALSE(record.AreMissing({2, 1}, {2s, 4s})) << "its heartbeats were missing, too";
    EXPECT_FALSE(record.AreMissing({1, 2}, {0s, 9s})) << "1 is waiting itself";
    record.TakeDecided(5s, 1, 7);
    EXPECT_FALSE(record.AreMissing({2, 1}, {0s, 9s})) << "1 has not needed them";
}
