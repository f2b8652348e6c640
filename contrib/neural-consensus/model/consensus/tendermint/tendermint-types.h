#ifndef TENDERMINT_TYPES_H
#define TENDERMINT_TYPES_H

#include <chrono>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

/**
 * @file
 * Vocabulary of Tendermint. "Paper" is arXiv 1807.04938 everywhere here, and "line" one of its
 * algorithm 1.
 */
namespace ns3::tendermint
{

using ValidatorId = uint32_t; //!< 1 and up
using Height = uint64_t;      //!< 1 and up; 0 is the genesis, which is decided
using Round = int32_t;        //!< 0 and up within a height
using Power = uint64_t;       //!< voting power
using ValueId = uint64_t;     //!< stands for a value: its hash
using Signature = uint64_t;   //!< made and verified by the host; carried along here

/** Time since an arbitrary origin, the same for all events of one core. */
using TimePoint = std::chrono::nanoseconds;
using Duration = std::chrono::nanoseconds;

constexpr TimePoint NEVER = TimePoint::max();

constexpr ValidatorId NO_VALIDATOR = 0;
constexpr ValueId NIL = 0;         //!< no value
constexpr Round NO_ROUND = -1;     //!< "-1" of the paper
constexpr Round MAX_ROUND = 65535; //!< of what others send; timeouts grow, so nobody gets there

/** Where a validator is in a round, by what it may do next. */
enum class RoundStep : uint8_t
{
    PROPOSE = 0,   //!< it may prevote
    PREVOTE = 1,   //!< it has prevoted and may precommit
    PRECOMMIT = 2, //!< it has precommitted
    DECIDED = 3    //!< the height is decided; the next one has not begun
};

/** <PROPOSAL, h, r, v, vr>; the value itself travels beside it. */
struct Proposal
{
    ValidatorId proposer{NO_VALIDATOR};
    Height height{0};
    Round round{0};
    ValueId value{NIL};
    Round validRound{NO_ROUND}; //!< of the prevotes that make the value a valid one, if any
    Signature signature{0};

    bool operator==(const Proposal&) const = default;
};

/** The two kinds of votes. */
enum class VoteType : uint8_t
{
    PREVOTE = 1,
    PRECOMMIT = 2
};

/** <PREVOTE, h, r, id(v)> or <PRECOMMIT, h, r, id(v)>. */
struct Vote
{
    ValidatorId validator{NO_VALIDATOR};
    VoteType type{VoteType::PREVOTE};
    Height height{0};
    Round round{0};
    ValueId value{NIL};
    Signature signature{0};

    bool operator==(const Vote&) const = default;
};

/** What validators broadcast. */
using Message = std::variant<Proposal, Vote>;

/** Who precommitted a decided value, and the signature of that precommit. */
struct CommitSignature
{
    ValidatorId validator{NO_VALIDATOR};
    Signature signature{0};

    bool operator==(const CommitSignature&) const = default;
};

/** A decision with its proof: precommits of more than 2/3 of the power in one round (line 49). */
struct Commit
{
    Height height{0};
    Round round{0};
    ValueId value{NIL};
    std::vector<CommitSignature> signatures; //!< each validator at most once

    bool operator==(const Commit&) const = default;
};

/**
 * What no correct validator sends is refused before it is looked at: rounds that there are not, a
 * value that is none, a valid round that is not before the proposal's own.
 * @return whether the fields are in range
 */
bool IsWellFormed(const Proposal& proposal);
bool IsWellFormed(const Vote& vote);
bool IsWellFormed(const Commit& commit);

/** @return the precommit that a signature of a commit belongs to */
Vote PrecommitOf(const Commit& commit, const CommitSignature& signature);

/** @return the step's name, in lower case */
const char* StepName(RoundStep step);

} // namespace ns3::tendermint

#endif /* TENDERMINT_TYPES_H */
