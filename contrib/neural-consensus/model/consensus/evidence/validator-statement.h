#ifndef VALIDATOR_STATEMENT_H
#define VALIDATOR_STATEMENT_H

#include "evidence-keys.h"

#include "ns3/tendermint-types.h"

#include <tuple>
#include <utility>

/**
 * @file
 * What validators of Tendermint sign: votes and proposals. At each position in the chain a correct
 * one signs one thing of a kind, whatever crashes (doc/design/evidence.md).
 */
namespace ns3::evidence
{

/** Votes of one type for one value at one height and round, with their signatures as one. */
struct AggregateVote
{
    tendermint::VoteType type{tendermint::VoteType::PREVOTE};
    tendermint::Height height{0};
    tendermint::Round round{0};
    tendermint::ValueId value{tendermint::NIL};
    SignerSet voters{};
    Signature votes{0}; //!< aggregate of theirs

    bool operator==(const AggregateVote&) const = default;
};

/** Height, round, and what stands there: 0 for a proposal, otherwise the type of the vote. */
using Position = std::tuple<tendermint::Height, tendermint::Round, int>;

/** What is said at a position: value and valid round. */
using Claim = std::pair<tendermint::ValueId, tendermint::Round>;

/** @return where a message or statement belongs */
Position PositionOf(const tendermint::Proposal& proposal);
Position PositionOf(const tendermint::Vote& vote);
Position PositionOf(const AggregateVote& vote);

/** @return what its signer may say only once at that position */
Claim ClaimOf(const tendermint::Proposal& proposal);
Claim ClaimOf(const tendermint::Vote& vote);
Claim ClaimOf(const AggregateVote& vote);

/** @return a vote as an aggregate of one */
AggregateVote Aggregate(const tendermint::Vote& vote);

/** @return what the proposer signs, all fields but the signature */
uint64_t DigestOf(const tendermint::Proposal& proposal);
/** @return what the voter signs: the same for all who vote for this value there */
uint64_t DigestOf(const tendermint::Vote& vote);
/** @return what each of the voters signed */
uint64_t DigestOf(const AggregateVote& vote);

/** @return whether its sender signed the message */
bool IsGenuine(const KeyRing& keys, const tendermint::Message& message);
/** @return whether all who stand in a commit signed its precommit; how many are enough is no
 * question */
bool IsGenuine(const KeyRing& keys, const tendermint::Commit& commit);

} // namespace ns3::evidence

#endif /* VALIDATOR_STATEMENT_H */
