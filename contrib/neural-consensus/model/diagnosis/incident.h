// SPDX-License-Identifier: MIT
#ifndef INCIDENT_H
#define INCIDENT_H

#include "time-set.h"

#include "ns3/neural-types.h"

#include <cstdint>
#include <set>
#include <string>
#include <utility>

namespace ns3::neural
{

/** One direction between two servers. */
struct Path
{
    uint32_t from{0};
    uint32_t to{0};

    Path Reversed() const
    {
        return {to, from};
    }

    bool operator<(Path other) const
    {
        return std::pair(from, to) < std::pair(other.from, other.to);
    }
};

/** Two servers, the lower id first. */
using Link = std::pair<uint32_t, uint32_t>;

/** A span in which one fact holds about a cluster. */
struct Incident
{
    /** What is known beyond the class. */
    enum class Detail : uint8_t
    {
        NONE,
        RESTARTED, //!< crashed, and soon ran again
        ALL_DOWN,  //!< crashed, of every server
        PAUSED,    //!< slow: it stood still, and went on without a restart
        PROVEN     //!< byzantine, with the first proof against this server
    };

    TimeSpan span;
    FailureClass failureClass{FailureClass::HEALTHY};
    uint32_t server{0};     //!< 0 if it concerns paths, or all servers
    std::set<Path> paths{}; //!< that are cut; of a slow link, both directions
    FailureCause cause{FailureCause::NONE};
    Detail detail{Detail::NONE};
    uint32_t times{1}; //!< that a crash, pause or cut has come in a row
};

/** @return the links that the paths run on */
std::set<Link> LinksOf(const std::set<Path>& paths);

/** @return such as "1, 2 cut off from 3, 4, 5" or "1 about to crash: memory" */
std::string Describe(const Incident& incident);

} // namespace ns3::neural

#endif /* INCIDENT_H */
