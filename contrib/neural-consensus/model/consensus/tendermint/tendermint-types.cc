#include "tendermint-types.h"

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

const char*
StepName(RoundStep step)
{
    static const char* const names[] = {"propose", "prevote", "precommit", "decided"};
    return names[static_cast<std::size_t>(step)];
}

} // namespace ns3::tendermint
