#ifndef TENDERMINT_INVARIANTS_H
#define TENDERMINT_INVARIANTS_H

#include "tendermint-core.h"

#include <map>
#include <set>
#include <stdexcept>
#include <tuple>

namespace ns3::tendermint
{

/** A property does not hold; what() is one line that names it and the validators. */
class InvariantViolation : public std::logic_error
{
  public:
    using std::logic_error::logic_error;
};

/**
 * The safety argument of Tendermint as code (paper, section 4): watches the correct validators of a
 * network from outside and compares what they do.
 *
 * - agreement: no two of them decide differently at a height
 * - a decision has its quorum, of precommits that were really sent as far as they are of correct
 *   validators
 * - no gaps: each decides height after height, also across crashes
 * - one vote a position: none sends two different prevotes, precommits or proposals for one height
 *   and round, also across crashes
 * - a lock is taken by line 36 alone and only replaced by a later one, until the height ends
 * - a lock is kept: against it, only a value is prevoted that had a quorum later (line 29)
 * - and no more than kept: nil is not prevoted where a rule allows the value (lines 23, 29)
 *
 * Validity is the host's: it knows what the application calls valid.
 */
class InvariantChecker
{
  public:
    explicit InvariantChecker(ValidatorSet validators);

    /**
     * Looks at a correct validator after a step.
     * @throws InvariantViolation
     */
    void AfterStep(const TendermintCore& core, const Update& update);

    /**
     * A validator has started or restarted, and has not taken a step yet.
     * @param core the validator
     * @param durable what it started from
     * @throws InvariantViolation
     */
    void AfterRestart(const TendermintCore& core, const DurableState& durable);

    /**
     * A message of a correct validator leaves it.
     * @throws InvariantViolation
     */
    void AfterSend(const Message& message);

    /** A validator is not correct, or not any more: nothing is expected of it from now on. */
    void Distrust(ValidatorId id);

    /** @return what was decided, by height - 1; the rounds may be others elsewhere */
    const std::vector<Commit>& GetChain() const;

  private:
    /** What a validator was like after its latest step. */
    struct Last
    {
        Height height{0};
        Round round{NO_ROUND};
        RoundStep step{RoundStep::DECIDED};
        Height decided{0};
        ValueId lockedValue{NIL};
        Round lockedRound{NO_ROUND};
        bool restarted{false}; //!< its next step repeats what it said before
    };

    static Last Describe(const TendermintCore& core);
    void CheckLock(const Last& before, const TendermintCore& core) const;
    void CheckPrevote(const Last& before, const TendermintCore& core, const Vote& vote) const;
    void CheckDecision(const Last& before, ValidatorId id, const Commit& commit);

    ValidatorSet m_validators;
    std::set<ValidatorId> m_distrusted;
    std::map<ValidatorId, Last> m_last; //!< of those who are correct
    std::vector<Commit> m_chain;

    /** Who, where, which kind of message (0 for a proposal): what was said there. */
    using Position = std::tuple<ValidatorId, Height, Round, uint8_t>;
    std::map<Position, std::pair<ValueId, Round>> m_said;
};

} // namespace ns3::tendermint

#endif /* TENDERMINT_INVARIANTS_H */
