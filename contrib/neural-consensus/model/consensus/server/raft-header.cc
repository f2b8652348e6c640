#include "raft-header.h"

#include "model/codec/bytes.h"
#include "model/consensus/evidence/evidence-codec.h"

#include <algorithm>
#include <chrono>

namespace ns3
{

using namespace raft;

NS_OBJECT_ENSURE_REGISTERED(RaftHeader);

namespace
{

// Type numbers on the wire are the positions in MessageBody.
enum WireType : uint8_t
{
    REQUEST_VOTE = 0,
    REQUEST_VOTE_REPLY = 1,
    APPEND_ENTRIES = 2,
    APPEND_ENTRIES_REPLY = 3,
    INSTALL_SNAPSHOT = 4,
    INSTALL_SNAPSHOT_REPLY = 5,
    TIMEOUT_NOW = 6
};

// Bits of a vote request and of its answer.
constexpr uint8_t GRANTED = 1;
constexpr uint8_t PRE_VOTE = 2;
constexpr uint8_t DISRUPT_LEADER = 4;

// Bits of the flags in the envelope.
constexpr uint8_t SEALED = 1;
constexpr uint8_t SUCCESSORS = 2;
constexpr uint8_t PROMISE = 4;

void
WriteSuccession(std::string& out, const Succession& succession)
{
    const int64_t slot = std::chrono::ceil<std::chrono::microseconds>(succession.slot).count();
    codec::WriteNumber(out, static_cast<uint32_t>(std::clamp<int64_t>(slot, 0, UINT32_MAX)));
    codec::WriteNumber(out, static_cast<uint8_t>(succession.order.size()));
    for (const ServerId id : succession.order)
    {
        codec::WriteNumber<uint32_t>(out, id);
    }
}

Succession
ReadSuccession(codec::ByteReader& in)
{
    Succession succession;
    succession.slot = std::chrono::microseconds(in.Number<uint32_t>());
    succession.order.resize(in.Number<uint8_t>());
    for (ServerId& id : succession.order)
    {
        id = in.Number<uint32_t>();
    }
    if (succession.order.empty())
    {
        in.Fail();
    }
    return succession;
}

/** Rounds down, since a voter must not state more than it keeps. */
void
WritePromise(std::string& out, Duration promise)
{
    const int64_t length = std::chrono::floor<std::chrono::microseconds>(promise).count();
    codec::WriteNumber(out, static_cast<uint32_t>(std::clamp<int64_t>(length, 0, UINT32_MAX)));
}

void
WritePayload(std::string& out, const Payload& bytes)
{
    codec::WriteText(out, bytes ? std::string_view(*bytes) : std::string_view());
}

struct BodyWriter
{
    std::string& out;

    void operator()(const RequestVote& m)
    {
        codec::WriteNumber<uint64_t>(out, m.lastLogIndex);
        codec::WriteNumber<uint64_t>(out, m.lastLogTerm);
        codec::WriteNumber<uint8_t>(out,
                                    (m.preVote ? PRE_VOTE : 0) |
                                        (m.disruptLeader ? DISRUPT_LEADER : 0));
    }

    void operator()(const RequestVoteReply& m)
    {
        codec::WriteNumber<uint8_t>(out, (m.granted ? GRANTED : 0) | (m.preVote ? PRE_VOTE : 0));
    }

    void operator()(const AppendEntries& m)
    {
        codec::WriteNumber<uint64_t>(out, m.prevLogIndex);
        codec::WriteNumber<uint64_t>(out, m.prevLogTerm);
        codec::WriteNumber<uint64_t>(out, m.commitIndex);
        codec::WriteNumber<uint64_t>(out, m.round);
        codec::WriteNumber<uint32_t>(out, m.entries.size());
        for (const auto& entry : m.entries)
        {
            codec::WriteNumber<uint64_t>(out, entry.term);
            codec::WriteNumber(out, static_cast<uint8_t>(entry.type));
            WritePayload(out, entry.command);
        }
    }

    void operator()(const AppendEntriesReply& m)
    {
        codec::WriteNumber<uint8_t>(out, m.success ? 1 : 0);
        codec::WriteNumber<uint64_t>(out, m.prevLogIndex);
        codec::WriteNumber<uint64_t>(out, m.matchIndex);
        codec::WriteNumber<uint64_t>(out, m.conflictIndex);
        codec::WriteNumber<uint64_t>(out, m.conflictTerm);
        codec::WriteNumber<uint64_t>(out, m.round);
    }

    void operator()(const InstallSnapshot& m)
    {
        codec::WriteNumber<uint64_t>(out, m.lastIndex);
        codec::WriteNumber<uint64_t>(out, m.lastTerm);
        codec::WriteNumber<uint64_t>(out, m.offset);
        codec::WriteNumber<uint64_t>(out, m.round);
        codec::WriteNumber<uint8_t>(out, m.done ? 1 : 0);
        WritePayload(out, m.membership);
        WritePayload(out, m.data);
    }

    void operator()(const InstallSnapshotReply& m)
    {
        codec::WriteNumber<uint8_t>(out, m.installed ? 1 : 0);
        codec::WriteNumber<uint64_t>(out, m.lastIndex);
        codec::WriteNumber<uint64_t>(out, m.offset);
        codec::WriteNumber<uint64_t>(out, m.round);
    }

    void operator()(const TimeoutNow&)
    {
    }
};

/** @return a byte in which no other bits may be set than those allowed */
uint8_t
ReadBits(codec::ByteReader& in, uint8_t allowed)
{
    const uint8_t value = in.Number<uint8_t>();
    if ((value & ~allowed) != 0)
    {
        in.Fail();
    }
    return value;
}

bool
ReadFlag(codec::ByteReader& in)
{
    return ReadBits(in, 1) == 1;
}

Payload
ReadPayload(codec::ByteReader& in)
{
    return std::make_shared<const std::string>(in.Text());
}

Entry
ReadEntry(codec::ByteReader& in)
{
    Entry entry;
    entry.term = in.Number<uint64_t>();
    const uint8_t type = in.Number<uint8_t>();
    std::string command = in.Text();
    if (type > static_cast<uint8_t>(EntryType::MEMBERSHIP))
    {
        in.Fail();
        return entry;
    }
    entry.type = static_cast<EntryType>(type);
    if (entry.type != EntryType::NOOP)
    {
        entry.command = std::make_shared<const std::string>(std::move(command));
    }
    else if (!command.empty())
    {
        in.Fail();
    }
    return entry;
}

AppendEntries
ReadAppendEntries(codec::ByteReader& in)
{
    AppendEntries m;
    m.prevLogIndex = in.Number<uint64_t>();
    m.prevLogTerm = in.Number<uint64_t>();
    m.commitIndex = in.Number<uint64_t>();
    m.round = in.Number<uint64_t>();
    const uint32_t count = in.Number<uint32_t>();
    if (count > in.Remaining() / RaftHeader::ENTRY_SIZE)
    {
        in.Fail(); // before memory is reserved for entries that cannot be there
        return m;
    }
    m.entries.reserve(count);
    for (uint32_t i = 0; i < count && in.Ok(); ++i)
    {
        m.entries.push_back(ReadEntry(in));
    }
    return m;
}

MessageBody
ReadBody(uint8_t type, codec::ByteReader& in)
{
    switch (type)
    {
    case REQUEST_VOTE: {
        RequestVote m;
        m.lastLogIndex = in.Number<uint64_t>();
        m.lastLogTerm = in.Number<uint64_t>();
        const uint8_t bits = ReadBits(in, PRE_VOTE | DISRUPT_LEADER);
        m.preVote = (bits & PRE_VOTE) != 0;
        m.disruptLeader = (bits & DISRUPT_LEADER) != 0;
        return m;
    }
    case REQUEST_VOTE_REPLY: {
        const uint8_t bits = ReadBits(in, GRANTED | PRE_VOTE);
        return RequestVoteReply{(bits & GRANTED) != 0, (bits & PRE_VOTE) != 0};
    }
    case APPEND_ENTRIES:
        return ReadAppendEntries(in);
    case APPEND_ENTRIES_REPLY: {
        AppendEntriesReply m;
        m.success = ReadFlag(in);
        m.prevLogIndex = in.Number<uint64_t>();
        m.matchIndex = in.Number<uint64_t>();
        m.conflictIndex = in.Number<uint64_t>();
        m.conflictTerm = in.Number<uint64_t>();
        m.round = in.Number<uint64_t>();
        return m;
    }
    case INSTALL_SNAPSHOT: {
        InstallSnapshot m;
        m.lastIndex = in.Number<uint64_t>();
        m.lastTerm = in.Number<uint64_t>();
        m.offset = in.Number<uint64_t>();
        m.round = in.Number<uint64_t>();
        m.done = ReadFlag(in);
        m.membership = ReadPayload(in);
        m.data = ReadPayload(in);
        return m;
    }
    case INSTALL_SNAPSHOT_REPLY: {
        InstallSnapshotReply m;
        m.installed = ReadFlag(in);
        m.lastIndex = in.Number<uint64_t>();
        m.offset = in.Number<uint64_t>();
        m.round = in.Number<uint64_t>();
        return m;
    }
    case TIMEOUT_NOW:
        return TimeoutNow{};
    default:
        in.Fail();
        return RequestVote{};
    }
}

} // namespace

TypeId
RaftHeader::GetTypeId()
{
    static TypeId tid = TypeId("ns3::RaftHeader")
                            .SetParent<Header>()
                            .SetGroupName("NeuralConsensus")
                            .AddConstructor<RaftHeader>();
    return tid;
}

RaftHeader::RaftHeader(Message message, std::optional<evidence::Seal> seal)
    : MessageHeader({std::move(message), std::move(seal)})
{
}

std::string
RaftHeader::Encode(const Content& content)
{
    std::string out;
    out.reserve(256); // most messages are shorter
    codec::WriteNumber<uint8_t>(out, MAGIC);
    codec::WriteNumber<uint8_t>(out, VERSION);
    const Message& message = content.message;
    codec::WriteNumber(out, static_cast<uint8_t>(message.body.index()));
    const auto* append = std::get_if<AppendEntries>(&message.body);
    const bool hasOrder = append && !append->succession.order.empty();
    const bool hasPromise = message.promise && AnswersLeader(message.body);
    codec::WriteNumber<uint8_t>(out,
                                (content.seal ? SEALED : 0) | (hasOrder ? SUCCESSORS : 0) |
                                    (hasPromise ? PROMISE : 0));
    codec::WriteNumber<uint32_t>(out, message.from);
    codec::WriteNumber<uint32_t>(out, message.to);
    codec::WriteNumber<uint64_t>(out, message.term);
    std::visit(BodyWriter{out}, message.body);
    if (hasOrder)
    {
        WriteSuccession(out, append->succession);
    }
    if (hasPromise)
    {
        WritePromise(out, *message.promise);
    }
    if (content.seal)
    {
        evidence::WriteSeal(out, message, *content.seal);
    }
    return out;
}

std::size_t
RaftHeader::Decode(std::string_view bytes, Content& content)
{
    codec::ByteReader in(bytes);
    const uint8_t magic = in.Number<uint8_t>();
    const uint8_t version = in.Number<uint8_t>();
    const uint8_t type = in.Number<uint8_t>();
    const uint8_t flags = in.Number<uint8_t>();
    Message& message = content.message;
    message.from = in.Number<uint32_t>();
    message.to = in.Number<uint32_t>();
    message.term = in.Number<uint64_t>();
    const bool answersLeader = type == APPEND_ENTRIES_REPLY || type == INSTALL_SNAPSHOT_REPLY;
    const uint8_t allowed =
        SEALED | (type == APPEND_ENTRIES ? SUCCESSORS : 0) | (answersLeader ? PROMISE : 0);
    if (magic != MAGIC || version != VERSION || (flags & ~allowed) != 0 || !in.Ok())
    {
        return 0;
    }
    message.body = ReadBody(type, in);
    if ((flags & SUCCESSORS) != 0)
    {
        std::get<AppendEntries>(message.body).succession = ReadSuccession(in);
    }
    message.promise.reset();
    if ((flags & PROMISE) != 0)
    {
        message.promise = std::chrono::microseconds(in.Number<uint32_t>());
    }
    if ((flags & SEALED) != 0 && in.Ok())
    {
        content.seal = evidence::ReadSeal(in, message);
    }
    return in.Ok() ? in.Position() : 0;
}

void
RaftHeader::Print(std::ostream& os) const
{
    static const char* const names[] = {"RequestVote",
                                        "RequestVoteReply",
                                        "AppendEntries",
                                        "AppendEntriesReply",
                                        "InstallSnapshot",
                                        "InstallSnapshotReply",
                                        "TimeoutNow"};
    if (!IsValid())
    {
        os << "malformed";
        return;
    }
    const Message& message = m_message.message;
    os << names[message.body.index()] << " " << message.from << ">" << message.to
       << " term=" << message.term;
    if (const auto* append = std::get_if<AppendEntries>(&message.body))
    {
        os << " prev=" << append->prevLogIndex << " entries=" << append->entries.size()
           << " commit=" << append->commitIndex;
    }
    else if (const auto* reply = std::get_if<AppendEntriesReply>(&message.body))
    {
        os << (reply->success ? " match=" : " refused conflict=")
           << (reply->success ? reply->matchIndex : reply->conflictIndex);
    }
    else if (const auto* request = std::get_if<RequestVote>(&message.body))
    {
        os << (request->preVote ? " pre-vote" : " vote") << " last=" << request->lastLogIndex
           << " lastTerm=" << request->lastLogTerm << (request->disruptLeader ? " transfer" : "");
    }
    else if (const auto* vote = std::get_if<RequestVoteReply>(&message.body))
    {
        os << (vote->preVote ? " pre-vote" : " vote") << (vote->granted ? " granted" : " refused");
    }
    else if (const auto* chunk = std::get_if<InstallSnapshot>(&message.body))
    {
        os << " last=" << chunk->lastIndex << " offset=" << chunk->offset
           << (chunk->done ? " done" : "");
    }
    else if (const auto* held = std::get_if<InstallSnapshotReply>(&message.body))
    {
        os << " last=" << held->lastIndex << " offset=" << held->offset
           << (held->installed ? " installed" : "");
    }
}

} // namespace ns3
