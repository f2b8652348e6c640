#include "tendermint-types.h"

#include <tuple>

namespace ns3::tendermint
{

namespace
{

bool
IsPosition(Height height, Round round)
{
    return height > 0 && round >= 0 && round <= MAX_ROUND;
}

} // namespace

bool
IsWellFormed(const Proposal& proposal)
{
    return IsPosition(proposal.height, proposal.round) && proposal.value != NIL &&
           proposal.validRound >= NO_ROUND && proposal.validRound < proposal.round;
}

bool
IsWellFormed(const Vote& vote)
{
    return IsPosition(vote.height, vote.round) &&
           (vote.type == VoteType::PREVOTE || vote.type == VoteType::PRECOMMIT);
}

bool
IsWellFormed(const Commit& commit)
{
    return IsPosition(commit.height, commit.round) && commit.value != NIL;
}

Vote
PrecommitOf(const Commit& commit, const CommitSignature& signature)
{
    return {signature.validator,
            VoteType::PRECOMMIT,
            commit.height,
            commit.round,
            commit.value,
            signature.signature};
}

bool
operator==(const Proposal& a, const Proposal& b)
{
    return std::tie(a.proposer, a.height, a.round, a.value, a.validRound, a.signature) ==
           std::tie(b.proposer, b.height, b.round, b.value, b.validRound, b.signature);
}

bool
operator==(const Vote& a, const Vote& b)
{
    return std::tie(a.validator, a.type, a.height, a.round, a.value, a.signature) ==
           std::tie(b.validator, b.type, b.height, b.round, b.value, b.signature);
}

bool
operator==(const CommitSignature& a, const CommitSignature& b)
{
    return std::tie(a.validator, a.signature) == std::tie(b.validator, b.signature);
}

bool
operator==(const Commit& a, const Commit& b)
{
    return std::tie(a.height, a.round, a.value, a.signatures) ==
           std::tie(b.height, b.round, b.value, b.signatures);
}

const char*
StepName(RoundStep step)
{
    static const char* const names[] = {"propose", "prevote", "precommit", "decided"};
    return names[static_cast<std::size_t>(step)];
}

} // namespace ns3::tendermint
