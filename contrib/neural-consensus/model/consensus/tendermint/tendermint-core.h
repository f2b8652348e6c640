#ifndef TENDERMINT_CORE_H
#define TENDERMINT_CORE_H

#include "pending-messages.h"
#include "proposer-schedule.h"
#include "tendermint-config.h"
#include "tendermint-events.h"
#include "tendermint-types.h"
#include "validator-set.h"
#include "vote-set.h"

#include <array>
#include <map>
#include <vector>

namespace ns3::tendermint
{

/** What was received of one round. */
struct RoundMessages
{
    std::vector<ReceiveProposal> proposals; //!< of its proposer; more than one if it equivocates
    VoteSet prevotes;
    VoteSet precommits;
};

/**
 * Tendermint as a pure state machine: one validator's part in algorithm 1 of arXiv 1807.04938.
 * Reads no clock, draws no random numbers, does no I/O.
 *
 * The host feeds events to Step() and does what the returned update says: write `records`, sign and
 * broadcast `messages` once they are written, find a value, keep decisions, and call back at
 * `deadline`. A validator that is behind by whole heights gets them as commits.
 */
class TendermintCore
{
  public:
    /**
     * Starts or restarts a validator. After a restart the first update repeats what the validator
     * has said at this height.
     * @param config settings
     * @param durable what was on stable storage, empty for a new validator
     * @throws std::invalid_argument naming the setting, or what on stable storage this validator
     *         cannot have written
     */
    TendermintCore(Config config, const DurableState& durable);

    /**
     * Takes one event. The first one should be a Tick, which begins the first round.
     *
     * Nothing that others send makes this throw.
     * @param event what happened
     * @return what to do now; valid until the next call
     */
    const Update& Step(const Event& event);

    const Config& GetConfig() const;
    const ValidatorSet& GetValidators() const;

    /** @return the height that is being decided, or that was decided last if the step says so */
    Height GetHeight() const;
    /** @return the round, after a decision the one in which it came; NO_ROUND if it was in none */
    Round GetRound() const;
    RoundStep GetStep() const;
    /** @return the last decided height, 0 for none */
    Height GetDecidedHeight() const;

    ValueId GetLockedValue() const; //!< or NIL
    Round GetLockedRound() const;   //!< or NO_ROUND
    ValueId GetValidValue() const;  //!< or NIL
    Round GetValidRound() const;    //!< or NO_ROUND

    /** @return who proposes in a round of the present height, from 0 */
    ValidatorId GetProposer(Round round);

    /**
     * What this validator can send on to those who lack it. All rounds that it has been in are
     * there, until the next height begins; who is behind a decision gets its commit instead.
     * @return by round
     */
    const std::map<Round, RoundMessages>& GetMessages() const;

    /** @return number of messages that are kept for later rounds and heights */
    std::size_t GetPendingSize() const;

    /**
     * @param step which timeout; DECIDED for the pause after a decision
     * @return when it expires, or NEVER if it does not run
     */
    TimePoint GetTimeout(RoundStep step) const;

  private:
    // tendermint-core.cc: construction, events, what is taken in, kept for later or refused
    void Replay(const Record& record);
    void On(const BeginRound& next);
    void On(const Vote& vote);
    void On(const ReceiveProposal& received);
    void On(const Commit& commit);
    bool IsOpen(Height height) const;
    bool IsAhead(Height height, Round round) const;
    void Keep(ValidatorId from, Height height, const Incoming& message);
    const char* WhyNoCommit(const Commit& commit) const;
    void Reject(ValidatorId from, const char* reason);

    // tendermint-timeouts.cc
    void SetClock(TimePoint now);
    void On(const Tick& tick);
    void On(const Timeout& timeout);
    void StartTimeout(RoundStep step, Duration inRoundZero);
    TimePoint NextDeadline() const;

    // tendermint-rounds.cc: from one round or height to the next
    void EnterHeight(Height height);
    void Begin(const BeginRound& next, const char* reason);
    void SkipRounds();
    void On(const ProposeValue& answer);
    void Propose(ValueId value);
    void Decide(const Commit& commit, Duration pause, const char* reason);

    // tendermint-rules.cc: what follows from the messages that are there
    void Take(const Vote& vote);
    void Take(const ReceiveProposal& received);
    void ApplyRules(Round round);
    bool PrevoteOnProposal();
    bool PrecommitOnPrevotes();
    bool DecideOnPrecommits(Round round);
    void Prevote(ValueId value, const char* reason);
    void Precommit(ValueId value, const char* reason);
    void MoveTo(RoundStep step, const char* reason);

    Config m_config;
    ValidatorSet m_validators;
    ProposerSchedule m_schedule;

    // State of algorithm 1 (lines 1 to 9).
    Height m_height{0};
    Round m_round{NO_ROUND};
    RoundStep m_step{RoundStep::DECIDED};
    ValueId m_lockedValue{NIL};
    Round m_lockedRound{NO_ROUND};
    ValueId m_validValue{NIL};
    Round m_validRound{NO_ROUND};

    std::map<Round, RoundMessages> m_messages; //!< of m_height, up to m_round
    PendingMessages m_pending;                 //!< of what comes after that
    bool m_valueWanted{false};                 //!< the application has not answered for m_round

    bool m_started{false};
    TimePoint m_now{};                                                //!< 0 until it has started
    std::array<TimePoint, 4> m_deadlines{NEVER, NEVER, NEVER, NEVER}; //!< by step, of this round

    std::vector<Record> m_unwritten; //!< taken in, but nothing that left depends on them
    Update m_update;
};

} // namespace ns3::tendermint

#endif /* TENDERMINT_CORE_H */
