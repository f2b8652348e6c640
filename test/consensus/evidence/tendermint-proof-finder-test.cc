// What validators of Tendermint tell each other of votes and proposals, and what follows from it.

#include "ns3/tendermint-proof-finder.h"

#include <gtest/gtest.h>
#include <set>
#include <string>
#include <vector>

namespace ns3::evidence::test
{

namespace
{

using tendermint::Height;
using tendermint::Proposal;
using tendermint::ValidatorId;
using tendermint::ValueId;
using tendermint::VoteType;

constexpr ValidatorId VALIDATORS = 7;

/** Seven validators that watch each other. */
class EquivocationWitnesses : public testing::Test
{
  protected:
    EquivocationWitnesses()
    {
        for (ValidatorId id = 1; id <= VALIDATORS; ++id)
        {
            m_witnesses.emplace_back(id, m_keys.ring);
        }
    }

    tendermint::Vote Sign(ValidatorId by, Height height, ValueId value) const
    {
        tendermint::Vote vote{by, VoteType::PREVOTE, height, 0, value};
        vote.signature = m_keys.signers[by - 1].Sign(DigestOf(vote));
        return vote;
    }

    /** A prevote arrives from its validator. @return number of proofs */
    std::size_t Vote(ValidatorId by, ValidatorId to, Height height, ValueId value)
    {
        return m_witnesses[to - 1].Receive(by, Sign(by, height, value)).size();
    }

    std::size_t Propose(ValidatorId by, ValidatorId to, Height height, ValueId value)
    {
        Proposal proposal{by, height, 0, value};
        proposal.signature = m_keys.signers[by - 1].Sign(DigestOf(proposal));
        return m_witnesses[to - 1].Receive(by, proposal).size();
    }

    /** One heartbeat. @return what it proves to its receiver */
    std::vector<Proof> Tell(ValidatorId from, ValidatorId to)
    {
        m_digest.Clear();
        m_witnesses[from - 1].Tell(to, m_digest);
        EXPECT_LE(m_digest.GetSize(), Digest::MAX_BYTES);
        return m_witnesses[to - 1].Listen(from, m_digest);
    }

    /** @return heights of the votes that were told last */
    std::set<Height> HeightsTold() const
    {
        std::set<Height> heights;
        for (const Statement& statement : m_digest.GetStatements())
        {
            heights.insert(TermOf(statement));
        }
        return heights;
    }

    Keys m_keys{Keys::Make(VALIDATORS)};
    std::vector<TendermintProofFinder> m_witnesses; //!< by id - 1
    Digest m_digest;                                //!< of the last heartbeat
};

} // namespace

TEST_F(EquivocationWitnesses, TellOfAllVotesForAValueInOneRecordOfConstantSize)
{
    for (ValidatorId by = 2; by <= VALIDATORS; ++by)
    {
        Vote(by, 1, 5, 7);
    }
    EXPECT_TRUE(Tell(1, 2).empty());
    EXPECT_EQ(m_digest.GetSize(), Digest::VOTES_SIZE);
    EXPECT_TRUE(IsGenuine(*m_keys.ring, m_digest.GetStatements().front()));
    Tell(1, 2);
    EXPECT_EQ(m_digest.GetSize(), 0U) << "once";
    Vote(2, 1, 5, 7);
    Tell(1, 2);
    EXPECT_EQ(m_digest.GetSize(), 0U) << "the same again is no news";
}

TEST_F(EquivocationWitnesses, ConvictWhoVotesForTwoOnceTheyTalkAndPassItOn)
{
    for (ValidatorId by = 2; by <= VALIDATORS; ++by)
    {
        Vote(by, 1, 5, 7);
        EXPECT_EQ(Vote(by, 2, 5, by == 3 ? 8 : 7), 0U);
    }
    const auto proofs = Tell(1, 2);
    ASSERT_EQ(proofs.size(), 1U);
    EXPECT_EQ(proofs[0].accused, 3U);
    EXPECT_EQ(proofs[0].rule, Rule::DOUBLE_VOTE);
    EXPECT_EQ(proofs[0].term, 5U);
    EXPECT_EQ(proofs[0].witness, 1U);
    EXPECT_EQ(FindOffence(*m_keys.ring, 3, proofs[0].first, proofs[0].second), Rule::DOUBLE_VOTE);
    EXPECT_EQ(Tell(2, 4).size(), 1U) << "who received neither";
    EXPECT_EQ(Tell(2, 4).size(), 0U) << "once";
    EXPECT_EQ(Tell(4, 5).size(), 1U) << "from one to the next";
}

TEST_F(EquivocationWitnesses, ConvictWhoProposesTwo)
{
    Propose(3, 1, 5, 7);
    Propose(3, 2, 5, 8);
    const auto proofs = Tell(1, 2);
    ASSERT_EQ(proofs.size(), 1U);
    EXPECT_EQ(proofs[0].rule, Rule::DOUBLE_PROPOSAL);
    EXPECT_EQ(Tell(2, 6).size(), 1U);
}

TEST_F(EquivocationWitnesses, TellOfAProofTwiceShouldAHeartbeatBeLost)
{
    Vote(3, 1, 5, 7);
    EXPECT_EQ(Vote(3, 1, 5, 8), 1U);
    for (const std::size_t statements : {2, 2, 0})
    {
        m_digest.Clear();
        m_witnesses[0].Tell(4, m_digest);
        EXPECT_EQ(m_digest.GetStatements().size(), statements);
    }
}

TEST_F(EquivocationWitnesses, ChooseTheSameHeightsWhenThereAreTooMany)
{
    // One is told of 40 heights at once, the other of 20 of them: both choose some, and common
    // ones.
    for (Height height = 1; height <= 40; ++height)
    {
        Vote(3, 1, height, 7);
        if (height > 20)
        {
            Vote(3, 2, height, 8);
        }
    }
    Tell(1, 4);
    const auto some = HeightsTold();
    EXPECT_GE(some.size(), 4U);
    EXPECT_LE(some.size(), TendermintProofFinder::MESSAGES_TOLD);
    Tell(2, 4);
    std::size_t common = 0;
    for (const Height height : HeightsTold())
    {
        common += some.count(height);
    }
    EXPECT_GE(common, 2U);
    EXPECT_GE(Tell(1, 2).size(), 2U);
}

TEST_F(EquivocationWitnesses, AreNotMadeToForgetOrKeepSilentByWhoSaysMuch)
{
    // Two liars sign something for each of a thousand heights; a third one votes for two values.
    Vote(3, 1, 5, 7);
    Vote(3, 2, 5, 8);
    std::size_t proofs = 0;
    for (Height height = 1; height <= 1000; ++height)
    {
        Vote(6, 1, 1000000 + height, height);
        Vote(7, 1, 2000000 + height, height);
        if (height % 50 == 0)
        {
            proofs += Tell(1, 2).size();
        }
    }
    EXPECT_EQ(proofs, 1U);
}

TEST_F(EquivocationWitnesses, BelieveNothingThatWasNotSigned)
{
    Vote(3, 2, 5, 7);
    AggregateVote lie = Aggregate(Sign(4, 5, 8));
    lie.voters.Add(3);
    m_digest.Clear();
    m_digest.Add(lie);
    EXPECT_TRUE(m_witnesses[1].Listen(4, m_digest).empty());
    Statement election = evidence::Vote{3, 5, 4, 1};
    m_digest.Add(election);
    EXPECT_TRUE(m_witnesses[1].Listen(4, m_digest).empty()) << "what servers of Raft say";
}

} // namespace ns3::evidence::test
