#include "tendermint-message.h"

#include "model/codec/bytes.h"
#include "model/consensus/tendermint/tendermint-codec.h"

#include <algorithm>
#include <utility>

namespace ns3
{

using namespace tendermint;

namespace
{

constexpr uint8_t VERSION = 1;

// The second byte says what follows the third. A part says what its block is for.
enum WireType : uint8_t
{
    VOTES = 0,
    PART = 1,
    PART_OF_PROPOSAL = 2,
    PART_OF_COMMIT = 3,
    WANT = 4
};

void
Write(std::string& /* out */, std::monostate)
{
}

struct Writer
{
    std::string& out;

    void Begin(uint8_t type)
    {
        codec::WriteNumber(out, TENDERMINT_MAGIC);
        codec::WriteNumber(out, VERSION);
        codec::WriteNumber(out, type);
    }

    void operator()(const TendermintVotes& votes)
    {
        out.reserve(3 + votes.size() * VOTE_BYTES);
        Begin(VOTES);
        for (const Vote& vote : votes)
        {
            tendermint::Write(out, vote);
        }
    }

    void operator()(const TendermintPart& part)
    {
        out.reserve(256 + part.bytes.size());
        Begin(static_cast<uint8_t>(PART + part.purpose.index()));
        std::visit([this](const auto& purpose) { Write(out, purpose); }, part.purpose);
        codec::WriteNumber(out, part.value);
        codec::WriteNumber(out, part.size);
        codec::WriteNumber(out, part.index);
        out += part.bytes;
    }

    void operator()(const TendermintWant& want)
    {
        Begin(WANT);
        codec::WriteNumber(out, want.height);
        for (const TendermintWant::Held& held : want.held)
        {
            codec::WriteNumber(out, static_cast<uint8_t>(held.kind));
            codec::WriteNumber(out, held.round);
            codec::WriteNumber(out, held.value);
            for (const uint64_t word : held.members.words)
            {
                codec::WriteNumber(out, word);
            }
        }
    }
};

TendermintVotes
ReadVotes(codec::ByteReader& in)
{
    TendermintVotes votes;
    do
    {
        votes.push_back(ReadVote(in));
    } while (in.Ok() && in.Remaining() > 0);
    return votes;
}

/** @return which value the purpose names; the part's own where there is none */
ValueId
ValueOf(const TendermintPart& part)
{
    if (const auto* proposal = std::get_if<Proposal>(&part.purpose))
    {
        return proposal->value;
    }
    const auto* commit = std::get_if<Commit>(&part.purpose);
    return commit ? commit->value : part.value;
}

TendermintPart
ReadPart(codec::ByteReader& in, uint8_t type)
{
    TendermintPart part;
    if (type == PART_OF_PROPOSAL)
    {
        part.purpose = ReadProposal(in);
    }
    else if (type == PART_OF_COMMIT)
    {
        part.purpose = ReadCommit(in);
    }
    part.value = in.Number<ValueId>();
    part.size = in.Number<uint32_t>();
    part.index = in.Number<uint32_t>();
    const uint64_t from = uint64_t{part.index} * TendermintPart::BYTES;
    const bool exists = part.size <= TendermintBlockBytes::MAX_BYTES && from < part.size;
    if (!exists || part.value == NIL || ValueOf(part) != part.value ||
        in.Remaining() != std::min<uint64_t>(TendermintPart::BYTES, part.size - from))
    {
        in.Fail();
    }
    part.bytes = in.Bytes(in.Remaining());
    return part;
}

TendermintWant
ReadWant(codec::ByteReader& in)
{
    TendermintWant want;
    want.height = in.Number<Height>();
    while (in.Ok() && in.Remaining() > 0)
    {
        TendermintWant::Held held;
        const auto kind = in.Number<uint8_t>();
        held.kind = static_cast<TendermintWant::Kind>(kind);
        held.round = in.Number<Round>();
        held.value = in.Number<ValueId>();
        for (uint64_t& word : held.members.words)
        {
            word = in.Number<uint64_t>();
        }
        if (kind > static_cast<uint8_t>(TendermintWant::Kind::PRECOMMITS))
        {
            in.Fail();
        }
        want.held.push_back(held);
    }
    return want;
}

} // namespace

std::string
EncodeTendermint(const TendermintMessage& message)
{
    std::string out;
    std::visit(Writer{out}, message);
    return out;
}

std::optional<TendermintMessage>
DecodeTendermint(std::string_view bytes)
{
    codec::ByteReader in(bytes);
    const auto magic = in.Number<uint8_t>();
    const auto version = in.Number<uint8_t>();
    const auto type = in.Number<uint8_t>();
    if (magic != TENDERMINT_MAGIC || version != VERSION || type > WANT)
    {
        return std::nullopt;
    }
    TendermintMessage message;
    if (type == VOTES)
    {
        message = ReadVotes(in);
    }
    else if (type == WANT)
    {
        message = ReadWant(in);
    }
    else
    {
        message = ReadPart(in, type);
    }
    return in.AtEnd() ? std::make_optional(std::move(message)) : std::nullopt;
}

} // namespace ns3
