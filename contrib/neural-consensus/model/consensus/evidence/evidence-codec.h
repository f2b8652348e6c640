#ifndef EVIDENCE_CODEC_H
#define EVIDENCE_CODEC_H

#include "evidence-digest.h"
#include "evidence-seal.h"
#include "model/codec/bytes.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/**
 * @file
 * Seals behind Raft messages and digests in heartbeats as bytes, in network byte order.
 *
 * What a seal has depends on its message. Votes are RequestVote and a reply that grants it, but no
 * pre-votes. A leader's messages are AppendEntries and InstallSnapshot, and acknowledgements are
 * the successful replies to them. In this order:
 *
 * | bytes | field | in |
 * |---:|---|---|
 * | 8 | signature of the message and of the rest of the seal | all messages |
 * | 8 | signature of the vote, the claim to lead or the acknowledgement | these three |
 * | 8 | last log index in the message that is acknowledged | acknowledgements |
 * | 32 | voters: server i is bit (i - 1) mod 64 of the 8-byte number (i - 1) div 64 | a leader's |
 * | 8 | exclusive or of the signatures of their votes | a leader's |
 * | 8 | receipt: the leader's signature of that last index, for this follower | see below |
 * | 8 each | the leader's signature of each entry | AppendEntries |
 *
 * Only a leader's messages and acknowledgements have the receipt; the latter repeat it.
 *
 * A digest is a series of statements of the servers 1 to 256. Each begins with its kind (1 byte):
 *
 * - 1 vote: signer (2), term (8), candidate (2), signature (8).
 * - 2 claim to lead: signer (2), term (8), voters (32), exclusive or of their signatures (8),
 *   signature (8).
 * - 3 log entries: signer (2), term (8), first index (8), term of the entries (8), distance between
 *   their indices as a power of two (1; exponent 0 to 15, 0 for a single entry), number of entries
 *   (1; from 1), each as hash (8) and signature (8).
 * - 4 acknowledgement: signer (2), term (8), leader (2), index (8), last log index in the
 *   acknowledged message (8), receipt (8), signature (8).
 * - 5 Tendermint's votes for one value: type (1: 1 prevote, 2 precommit), height (8), round (4),
 *   value (8), voters (32), exclusive or of their signatures (8).
 * - 6 Tendermint's proposal: signer (2), height (8), round (4), value (8), valid round (4; -1 for
 *   none), signature (8).
 *
 * A digest is refused if it has votes or entries in several statements that would fit into one.
 */
namespace ns3::evidence
{

constexpr uint32_t LEADER_SEAL_SIZE = 8 + 8 + 32 + 8 + 8; //!< bytes with an AppendEntries or
                                                          //!< InstallSnapshot, without entries
constexpr uint32_t ENTRY_SEAL_SIZE = 8;                   //!< bytes with each entry

/** @param out appended to; @param message that the seal belongs to; @param seal what to write */
void WriteSeal(std::string& out, const raft::Message& message, const Seal& seal);

/** @return the seal of a message; good only if in.Ok() afterwards */
Seal ReadSeal(codec::ByteReader& in, const raft::Message& message);

/** @param out appended to; @param digest what to write, GetSize() bytes */
void WriteDigest(std::string& out, const Digest& digest);

/** @return the digest that the bytes are, if they are one and written in the shortest way */
std::optional<Digest> ReadDigest(std::string_view bytes);

} // namespace ns3::evidence

#endif /* EVIDENCE_CODEC_H */
