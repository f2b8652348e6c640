// SPDX-License-Identifier: MIT
#ifndef PRECOMMIT_TALLY_H
#define PRECOMMIT_TALLY_H

#include "ns3/tendermint-types.h"

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace ns3
{

/**
 * Who precommitted in the round that decided a height, late votes too, until the next height
 * begins: what a chain writes into its next block. Votes for no block count, as in Cosmos.
 */
class PrecommitTally
{
  public:
    /** @param last height that is over, 0 for none */
    explicit PrecommitTally(tendermint::Height last = 0)
        : m_last(last)
    {
    }

    /** Counts a vote for this height or the next; others are left out. */
    void Count(const tendermint::Vote& vote)
    {
        if (vote.type == tendermint::VoteType::PRECOMMIT && vote.height > m_last &&
            vote.height <= m_last + 2)
        {
            m_voters[{vote.height, vote.round}].insert(vote.validator);
        }
    }

    /**
     * Closes a height.
     * @param height that is over
     * @param round that decided it
     * @return whose votes in this round were counted
     */
    std::vector<uint32_t> Close(tendermint::Height height, tendermint::Round round)
    {
        const std::set<uint32_t>& voters = m_voters[{height, round}];
        std::vector<uint32_t> result(voters.begin(), voters.end());
        m_last = height;
        m_voters.erase(m_voters.begin(), m_voters.lower_bound({height + 1, 0}));
        return result;
    }

  private:
    std::map<std::pair<tendermint::Height, tendermint::Round>, std::set<uint32_t>> m_voters;
    tendermint::Height m_last; //!< that was closed
};

} // namespace ns3

#endif /* PRECOMMIT_TALLY_H */
