// SPDX-License-Identifier: MIT
#ifndef CONGESTION_H
#define CONGESTION_H

#include "time-set.h"

#include <map>
#include <string>
#include <vector>

namespace ns3::judge
{

/** A wait in a queue is *too long* if it exceeds both this and the delay without a queue. */
constexpr std::chrono::milliseconds HARMLESS_WAIT{10};

/** A link in one direction, or a server's processor, whose queue was congested. */
struct Congestion
{
    std::string place;  //!< such as "the link from server 2 to node 6"
    uint32_t server{0}; //!< whose processor it is; 0 for a link
    TimeSet times{};
    //! Of a link: the parts of these times in which the packets between two servers waited too long
    std::map<neural::Path, TimeSet> paths{};
    std::chrono::nanoseconds longestWait{};
    double heartbeatShare{0}; //!< of the bytes that waited too long for a link
};

/**
 * @param overdue when the head of a queue had waited too long
 * @return when that held for at least half of the time, for about a second or more
 */
TimeSet CongestedTimes(const TimeSet& overdue);

} // namespace ns3::judge

#endif /* CONGESTION_H */
