// SPDX-License-Identifier: MIT
#ifndef PATIENCE_RULE_H
#define PATIENCE_RULE_H

#include "cluster-estimate.h"

#include <optional>

namespace ns3::leadership
{

/** How long a follower waits for a silent leader, unless another message of it comes. */
struct Patience
{
    //! From then on an election is expected to cost less than waiting, even without a suspicion
    std::optional<Nanos> overdueAt;
    //! Until then a suspicion does not count, since hosts of this cluster pause
    std::optional<Nanos> toleratedUntil;
};

/**
 * Decides how long a follower waits for a silent leader. The forecast names the moment at which an
 * election becomes cheaper than waiting. The rule follows it where hosts have paused for a period,
 * and after outages.
 *
 * Pure: time comes with the calls, on the server's clock.
 */
class PatienceRule
{
  public:
    /** @param estimate outlives the rule */
    explicit PatienceRule(ClusterEstimate& estimate);

    /**
     * Gives a message to the estimate, and notes the pause that it ends.
     * @param message of a peer, with the time at which it reached the host
     * @return the patience with that peer; none unless it leads
     */
    Patience OnMessage(const detection::PeerArrival& message);

    /** Takes a pause of any host of the cluster. OnMessage() finds those of peers by itself. */
    void OnPause(Nanos now, Nanos pause);

  private:
    std::optional<Nanos> OverdueAt(const ServerRecord& peer) const;
    Nanos LongestPause(Nanos now) const;

    ClusterEstimate& m_estimate;
    Nanos m_longest{}; //!< pause of any host; fades
    Nanos m_longestAt{};
    Nanos m_outagesUntil{Nanos::min()}; //!< a while after the last long silence of a peer
};

} // namespace ns3::leadership

#endif /* PATIENCE_RULE_H */
