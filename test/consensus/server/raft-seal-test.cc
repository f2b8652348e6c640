// The signatures behind Raft messages as bytes.
#include "model/consensus/evidence/evidence-codec.h"

#include "ns3/packet.h"
#include "ns3/raft-header.h"

#include <gtest/gtest.h>
#include <vector>

using namespace ns3;
using namespace ns3::evidence;

namespace
{

using Bytes = std::vector<uint8_t>;

Bytes
BytesOf(const Header& header)
{
    Ptr<Packet> packet = Create<Packet>();
    packet->AddHeader(header);
    Bytes bytes(packet->GetSize());
    packet->CopyData(bytes.data(), bytes.size());
    return bytes;
}

Ptr<Packet>
PacketOf(const Bytes& bytes)
{
    return Create<Packet>(bytes.data(), bytes.size());
}

/** A message of every shape that a seal has, and a seal with every field that goes with it. */
std::vector<RaftHeader::Content>
EveryShape()
{
    using namespace raft;
    const auto bytes = std::make_shared<const std::string>("x");
    Seal seal;
    seal.message = 1;
    std::vector<RaftHeader::Content> all;
    const auto add = [&](const MessageBody& body) {
        RaftHeader::Content& content = all.emplace_back();
        content.message = {1, 2, 3, body};
        content.seal = seal;
    };
    for (const MessageBody& body : std::vector<MessageBody>{RequestVote{1, 1, true},
                                                            RequestVoteReply{false, false},
                                                            RequestVoteReply{true, true},
                                                            AppendEntriesReply{false},
                                                            InstallSnapshotReply{9},
                                                            TimeoutNow{}})
    {
        add(body);
    }
    seal.statement = 2;
    add(RequestVote{1, 1});
    add(RequestVoteReply{true, false});
    seal.sent = 3;
    seal.sentUpTo = 4;
    add(AppendEntriesReply{true, 8, 9});
    add(InstallSnapshotReply{9, 0, true});
    seal.sentUpTo = 0;
    seal.voters.words = {5, 6, 7, 8};
    seal.votes = 9;
    add(InstallSnapshot{9, 1, bytes, 0, bytes, true});
    add(AppendEntries{});
    seal.entries = {10, 11};
    AppendEntries append;
    append.entries = {{3, EntryType::NOOP, nullptr}, {3, EntryType::COMMAND, bytes}};
    add(append);
    return all;
}

} // namespace

TEST(RaftSeal, EverySealReadsBackAsItWas)
{
    for (const auto& content : EveryShape())
    {
        const RaftHeader sealed(content.message, content.seal);
        const Bytes bytes = BytesOf(sealed);
        // RaftApplication relies on these sizes to know that a message fits.
        if (const auto* append = std::get_if<raft::AppendEntries>(&content.message.body))
        {
            EXPECT_EQ(bytes.size(),
                      RaftHeader(content.message).GetSerializedSize() + evidence::LEADER_SEAL_SIZE +
                          evidence::ENTRY_SEAL_SIZE * append->entries.size());
        }
        const auto back = RaftHeader::Parse(PacketOf(bytes));
        ASSERT_TRUE(back) << "kind " << content.message.body.index();
        ASSERT_TRUE(back->seal);
        EXPECT_EQ(*back->seal, *content.seal) << "kind " << content.message.body.index();
    }
}

TEST(RaftSeal, ASealThatIsCutOffOrTooLongIsRefused)
{
    for (const auto& content : EveryShape())
    {
        Bytes bytes = BytesOf(RaftHeader(content.message, content.seal));
        for (std::size_t size = 0; size < bytes.size(); ++size)
        {
            EXPECT_FALSE(RaftHeader::Parse(PacketOf(Bytes(bytes.begin(), bytes.begin() + size))));
        }
        bytes.push_back(0);
        EXPECT_FALSE(RaftHeader::Parse(PacketOf(bytes)));
    }
}
