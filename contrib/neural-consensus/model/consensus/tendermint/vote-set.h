#ifndef VOTE_SET_H
#define VOTE_SET_H

#include "tendermint-types.h"
#include "validator-set.h"

#include <cstdint>
#include <vector>

namespace ns3::tendermint
{

/**
 * The votes of one type in one round. One who votes for several values counts for each of them, as
 * in the paper, but once among all voters. What it can make others keep is bounded: its first two
 * votes, and then only votes for what somebody else voted for first.
 */
class VoteSet
{
  public:
    /**
     * @param validators the same in each call
     * @param vote of one of them, of this type and round
     * @return whether it is new and counts
     */
    bool Add(const ValidatorSet& validators, const Vote& vote);

    /** @return whether there is such a vote, whatever its signature */
    bool Has(const Vote& vote) const;
    /** @return power of those who voted for a value, or for NIL */
    Power GetPower(ValueId value) const;
    /** @return power of those who voted */
    Power GetPower() const;
    /** @return all votes, in order of arrival */
    const std::vector<Vote>& GetAll() const;

  private:
    struct Tally
    {
        ValueId value{NIL};
        Power power{0};
        bool somebodysFirst{false};
    };

    std::vector<Vote> m_votes;
    std::vector<uint8_t> m_counts; //!< votes of each validator, by position, up to 255
    std::vector<Tally> m_tallies;  //!< a value or two, nearly always
    Power m_power{0};
};

} // namespace ns3::tendermint

#endif /* VOTE_SET_H */
