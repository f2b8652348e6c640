// Messages as bytes.

#include "model/consensus/tendermint/tendermint-codec.h"

#include <gtest/gtest.h>

using namespace ns3;
using namespace ns3::tendermint;

namespace
{

template <typename T>
std::string
Encode(const T& message)
{
    std::string bytes;
    Write(bytes, message);
    return bytes;
}

} // namespace

TEST(TendermintCodec, MessagesComeOutAsTheyWentInAndTornOnesNotAtAll)
{
    const Proposal proposal{3, 1ULL << 40, 5, 0xfedcba9876543210, 4, 99};
    const Vote vote{70000, VoteType::PRECOMMIT, 12, MAX_ROUND, NIL, UINT64_MAX};
    const Commit commit{12, 3, 8, {{1, 5}, {70000, UINT64_MAX}}};
    const auto check = [](const auto& message, std::size_t size, auto read) {
        const std::string bytes = Encode(message);
        EXPECT_EQ(bytes.size(), size);
        codec::ByteReader in(bytes);
        EXPECT_TRUE(read(in) == message);
        EXPECT_TRUE(in.AtEnd());
        for (std::size_t cut = 0; cut < bytes.size(); ++cut)
        {
            codec::ByteReader torn(std::string_view(bytes).substr(0, cut));
            read(torn);
            EXPECT_FALSE(torn.Ok()) << cut;
        }
    };
    check(proposal, PROPOSAL_BYTES, ReadProposal);
    check(vote, VOTE_BYTES, ReadVote);
    check(commit, COMMIT_BYTES + 2 * COMMIT_SIGNATURE_BYTES, ReadCommit);
}

TEST(TendermintCodec, NumbersAreInNetworkByteOrder)
{
    EXPECT_EQ(Encode(Vote{1, VoteType::PREVOTE, 2, 3, 4, 5}),
              std::string("\0\0\0\1"
                          "\1"
                          "\0\0\0\0\0\0\0\2"
                          "\0\0\0\3"
                          "\0\0\0\0\0\0\0\4"
                          "\0\0\0\0\0\0\0\5",
                          VOTE_BYTES));
}

TEST(TendermintCodec, RefusesWhatNoValidatorSends)
{
    const auto refused = [](const auto& message, auto read) {
        const std::string bytes = Encode(message);
        codec::ByteReader in(bytes);
        read(in);
        return !in.Ok();
    };
    EXPECT_TRUE(refused(Proposal{1, 1, 0, NIL, NO_ROUND, 0}, ReadProposal));
    EXPECT_TRUE(refused(Proposal{1, 1, 3, 7, 3, 0}, ReadProposal));
    EXPECT_TRUE(refused(Proposal{1, 1, 3, 7, -2, 0}, ReadProposal));
    EXPECT_TRUE(refused(Proposal{1, 0, 3, 7, 1, 0}, ReadProposal)) << "the genesis is decided";
    EXPECT_TRUE(refused(Vote{1, VoteType::PREVOTE, 1, MAX_ROUND + 1, 7, 0}, ReadVote));
    EXPECT_TRUE(refused(Vote{1, static_cast<VoteType>(0), 1, 1, 7, 0}, ReadVote));
    EXPECT_TRUE(refused(Commit{1, -1, 7, {}}, ReadCommit));
}
