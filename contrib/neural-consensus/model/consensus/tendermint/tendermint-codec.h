#ifndef TENDERMINT_CODEC_H
#define TENDERMINT_CODEC_H

#include "model/codec/bytes.h"
#include "tendermint-types.h"

#include <cstddef>
#include <string>

/**
 * @file
 * Proposals, votes and commits as bytes, in network byte order (doc/real-systems/tendermint.md).
 * What is read is good only if the reader's Ok() says so afterwards; then its fields are in range.
 *
 * - Proposal: proposer (4 bytes), height (8), round (4), value (8), valid round (4; -1 for none),
 *   signature (8).
 * - Vote: validator (4), type (1: 1 prevote, 2 precommit), height (8), round (4), value (8),
 *   signature (8).
 * - Commit: height (8), round (4), value (8), number of signatures (4), each as validator (4) and
 *   signature (8).
 *
 * A value is the hash of a block, or 0 for nil.
 */
namespace ns3::tendermint
{

constexpr std::size_t PROPOSAL_BYTES = 4 + 8 + 4 + 8 + 4 + 8;
constexpr std::size_t VOTE_BYTES = 4 + 1 + 8 + 4 + 8 + 8;
constexpr std::size_t COMMIT_BYTES = 8 + 4 + 8 + 4;   //!< without its signatures
constexpr std::size_t COMMIT_SIGNATURE_BYTES = 4 + 8; //!< of each

void Write(std::string& out, const Proposal& proposal);
void Write(std::string& out, const Vote& vote);
void Write(std::string& out, const Commit& commit);

Proposal ReadProposal(codec::ByteReader& in);
Vote ReadVote(codec::ByteReader& in);
Commit ReadCommit(codec::ByteReader& in);

} // namespace ns3::tendermint

#endif /* TENDERMINT_CODEC_H */
