#include "tendermint-wal.h"

#include "model/codec/framed-record.h"
#include "tendermint-codec.h"

#include <cstdint>
#include <iterator>
#include <utility>
#include <variant>

namespace ns3::tendermint
{

namespace
{

// A record's body is its type, which is its position in Record, from 1 on, and its payload.
constexpr std::size_t TYPE_BYTES = 1;
constexpr std::size_t PAYLOAD_BYTES[] = {
    8 + 4,              // BeginRound
    8 + 4 + 1,          // Timeout
    PROPOSAL_BYTES + 1, // ReceiveProposal
    VOTE_BYTES,         // Vote
    8 + 4 + 8,          // ProposeValue
    COMMIT_BYTES        // Commit, without its signatures
};
static_assert(std::size(PAYLOAD_BYTES) == std::variant_size_v<Record>);

void
Write(std::string& out, const BeginRound& next)
{
    codec::WriteNumber(out, next.height);
    codec::WriteNumber(out, next.round);
}

void
Write(std::string& out, const Timeout& timeout)
{
    codec::WriteNumber(out, timeout.height);
    codec::WriteNumber(out, timeout.round);
    codec::WriteNumber(out, static_cast<uint8_t>(timeout.step));
}

void
Write(std::string& out, const ReceiveProposal& received)
{
    Write(out, received.proposal);
    codec::WriteNumber(out, static_cast<uint8_t>(received.valid));
}

void
Write(std::string& out, const ProposeValue& answer)
{
    codec::WriteNumber(out, answer.height);
    codec::WriteNumber(out, answer.round);
    codec::WriteNumber(out, answer.value);
}

/** @return a record; good only if in.Ok() afterwards. What makes no sense to a core is its matter.
 */
Record
ReadRecord(codec::ByteReader& in)
{
    // Braces keep the order of what is read.
    switch (in.Number<uint8_t>())
    {
    case 1:
        return BeginRound{in.Number<Height>(), in.Number<Round>()};
    case 2:
        return Timeout{in.Number<Height>(),
                       in.Number<Round>(),
                       static_cast<RoundStep>(in.Number<uint8_t>())};
    case 3:
        return ReceiveProposal{ReadProposal(in), in.Number<uint8_t>() == 1};
    case 4:
        return ReadVote(in);
    case 5:
        return ProposeValue{in.Number<Height>(), in.Number<Round>(), in.Number<ValueId>()};
    case 6:
        return ReadCommit(in);
    default:
        in.Fail();
        return {};
    }
}

template <typename T>
Height
HeightOf(const T& taken)
{
    return taken.height;
}

Height
HeightOf(const ReceiveProposal& received)
{
    return received.proposal.height;
}

} // namespace

void
AppendRecord(const Record& record, std::string& out)
{
    codec::FramedRecord frame(out);
    codec::WriteNumber(out, static_cast<uint8_t>(record.index() + 1));
    std::visit([&](const auto& r) { Write(out, r); }, record);
    frame.Close();
}

std::size_t
SizeOnDisk(const Record& record)
{
    const auto* commit = std::get_if<Commit>(&record);
    return codec::RECORD_FRAME_BYTES + TYPE_BYTES + PAYLOAD_BYTES[record.index()] +
           (commit ? commit->signatures.size() * COMMIT_SIGNATURE_BYTES : 0);
}

WalRecovery
RecoverRecords(std::string_view bytes, DurableState& durable)
{
    WalRecovery recovery;
    for (;;)
    {
        const auto body = codec::TakeFramedRecord(bytes.substr(recovery.goodBytes));
        if (!body)
        {
            recovery.reason = body.error();
            return recovery;
        }
        codec::ByteReader in(*body);
        Record record = ReadRecord(in);
        if (!in.AtEnd())
        {
            recovery.reason = "a record of an unknown type, or with fields out of range";
            return recovery;
        }
        const Height height = std::visit([](const auto& r) { return HeightOf(r); }, record);
        if (height != durable.chain.size() + 1)
        {
            recovery.reason = "a record of another height than the one after the chain";
            return recovery;
        }
        ApplyRecord(durable, std::move(record));
        recovery.goodBytes += codec::RECORD_FRAME_BYTES + body->size();
        ++recovery.records;
    }
}

} // namespace ns3::tendermint
