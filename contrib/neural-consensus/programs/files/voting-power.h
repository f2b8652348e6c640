// SPDX-License-Identifier: MIT
#ifndef VOTING_POWER_H
#define VOTING_POWER_H

#include "quorum-watch.h"

#include "ns3/consensus-server.h"
#include "ns3/nstime.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace ns3
{

/**
 * How much of a chain's voting power takes part, height by height, and how much more may fail
 * before nothing is decided: votes.csv (doc/design/more-files.md).
 */
class VotingPower
{
  public:
    /** The parameters are those of QuorumWatch. */
    explicit VotingPower(std::vector<uint64_t> powers, Time roundTrip = Time(0));

    /** @param server with the trace source Votes */
    void Watch(Ptr<ConsensusServer> server);

    /** @param path of votes.csv */
    void Write(const std::string& path) const;

    /**
     * @return the least margin of any height, as a share of all power; nothing before the first. It
     *         is 0 or less if the chain has halted for want of a quorum.
     */
    std::optional<double> GetLeastMargin() const;

  private:
    /** A height that was decided. */
    struct Height
    {
        Time told;                 //!< by the first server that turned to the next one
        std::set<uint32_t> voters; //!< whose votes counted
    };

    void OnVotes(uint32_t server, const EntryVotes& votes);
    double ShareOf(const std::set<uint32_t>& voters) const;

    std::vector<uint64_t> m_powers;
    std::map<uint64_t, Height> m_heights;
    QuorumWatch m_quorums;
};

} // namespace ns3

#endif /* VOTING_POWER_H */
