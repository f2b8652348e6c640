#ifndef TENDERMINT_MESSAGE_H
#define TENDERMINT_MESSAGE_H

#include "tendermint-block.h"

#include "ns3/evidence-keys.h"
#include "ns3/tendermint-types.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace ns3
{

/** One vote as it is cast, or several that are passed on. */
using TendermintVotes = std::vector<tendermint::Vote>;

/** What a block is sent for: a proposal, or the commit of a height that the receiver lacks. */
using TendermintPurpose = std::variant<std::monostate, tendermint::Proposal, tendermint::Commit>;

/** A part of a block. The first one that is sent says what for. */
struct TendermintPart
{
    /**
     * Bytes of each part but the last: with its commit it fits a datagram, which the 64 KiB of
     * CometBFT do not.
     */
    static constexpr uint32_t BYTES = 60 * 1024;

    TendermintPurpose purpose;
    tendermint::ValueId value{tendermint::NIL}; //!< of the whole block
    uint32_t size{0};                           //!< of the whole block
    uint32_t index{0};                          //!< which part, from 0
    std::string bytes;
};

/**
 * What a validator has of the height that it is at, so that others can send what it lacks. They
 * know by themselves whether the height is decided.
 */
struct TendermintWant
{
    /** What somebody can have of a round. */
    enum class Kind : uint8_t
    {
        PARTS = 0,     //!< of a proposed block; part i counts as i + 1
        PREVOTES = 1,  //!< for a value, by validator
        PRECOMMITS = 2 //!< for a value, by validator
    };

    struct Held
    {
        Kind kind{Kind::PARTS};
        tendermint::Round round{0};
        tendermint::ValueId value{tendermint::NIL};
        evidence::SignerSet members;
    };

    tendermint::Height height{0};
    std::vector<Held> held;
};

/**
 * What validators send each other. On the wire, in network byte order: magic 'T', version 1 and
 * type (1 byte each), then by type:
 *
 * - 0: one or more votes (tendermint-codec.h, as for proposals and commits).
 * - 1: a part, which is value (8), size of the block (4), index (4) and its bytes.
 * - 2: a proposal and a part.
 * - 3: a commit and a part.
 * - 4: a TendermintWant, which is the height (8) and any number of sets: kind (1), round (4),
 *   value (8) and 256 bits (32). Bit i stands for part i, or for validator i + 1.
 */
using TendermintMessage = std::variant<TendermintVotes, TendermintPart, TendermintWant>;

/** First byte of each message. */
constexpr uint8_t TENDERMINT_MAGIC = 'T';

/** @return its bytes, in network order */
std::string EncodeTendermint(const TendermintMessage& message);

/** @return what the bytes say, or nothing if they are not exactly one message */
std::optional<TendermintMessage> DecodeTendermint(std::string_view bytes);

} // namespace ns3

#endif /* TENDERMINT_MESSAGE_H */
