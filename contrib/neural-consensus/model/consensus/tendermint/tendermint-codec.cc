#include "tendermint-codec.h"

namespace ns3::tendermint
{

namespace
{

template <typename T>
T
Checked(codec::ByteReader& in, T message)
{
    if (!IsWellFormed(message))
    {
        in.Fail();
    }
    return message;
}

} // namespace

void
Write(std::string& out, const Proposal& proposal)
{
    codec::WriteNumber(out, proposal.proposer);
    codec::WriteNumber(out, proposal.height);
    codec::WriteNumber(out, proposal.round);
    codec::WriteNumber(out, proposal.value);
    codec::WriteNumber(out, proposal.validRound);
    codec::WriteNumber(out, proposal.signature);
}

void
Write(std::string& out, const Vote& vote)
{
    codec::WriteNumber(out, vote.validator);
    codec::WriteNumber(out, static_cast<uint8_t>(vote.type));
    codec::WriteNumber(out, vote.height);
    codec::WriteNumber(out, vote.round);
    codec::WriteNumber(out, vote.value);
    codec::WriteNumber(out, vote.signature);
}

void
Write(std::string& out, const Commit& commit)
{
    codec::WriteNumber(out, commit.height);
    codec::WriteNumber(out, commit.round);
    codec::WriteNumber(out, commit.value);
    codec::WriteNumber(out, static_cast<uint32_t>(commit.signatures.size()));
    for (const CommitSignature& signature : commit.signatures)
    {
        codec::WriteNumber(out, signature.validator);
        codec::WriteNumber(out, signature.signature);
    }
}

Proposal
ReadProposal(codec::ByteReader& in)
{
    Proposal proposal;
    proposal.proposer = in.Number<ValidatorId>();
    proposal.height = in.Number<Height>();
    proposal.round = in.Number<Round>();
    proposal.value = in.Number<ValueId>();
    proposal.validRound = in.Number<Round>();
    proposal.signature = in.Number<Signature>();
    return Checked(in, proposal);
}

Vote
ReadVote(codec::ByteReader& in)
{
    Vote vote;
    vote.validator = in.Number<ValidatorId>();
    vote.type = static_cast<VoteType>(in.Number<uint8_t>());
    vote.height = in.Number<Height>();
    vote.round = in.Number<Round>();
    vote.value = in.Number<ValueId>();
    vote.signature = in.Number<Signature>();
    return Checked(in, vote);
}

Commit
ReadCommit(codec::ByteReader& in)
{
    Commit commit;
    commit.height = in.Number<Height>();
    commit.round = in.Number<Round>();
    commit.value = in.Number<ValueId>();
    const auto signatures = in.Number<uint32_t>();
    for (uint32_t i = 0; in.Ok() && i < signatures; ++i)
    {
        const auto validator = in.Number<ValidatorId>();
        commit.signatures.push_back({validator, in.Number<Signature>()});
    }
    return Checked(in, commit);
}

} // namespace ns3::tendermint
