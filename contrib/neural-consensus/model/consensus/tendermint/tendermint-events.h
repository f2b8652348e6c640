#ifndef TENDERMINT_EVENTS_H
#define TENDERMINT_EVENTS_H

#include "tendermint-types.h"

#include <optional>
#include <variant>
#include <vector>

/**
 * @file
 * What goes into a step of the core (Event), what comes out of it (Update), and what survives a
 * crash (Record, DurableState).
 */
namespace ns3::tendermint
{

/** Nothing arrived; the deadline of the last update passed, or the validator has just started. */
struct Tick
{
};

/** A proposal arrived, and after it the whole value, which the application has judged. */
struct ReceiveProposal
{
    Proposal proposal;
    bool valid{true}; //!< valid(v) of the paper; the same answer on every correct validator

    bool operator==(const ReceiveProposal&) const = default;
};

/** The application's answer to Update::valueWanted: getValue() of line 18. */
struct ProposeValue
{
    Height height{0}; //!< as asked
    Round round{0};   //!< as asked
    ValueId value{NIL};
};

/**
 * A timeout expires, whatever the clock says. A host that calls at the deadlines needs none of
 * these: the core makes them itself.
 */
struct Timeout
{
    Height height{0};
    Round round{0};
    RoundStep step{RoundStep::PROPOSE}; //!< which of them; DECIDED for the pause after a decision
};

/** One step's input. Signatures are verified by the host, before. */
struct Event
{
    TimePoint now{}; //!< the validator's clock
    /** A commit is that of a peer that is ahead, and the application has its value. */
    std::variant<Tick, ReceiveProposal, Vote, ProposeValue, Timeout, Commit> what;
};

/** A round begins: the first of a height, the next one, or a later one (lines 11, 56, 67). */
struct BeginRound
{
    Height height{0};
    Round round{0};
};

/**
 * What a core has taken in. All that it does follows from these records in their order, so that a
 * restarted one that reads them again is where it was, and signs nothing else than before.
 */
using Record = std::variant<BeginRound, Timeout, ReceiveProposal, Vote, ProposeValue, Commit>;

/** What is on stable storage. */
struct DurableState
{
    std::vector<Commit> chain;   //!< chain[i] decides height i + 1
    std::vector<Record> records; //!< of the height after those, without commits
};

/** Adds a record that has been written. A commit ends a height and takes the place of its records.
 */
void ApplyRecord(DurableState& durable, Record record);

/** The application is asked for a value to propose (line 18); ProposeValue is the answer. */
struct ValueRequest
{
    Height height{0};
    Round round{0};
};

/** A change of height, round or step, with the rule that caused it. */
struct Transition
{
    Height height{0};
    Round round{0};
    RoundStep step{RoundStep::PROPOSE};
    const char* reason{""}; //!< a literal sentence that names the line
};

/** Something that was refused, with the reason. */
struct Rejection
{
    ValidatorId from{NO_VALIDATOR}; //!< who signed it; NO_VALIDATOR for the host's own
    const char* reason{""};         //!< a literal sentence
};

/**
 * One step's output. First `records` are written to stable storage, behind those of earlier
 * updates; only when that is done, `messages` may leave.
 */
struct Update
{
    std::vector<Record> records;

    /**
     * To be signed and sent to all validators, this one included: its own messages come back to it
     * as events (a proposal with `valid` set), once they are durable, and count like all others.
     */
    std::vector<Message> messages;

    std::optional<ValueRequest> valueWanted;
    std::optional<Commit> decision; //!< the next value of the chain; each height once
    std::vector<Transition> transitions;
    std::vector<Rejection> rejections;
    TimePoint deadline{}; //!< call again then, or before; NEVER if time alone changes nothing

    /** Empties it and keeps its memory. */
    void Clear();
};

} // namespace ns3::tendermint

#endif /* TENDERMINT_EVENTS_H */
