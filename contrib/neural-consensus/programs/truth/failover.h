// SPDX-License-Identifier: MIT
#ifndef FAILOVER_H
#define FAILOVER_H

#include "running-leader.h"

#include <optional>
#include <vector>

namespace ns3::faults
{

/** A leadership in which the leader committed an entry. */
struct Tenure
{
    Leadership leadership;
    Nanos firstCommit{};
    Nanos lastCommit{};
};

/** A follower began to ask for votes or pre-votes. */
struct Campaign
{
    Nanos start{};
    uint32_t server{0};
};

/** Who led and who wanted to, each in the order of time. */
struct Succession
{
    std::vector<Tenure> tenures;
    std::vector<Campaign> campaigns;
    std::vector<Membership> memberships;
    std::vector<PauseSpan> stalls; //!< of healthy hosts, which can end a tenure without a fault
    std::vector<Span> operations;  //!< of an operator, likewise
};

/** From the loss of a leader to the first commit of the next one. */
struct Failover
{
    std::size_t tenure{0}; //!< that ended, by its place
    Nanos start{};         //!< when the leader was lost
    Nanos detection{};     //!< until the first campaign
    Nanos election{};      //!< from then on
    bool isDone{false};    //!< otherwise the run ended first, and the times reach to its end

    Nanos Length() const
    {
        return detection + election;
    }
};

/**
 * Gives each change of the leader to the fault that caused it, if one did. The leader must have
 * stepped down, or its successor have begun to campaign, before that fault ended.
 *
 * The cause is the latest fault that took the leader or its majority away. Without one, it is a
 * fault on the leader's host or links, unless a stall or an operator explains the change. Under
 * such a fault the leader may serve for long, so it counts as lost only from its last commit.
 *
 * @param history of what was broken
 * @param succession of the run's leaders
 * @param end of the run
 * @return for each fault of the history's log, its failover if it removed a leader
 */
std::vector<std::optional<Failover>> FindFailovers(const FaultHistory& history,
                                                   const Succession& succession,
                                                   Nanos end);

} // namespace ns3::faults

#endif /* FAILOVER_H */
