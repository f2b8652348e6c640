#include "validator-statement.h"

#include <algorithm>

namespace ns3::evidence
{

using tendermint::Proposal;

namespace
{

// So that no signature of something else passes for one of these.
constexpr uint64_t PROPOSAL_SEED = 0x74656e6465725f70;
constexpr uint64_t VOTE_SEED = 0x74656e6465725f76;

} // namespace

Position
PositionOf(const Proposal& proposal)
{
    return {proposal.height, proposal.round, 0};
}

Position
PositionOf(const tendermint::Vote& vote)
{
    return {vote.height, vote.round, static_cast<int>(vote.type)};
}

Position
PositionOf(const AggregateVote& vote)
{
    return {vote.height, vote.round, static_cast<int>(vote.type)};
}

Claim
ClaimOf(const Proposal& proposal)
{
    return {proposal.value, proposal.validRound};
}

Claim
ClaimOf(const tendermint::Vote& vote)
{
    return {vote.value, tendermint::NO_ROUND};
}

Claim
ClaimOf(const AggregateVote& vote)
{
    return {vote.value, tendermint::NO_ROUND};
}

AggregateVote
Aggregate(const tendermint::Vote& vote)
{
    AggregateVote aggregate{vote.type, vote.height, vote.round, vote.value};
    aggregate.voters.Add(vote.validator);
    aggregate.votes = vote.signature;
    return aggregate;
}

uint64_t
DigestOf(const Proposal& proposal)
{
    return Hash(PROPOSAL_SEED)
        .Add(proposal.height)
        .Add(static_cast<uint64_t>(proposal.round))
        .Add(proposal.value)
        .Add(static_cast<uint64_t>(proposal.validRound))
        .Get();
}

uint64_t
DigestOf(const tendermint::Vote& vote)
{
    return Hash(VOTE_SEED)
        .Add(static_cast<uint64_t>(vote.type))
        .Add(vote.height)
        .Add(static_cast<uint64_t>(vote.round))
        .Add(vote.value)
        .Get();
}

uint64_t
DigestOf(const AggregateVote& vote)
{
    return DigestOf(tendermint::Vote{0, vote.type, vote.height, vote.round, vote.value});
}

bool
IsGenuine(const KeyRing& keys, const tendermint::Message& message)
{
    if (const auto* vote = std::get_if<tendermint::Vote>(&message))
    {
        return keys.Verify(vote->validator, DigestOf(*vote), vote->signature);
    }
    const auto& proposal = std::get<Proposal>(message);
    return keys.Verify(proposal.proposer, DigestOf(proposal), proposal.signature);
}

bool
IsGenuine(const KeyRing& keys, const tendermint::Commit& commit)
{
    return std::ranges::all_of(commit.signatures, [&](const auto& s) {
        return IsGenuine(keys, tendermint::Message(PrecommitOf(commit, s)));
    });
}

} // namespace ns3::evidence
