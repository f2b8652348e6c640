#ifndef PROPOSER_SCHEDULE_H
#define PROPOSER_SCHEDULE_H

#include "validator-set.h"

#include <cstdint>
#include <vector>

namespace ns3::tendermint
{

/**
 * Whose turn it is to propose, in proportion to power: with each turn a validator's priority grows
 * by its power, the highest one proposes and pays the total (CometBFT,
 * spec/consensus/proposer-selection.md). The rounds of a height go on from the height's priorities;
 * the next height starts one turn on, whatever round decided.
 */
class ProposerSchedule
{
  public:
    explicit ProposerSchedule(const ValidatorSet& validators);

    /**
     * Costs a turn for each round and height that it is beyond the last one asked for.
     * @param height 1 and up
     * @param round 0 and up
     * @return who proposes there
     */
    ValidatorId Get(Height height, Round round);

  private:
    using Priorities = std::vector<int64_t>; //!< by position; their sum is 0

    std::size_t TakeTurn(Priorities& priorities) const;

    std::vector<Validator> m_validators;
    int64_t m_total;
    Height m_height{1};
    Priorities m_atHeight;                //!< before round 0 of m_height
    Priorities m_atRound;                 //!< after the last of m_proposers
    std::vector<ValidatorId> m_proposers; //!< of m_height, by round
};

} // namespace ns3::tendermint

#endif /* PROPOSER_SCHEDULE_H */
