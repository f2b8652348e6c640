// Messages between validators as bytes, and blocks cut into parts and put together again.

#include "model/consensus/server/tendermint-assembly.h"
#include "model/consensus/server/tendermint-message.h"

#include <gtest/gtest.h>
#include <string>
#include <vector>

using namespace ns3;
using namespace ns3::tendermint;

namespace
{

TendermintBlockBytes
MakeBlock(std::size_t commandBytes, uint32_t size = 0)
{
    TendermintBlock block;
    block.height = 7;
    block.round = 1;
    block.maker = 3;
    block.commands = {"first", std::string(commandBytes, 'x'), ""};
    return TendermintBlockBytes(block, size);
}

Proposal
ProposalOf(const TendermintBlockBytes& block)
{
    return {3, 7, 1, block.GetId(), NO_ROUND, 99};
}

std::vector<TendermintMessage>
OneOfEachKind()
{
    const TendermintBlockBytes block = MakeBlock(10);
    const Vote vote{2, VoteType::PRECOMMIT, 7, 1, block.GetId(), 5};
    const Commit commit{7, 1, block.GetId(), {{1, 11}, {2, 12}, {3, 13}}};
    TendermintWant want;
    want.height = 7;
    want.held.push_back({TendermintWant::Kind::PREVOTES, 1, NIL, {}});
    want.held.back().members.Add(200);
    TendermintPart bare = CutBlock(block, {}).front();
    return {TendermintVotes{vote},
            TendermintVotes{vote, vote},
            bare,
            CutBlock(block, ProposalOf(block)).front(),
            CutBlock(block, commit).front(),
            want};
}

} // namespace

TEST(TendermintMessageTest, WhatIsReadIsWhatWasWritten)
{
    for (const TendermintMessage& message : OneOfEachKind())
    {
        const std::string bytes = EncodeTendermint(message);
        const auto read = DecodeTendermint(bytes);
        ASSERT_TRUE(read) << message.index();
        EXPECT_EQ(read->index(), message.index());
        EXPECT_EQ(EncodeTendermint(*read), bytes);
    }
}

TEST(TendermintMessageTest, NoMessageIsCutShortOrHasBytesBehindIt)
{
    for (const TendermintMessage& message : OneOfEachKind())
    {
        const std::string bytes = EncodeTendermint(message);
        for (std::size_t size = 0; size < bytes.size(); ++size)
        {
            const auto read = DecodeTendermint(bytes.substr(0, size));
            // Some lists are shorter ones, too, where they are cut between two of their members.
            EXPECT_TRUE(!read || EncodeTendermint(*read).size() == size);
        }
        EXPECT_FALSE(DecodeTendermint(bytes + '\1'));
    }
}

TEST(TendermintMessageTest, ABlockIsPutTogetherOfItsPartsInAnyOrder)
{
    const TendermintBlockBytes block = MakeBlock(130000, 200000);
    std::vector<TendermintPart> parts = CutBlock(block, ProposalOf(block));
    ASSERT_EQ(parts.size(), 4u);
    TendermintAssembly assembly;
    EXPECT_FALSE(assembly.Add(3, parts[2]));
    EXPECT_FALSE(assembly.Add(3, parts[0]));
    EXPECT_FALSE(assembly.Add(3, parts[2])); // once more
    EXPECT_FALSE(assembly.Add(3, parts[3]));
    const auto whole = assembly.Add(3, parts[1]);
    ASSERT_TRUE(whole);
    EXPECT_EQ(whole->block->GetId(), block.GetId());
    EXPECT_EQ(whole->block->GetSize(), 200000u);
    EXPECT_EQ(whole->block->Read()->commands.at(1).size(), 130000u);
    ASSERT_EQ(whole->purposes.size(), 1u);
    EXPECT_EQ(std::get<Proposal>(whole->purposes.front()), ProposalOf(block));
}

TEST(TendermintMessageTest, NobodySpoilsTheBlockThatAnotherOneSends)
{
    const TendermintBlockBytes block = MakeBlock(100000);
    const std::vector<TendermintPart> parts = CutBlock(block, ProposalOf(block));
    std::vector<TendermintPart> spoilt = parts;
    spoilt[0].bytes[20] ^= 1;
    TendermintAssembly assembly;
    EXPECT_FALSE(assembly.Add(4, spoilt[0]));
    EXPECT_FALSE(assembly.Add(3, parts[0]));
    EXPECT_FALSE(assembly.Add(4, spoilt[1]));
    EXPECT_TRUE(assembly.Add(3, parts[1]));
}

TEST(TendermintMessageTest, PartsThatAReceiverHasAreNotSentAgain)
{
    const TendermintBlockBytes block = MakeBlock(130000, 200000);
    const std::vector<TendermintPart> parts = CutBlock(block, ProposalOf(block));
    TendermintAssembly assembly;
    assembly.Add(3, parts[0]);
    assembly.Add(3, parts[3]);
    TendermintWant want;
    want.height = 7;
    assembly.AddHeld(3, want);
    ASSERT_EQ(want.held.size(), 1u);
    const auto rest = CutBlock(block, ProposalOf(block), want.held.front().members);
    ASSERT_EQ(rest.size(), 2u);
    EXPECT_EQ(rest[0].index, 1u);
    EXPECT_EQ(rest[1].index, 2u);
}

TEST(TendermintMessageTest, ABlockWithAnythingAfterItsEndIsNone)
{
    const TendermintBlockBytes block = MakeBlock(10, 100);
    std::string bytes = block.GetBytes(0, 100);
    EXPECT_TRUE(TendermintBlockBytes(bytes).Read());
    bytes.back() = 'x';
    EXPECT_FALSE(TendermintBlockBytes(bytes).Read());
    EXPECT_FALSE(TendermintBlockBytes(std::string()).Read());
    EXPECT_NE(TendermintBlockBytes(bytes).GetId(), block.GetId());
}
