#include "evidence-codec.h"

#include <utility>
#include <vector>

namespace ns3::evidence
{

using codec::WriteNumber;

namespace
{

// Kinds of records in a digest.
enum RecordKind : uint8_t
{
    VOTE = 1,
    LEADS = 2,
    ENTRIES = 3,
    ACK = 4,
    VOTES = 5,
    PROPOSAL = 6
};

void
WriteHead(std::string& out, RecordKind kind, ServerId signer, Term term)
{
    WriteNumber(out, static_cast<uint8_t>(kind));
    WriteNumber(out, static_cast<uint16_t>(signer));
    WriteNumber(out, term);
}

void
WriteVoters(std::string& out, const SignerSet& voters)
{
    for (const uint64_t word : voters.words)
    {
        WriteNumber(out, word);
    }
}

SignerSet
ReadVoters(codec::ByteReader& in)
{
    SignerSet voters;
    for (uint64_t& word : voters.words)
    {
        word = in.Number<uint64_t>();
    }
    return voters;
}

ServerId
ReadServer(codec::ByteReader& in)
{
    const ServerId server = in.Number<uint16_t>();
    if (server < 1 || server > MAX_SIGNER)
    {
        in.Fail();
    }
    return server;
}

/** Writes all but entries, which go in runs. */
struct StatementWriter
{
    std::string& out;

    void operator()(const Vote& vote)
    {
        WriteHead(out, VOTE, vote.signer, vote.term);
        WriteNumber(out, static_cast<uint16_t>(vote.candidate));
        WriteNumber(out, vote.signature);
    }

    void operator()(const Leads& leads)
    {
        WriteHead(out, LEADS, leads.signer, leads.term);
        WriteVoters(out, leads.voters);
        WriteNumber(out, leads.votes);
        WriteNumber(out, leads.signature);
    }

    void operator()(const Holds&)
    {
    }

    void operator()(const Ack& ack)
    {
        WriteHead(out, ACK, ack.signer, ack.term);
        WriteNumber(out, static_cast<uint16_t>(ack.leader));
        WriteNumber(out, ack.index);
        WriteNumber(out, ack.sentUpTo);
        WriteNumber(out, ack.sent);
        WriteNumber(out, ack.signature);
    }

    void operator()(const AggregateVote& vote)
    {
        WriteNumber(out, static_cast<uint8_t>(VOTES));
        WriteNumber(out, static_cast<uint8_t>(vote.type));
        WriteNumber(out, vote.height);
        WriteNumber(out, static_cast<uint32_t>(vote.round));
        WriteNumber(out, vote.value);
        WriteVoters(out, vote.voters);
        WriteNumber(out, vote.votes);
    }

    void operator()(const tendermint::Proposal& proposal)
    {
        WriteHead(out, PROPOSAL, proposal.proposer, proposal.height);
        WriteNumber(out, static_cast<uint32_t>(proposal.round));
        WriteNumber(out, proposal.value);
        WriteNumber(out, static_cast<uint32_t>(proposal.validRound));
        WriteNumber(out, proposal.signature);
    }
};

/** Writes the run of entries that begins at a position. @return the position behind it */
std::size_t
WriteRun(std::string& out, const std::vector<Statement>& statements, std::size_t begin)
{
    const Holds& first = std::get<Holds>(statements[begin]);
    EntryRun run(first);
    std::size_t end = begin + 1;
    for (; end < statements.size(); ++end)
    {
        const auto* next = std::get_if<Holds>(&statements[end]);
        if (!next || !run.Extend(*next))
        {
            break;
        }
    }
    WriteHead(out, ENTRIES, first.signer, first.term);
    WriteNumber(out, first.index);
    WriteNumber(out, first.entryTerm);
    WriteNumber(out, static_cast<uint8_t>(run.GetShift()));
    WriteNumber(out, static_cast<uint8_t>(run.GetCount()));
    for (std::size_t i = begin; i < end; ++i)
    {
        const Holds& entry = std::get<Holds>(statements[i]);
        WriteNumber(out, entry.hash);
        WriteNumber(out, entry.signature);
    }
    return end;
}

void
Add(codec::ByteReader& in, Digest& digest, const Statement& statement)
{
    if (in.Ok() && !digest.Add(statement))
    {
        in.Fail();
    }
}

void
ReadRun(codec::ByteReader& in, Digest& digest, ServerId signer, Term term)
{
    Holds entry{signer, term};
    entry.index = in.Number<uint64_t>();
    entry.entryTerm = in.Number<uint64_t>();
    const uint32_t shift = in.Number<uint8_t>();
    const uint32_t count = in.Number<uint8_t>();
    const uint32_t before = digest.GetSize();
    const Index first = entry.index;
    if (count == 0 || shift > EntryRun::MAX_SHIFT || (count == 1 && shift != 0))
    {
        in.Fail();
    }
    for (Index i = 0; i < count && in.Ok(); ++i)
    {
        entry.index = first + (i << shift);
        entry.hash = in.Number<uint64_t>();
        entry.signature = in.Number<uint64_t>();
        Add(in, digest, entry);
        // One run, and no part of it one of the run before: then it comes out as it came in.
        if (digest.GetSize() != before + Digest::RUN_SIZE + (i + 1) * Digest::ENTRY_SIZE)
        {
            in.Fail();
        }
    }
}

void
ReadVotes(codec::ByteReader& in, Digest& digest)
{
    AggregateVote vote;
    const uint8_t type = in.Number<uint8_t>();
    vote.type = static_cast<tendermint::VoteType>(type);
    vote.height = in.Number<uint64_t>();
    vote.round = static_cast<tendermint::Round>(in.Number<uint32_t>());
    vote.value = in.Number<uint64_t>();
    vote.voters = ReadVoters(in);
    vote.votes = in.Number<uint64_t>();
    const bool isVote = type == static_cast<uint8_t>(tendermint::VoteType::PREVOTE) ||
                        type == static_cast<uint8_t>(tendermint::VoteType::PRECOMMIT);
    const uint32_t before = digest.GetSize();
    Add(in, digest, vote);
    // Those that can be one record are one.
    if (!isVote || vote.voters.Count() == 0 || digest.GetSize() != before + Digest::VOTES_SIZE)
    {
        in.Fail();
    }
}

} // namespace

void
WriteSeal(std::string& out, const raft::Message& message, const Seal& seal)
{
    WriteNumber(out, seal.message);
    const bool leads = HasLeads(message);
    const bool acknowledges = HasAck(message);
    if (leads || acknowledges || HasVote(message))
    {
        WriteNumber(out, seal.statement);
    }
    if (acknowledges)
    {
        WriteNumber(out, seal.sentUpTo);
    }
    if (leads)
    {
        WriteVoters(out, seal.voters);
        WriteNumber(out, seal.votes);
    }
    if (leads || acknowledges)
    {
        WriteNumber(out, seal.sent);
    }
    for (const Signature signature : seal.entries)
    {
        WriteNumber(out, signature);
    }
}

Seal
ReadSeal(codec::ByteReader& in, const raft::Message& message)
{
    Seal seal;
    seal.message = in.Number<uint64_t>();
    const bool leads = HasLeads(message);
    const bool acknowledges = HasAck(message);
    if (leads || acknowledges || HasVote(message))
    {
        seal.statement = in.Number<uint64_t>();
    }
    if (acknowledges)
    {
        seal.sentUpTo = in.Number<uint64_t>();
    }
    if (leads)
    {
        seal.voters = ReadVoters(in);
        seal.votes = in.Number<uint64_t>();
    }
    if (leads || acknowledges)
    {
        seal.sent = in.Number<uint64_t>();
    }
    const std::size_t entries = CountHolds(message); // that were there, so memory is bounded
    seal.entries.reserve(entries);
    for (std::size_t i = 0; i < entries && in.Ok(); ++i)
    {
        seal.entries.push_back(in.Number<uint64_t>());
    }
    return seal;
}

void
WriteDigest(std::string& out, const Digest& digest)
{
    const auto& statements = digest.GetStatements();
    for (std::size_t i = 0; i < statements.size();)
    {
        if (std::holds_alternative<Holds>(statements[i]))
        {
            i = WriteRun(out, statements, i);
        }
        else
        {
            std::visit(StatementWriter{out}, statements[i++]);
        }
    }
}

std::optional<Digest>
ReadDigest(std::string_view bytes)
{
    codec::ByteReader in(bytes);
    Digest digest;
    while (in.Ok() && in.Remaining() > 0)
    {
        const uint8_t kind = in.Number<uint8_t>();
        if (kind == VOTES)
        {
            ReadVotes(in, digest);
            continue;
        }
        const ServerId signer = ReadServer(in);
        const Term term = in.Number<uint64_t>();
        switch (kind)
        {
        case VOTE: {
            Vote vote{signer, term};
            vote.candidate = ReadServer(in);
            vote.signature = in.Number<uint64_t>();
            Add(in, digest, vote);
            break;
        }
        case LEADS: {
            Leads leads{signer, term};
            leads.voters = ReadVoters(in);
            leads.votes = in.Number<uint64_t>();
            leads.signature = in.Number<uint64_t>();
            Add(in, digest, leads);
            break;
        }
        case ENTRIES:
            ReadRun(in, digest, signer, term);
            break;
        case ACK: {
            Ack ack{signer, term};
            ack.leader = ReadServer(in);
            ack.index = in.Number<uint64_t>();
            ack.sentUpTo = in.Number<uint64_t>();
            ack.sent = in.Number<uint64_t>();
            ack.signature = in.Number<uint64_t>();
            Add(in, digest, ack);
            break;
        }
        case PROPOSAL: {
            tendermint::Proposal proposal{signer, term};
            proposal.round = static_cast<tendermint::Round>(in.Number<uint32_t>());
            proposal.value = in.Number<uint64_t>();
            proposal.validRound = static_cast<tendermint::Round>(in.Number<uint32_t>());
            proposal.signature = in.Number<uint64_t>();
            Add(in, digest, proposal);
            break;
        }
        default:
            in.Fail();
        }
    }
    return in.Ok() ? std::optional(std::move(digest)) : std::nullopt;
}

} // namespace ns3::evidence
