// SPDX-License-Identifier: MIT
#ifndef QUORUM_WATCH_H
#define QUORUM_WATCH_H

#include "ns3/nstime.h"
#include "ns3/tendermint-application.h"

#include <cstdint>
#include <map>
#include <optional>
#include <tuple>
#include <vector>

namespace ns3
{

/**
 * Finds the halts of a Tendermint chain, which decided heights do not show. It follows the latest
 * step that any validator has voted in. Every running validator votes in that step within the
 * step's timeouts, so the chain has halted if no validator has a quorum of its votes after them.
 */
class QuorumWatch
{
  public:
    /**
     * @param powers of validators 1, 2, 3, ...
     * @param roundTrip the longest one between validators, which a step may take beyond its
     * timeouts
     */
    QuorumWatch(std::vector<uint64_t> powers, Time roundTrip);

    void Watch(Ptr<TendermintApplication> validator);

    /**
     * @return the share of the voting power whose votes the best-placed validator had, in the worst
     *         halt since the warm-up; nothing if the chain has never halted
     */
    std::optional<double> GetShareInWorstHalt() const;

  private:
    using Step = std::tuple<tendermint::Height, tendermint::Round, tendermint::VoteType>;

    /** The votes of the latest step that one validator has. */
    struct Tally
    {
        std::vector<bool> hasVoted; //!< by validator
        uint64_t power{0};
    };

    void OnMessage(uint32_t holder, uint32_t peer, const TendermintMessage& message);
    bool HasQuorum() const;

    std::vector<uint64_t> m_powers;
    uint64_t m_totalPower;
    Time m_timeouts;  //!< of a proposal and of prevotes, in round 0
    Time m_increment; //!< of these two, in each further round
    Time m_commitDelay;
    Time m_roundTrip;
    uint32_t m_unstopped{0}; //!< validators that have not stopped for good
    Time m_end{Time::Max()}; //!< when the last one did
    std::optional<Step> m_step;
    Time m_waitBegan; //!< for the quorum of the step, or after that for the next step
    std::map<uint32_t, Tally> m_tallies; //!< by the validator that has the votes
    uint64_t m_bestPower{0};             //!< of any of the tallies
    std::optional<double> m_worstShare;  //!< until the latest vote
};

} // namespace ns3

#endif /* QUORUM_WATCH_H */
