#ifndef RAFT_HEADER_H
#define RAFT_HEADER_H

#include "ns3/evidence-seal.h"
#include "ns3/message-header.h"
#include "ns3/raft-types.h"

#include <optional>

namespace ns3
{

/** A Raft message as it travels. */
struct SealedRaftMessage
{
    raft::Message message;
    std::optional<evidence::Seal> seal; //!< nothing where servers don't sign
};

/**
 * A Raft message on the wire, in network byte order: magic 'R', version, type, flags (1 byte each),
 * from, to (4), term (8), then the body and, if bit 0 of the flags says so, the seal
 * (evidence-codec.h). The term is the sender's; in a pre-vote and in the answer that grants it, it
 * is that of the planned election.
 *
 * The bodies, by type:
 *
 * - 0 RequestVote: index (8) and term (8) of the candidate's last entry, flags (1: 2 pre-vote,
 *   4 leadership transfer).
 * - 1 RequestVoteReply: flags (1: 1 granted, 2 answer to a pre-vote).
 * - 2 AppendEntries: index (8) and term (8) of the entry before those sent, commit index (8), round
 *   (8), number of entries (4), the entries. Each has its term (8), its type (1: 0 no-op,
 *   1 command, 2 members), a length (4; 0 for a no-op) and a store::Command or a raft::Membership.
 *   If bit 1 of the flags is set, the successors follow: slot in us (4), their number (1), their
 *   ids (4 each). They only set times, and are not signed.
 * - 3 AppendEntriesReply: success (1), the request's first index (8), match index (8), conflict
 *   index (8), conflict term (8), round (8).
 * - 4 InstallSnapshot: index (8) and term (8) of the last entry that the snapshot replaces, offset
 *   of the chunk (8), round (8), whether it is the last chunk (1), length of the members (4), the
 *   members, length of the chunk (4), the chunk. Only the last chunk may be empty. Together they
 *   are what KeyValueStore::Serialize() wrote, at most 1 GiB.
 * - 5 InstallSnapshotReply: installed (1), the request's index (8), offset of the next chunk (8),
 *   round (8). Installed is 1 if the follower has committed all entries up to this index, and has
 *   them on its disk.
 * - 6 TimeoutNow: no body.
 *
 * Success is 1 if the follower has the entry before those sent. The match index is then the last up
 * to which the log on its disk agrees with the leader's. Otherwise the conflict index says where to
 * compare the logs next, and the conflict term is that of the follower's entry at the request's
 * index, or 0 if its log is shorter. Fields that do not apply are 0.
 *
 * The round rises with each broadcast of heartbeats, and with each other message of the leader. An
 * answer repeats it, which shows what has arrived, and proves that the follower still accepted the
 * leader after that round began. It is 0 in the second answer to entries that came too early. If
 * bit 2 of the flags is set, the answer's body is followed by the time in us (4) for which the
 * follower ignores candidates (raft::Message::promise). It is not signed.
 *
 * Nothing that arrives is trusted: every length is checked against what is left of the packet, and
 * bytes after the message make it malformed.
 */
class RaftHeader : public MessageHeader<RaftHeader, SealedRaftMessage>
{
  public:
    using Content = SealedRaftMessage;

    static constexpr uint8_t MAGIC = 'R';
    static constexpr uint8_t VERSION = 3;
    static constexpr uint32_t ENTRY_SIZE = 8 + 1 + 4; //!< bytes of an entry without its command
    static constexpr uint32_t APPEND_SIZE = 56;       //!< bytes of an AppendEntries without entries
    static constexpr uint32_t CHUNK_SIZE = 61; //!< bytes of an InstallSnapshot without membership
                                               //!< and data

    /** @return the registered type. */
    static TypeId GetTypeId();

    /**
     * @param message the message to write
     * @param seal the one that belongs to it, or nothing
     */
    explicit RaftHeader(raft::Message message = {},
                        std::optional<evidence::Seal> seal = std::nullopt);

    static std::string Encode(const Content& content);
    static std::size_t Decode(std::string_view bytes, Content& content);
    void Print(std::ostream& os) const override;
};

} // namespace ns3

#endif /* RAFT_HEADER_H */
