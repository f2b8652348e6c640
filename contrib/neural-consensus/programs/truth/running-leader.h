// SPDX-License-Identifier: MIT
#ifndef RUNNING_LEADER_H
#define RUNNING_LEADER_H

#include "fault-history.h"

#include <cstdint>
#include <vector>

namespace ns3::faults
{

/** A time in which a server led, as far as it knew itself. */
struct Leadership
{
    Span span;
    uint32_t server{0};
};

/** Who votes from a moment on. */
struct Membership
{
    Nanos from{};
    std::vector<uint32_t> voters;
    uint32_t quorum{0}; //!< how many of them a leader needs; 0 for a majority
};

/** Disks that finish no write. Their servers acknowledge no entry meanwhile. */
struct StalledDisks
{
    std::vector<PauseSpan> spans;
    bool holdLeader{false}; //!< whether a leader sends no entry before its own write has ended
};

/**
 * @return whether a server would be a running leader at a time: it is neither down nor paused, and
 *         exchanges messages with so many such servers that they are a quorum of the voters
 */
bool CanLead(const FaultHistory& history,
             Nanos t,
             uint32_t server,
             const std::vector<Membership>& memberships);

/**
 * @param history of what was broken
 * @param leaderships in any order
 * @param memberships in the order of time; before the first one, a leader needs nobody else
 * @param begin of the time to look at; @param end of it
 * @param disks whose stalls count, too
 * @return the parts of it with a running leader, in order and each with an end
 */
std::vector<Span> TimesLed(const FaultHistory& history,
                           const std::vector<Leadership>& leaderships,
                           const std::vector<Membership>& memberships,
                           Nanos begin,
                           Nanos end,
                           const StalledDisks& disks = {});

} // namespace ns3::faults

#endif /* RUNNING_LEADER_H */
