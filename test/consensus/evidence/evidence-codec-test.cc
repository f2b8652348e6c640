// What servers tell each other of signed statements, as bytes.
#include "model/consensus/evidence/evidence-codec.h"

#include <algorithm>
#include <gtest/gtest.h>
#include <random>
#include <string>
#include <vector>

namespace ns3::evidence::test
{

namespace
{

using tendermint::Proposal;
using tendermint::VoteType;

std::string
BytesOf(const std::vector<Statement>& statements)
{
    Digest digest;
    for (const auto& statement : statements)
    {
        EXPECT_TRUE(digest.Add(statement));
    }
    std::string bytes;
    WriteDigest(bytes, digest);
    EXPECT_EQ(bytes.size(), digest.GetSize());
    return bytes;
}

/** One of each kind, and entries in runs and alone. */
std::vector<Statement>
EveryStatement()
{
    const uint64_t large = 0xf102030405060708;
    SignerSet voters;
    voters.Add(1);
    voters.Add(256);
    return {Vote{1, large, 256, large + 1},
            Leads{256, 3, voters, large, large + 2},
            Holds{5, 6, 8, 4, large, 1},
            Holds{5, 6, 12, 4, large, 2},
            Holds{5, 6, 16, 4, large, 3},
            Holds{5, 6, 17, 4, large, 4},
            Holds{5, 6, 18, 5, large, 5},
            Ack{3, 4, 5, 6, 7, 8, large},
            AggregateVote{VoteType::PREVOTE, large, 3, 7, voters, 9},
            AggregateVote{VoteType::PRECOMMIT, large, 3, 7, voters, 9},
            Proposal{256, large, 65535, large, tendermint::NO_ROUND, 5}};
}

} // namespace

TEST(EvidenceCodec, EveryStatementReadsBackAsItWas)
{
    const auto back = ReadDigest(BytesOf(EveryStatement()));
    ASSERT_TRUE(back);
    EXPECT_EQ(back->GetStatements(), EveryStatement());
}

TEST(EvidenceCodec, ADigestThatIsCutOffWithinAStatementIsRefused)
{
    const auto statements = EveryStatement();
    std::vector<std::size_t> whole; // sizes at which a digest may end
    std::vector<Statement> some;
    for (const auto& statement : statements)
    {
        whole.push_back(BytesOf(some).size());
        some.push_back(statement);
    }
    const std::string bytes = BytesOf(statements);
    for (std::size_t size = 0; size < bytes.size(); ++size)
    {
        const bool read = ReadDigest(bytes.substr(0, size)).has_value();
        // Within a run of entries the count says how many there are.
        const bool mayEnd = std::count(whole.begin(), whole.end(), size) > 0;
        EXPECT_TRUE(!read || mayEnd) << size;
        EXPECT_TRUE(read || size != 0);
    }
}

TEST(EvidenceCodec, WhatNoDigestIsIsRefused)
{
    const auto refuses =
        [](std::size_t place, int value, const std::vector<Statement>& statements) {
            std::string bytes = BytesOf(statements);
            EXPECT_TRUE(ReadDigest(bytes));
            bytes.at(place) = static_cast<char>(value);
            EXPECT_FALSE(ReadDigest(bytes)) << "byte " << place << " is " << value;
        };
    const Statement vote = Vote{1, 2, 3, 4};
    const Statement entry = Holds{1, 2, 3, 4, 5, 6};
    for (int kind : {0, 2, 3, 4, 5, 255})
    {
        refuses(0, kind, {vote});
    }
    refuses(2, 0, {vote});                             // signer 0
    refuses(1, 2, {vote});                             // signer above 256
    refuses(12, 0, {vote});                            // candidate 0
    refuses(11, 2, {vote});                            // candidate above 256
    refuses(27, 1, {entry});                           // a distance where there is but one
    refuses(28, 0, {entry});                           // no entries
    refuses(28, 2, {entry});                           // more than there are
    refuses(27, 16, {entry, Holds{1, 2, 4, 4, 5, 6}}); // too far apart
}

TEST(EvidenceCodec, ADigestWhoseRunsAreNotAsLongAsTheyCanBeIsRefused)
{
    const std::string first = BytesOf({Holds{1, 2, 3, 4, 5, 6}});
    for (const std::vector<Statement>& next : {
             // Two runs where one would do.
             std::vector<Statement>{Holds{1, 2, 4, 4, 5, 6}},
             // The second run's first entry, but not its second one, goes on with the first run.
             {Holds{1, 2, 4, 4, 5, 6}, Holds{1, 2, 6, 4, 5, 6}},
             {Holds{1, 2, 3 + (1 << 15), 4, 5, 6}, Holds{1, 2, 4 + (1 << 15), 4, 5, 6}},
         })
    {
        const std::string second = BytesOf(next);
        ASSERT_TRUE(ReadDigest(second));
        EXPECT_FALSE(ReadDigest(first + second));
    }
}

TEST(EvidenceCodec, VotesThatCanBeOneRecordAreOneOrRefused)
{
    AggregateVote first{VoteType::PREVOTE, 5, 0, 7, {}, 9};
    AggregateVote second = first;
    first.voters.Add(1);
    second.voters.Add(2);
    EXPECT_EQ(BytesOf({first, second}).size(), Digest::VOTES_SIZE);
    EXPECT_FALSE(ReadDigest(BytesOf({first}) + BytesOf({second})));
    second.value = 8;
    EXPECT_TRUE(ReadDigest(BytesOf({first}) + BytesOf({second})));
    std::string bytes = BytesOf({first});
    bytes.at(1) = 3; // neither a prevote nor a precommit
    EXPECT_FALSE(ReadDigest(bytes));
    first.voters = {};
    EXPECT_FALSE(ReadDigest(BytesOf({first}))) << "of nobody";
}

TEST(EvidenceCodec, MoreThanOneDigestHoldsIsRefused)
{
    const std::string one = BytesOf({Vote{1, 2, 3, 4}});
    std::string bytes;
    for (int i = 0; i < 3000; ++i)
    {
        bytes += one;
    }
    EXPECT_FALSE(ReadDigest(bytes));
}

TEST(EvidenceCodec, RandomBytesNeverCrashAndWhatIsAcceptedEncodesToTheSameBytes)
{
    std::mt19937_64 random(11);
    const std::string whole = BytesOf(EveryStatement());
    std::size_t accepted = 0;
    for (int round = 0; round < 20000; ++round)
    {
        std::string bytes = whole;
        for (int i = 0; i < 2; ++i)
        {
            bytes[random() % bytes.size()] =
                static_cast<char>(random() % 2 == 0 ? random() : random() % 5);
        }
        if (const auto read = ReadDigest(bytes))
        {
            ++accepted;
            std::string again;
            WriteDigest(again, *read);
            ASSERT_EQ(again, bytes);
        }
    }
    EXPECT_GT(accepted, 1000U);
}

} // namespace ns3::evidence::test
