// SPDX-License-Identifier: MIT
#ifndef CONGESTION_H
#define CONGESTION_H

#include "programs/truth/truth-table.h"
#include "time-set.h"

#include <map>
#include <string>
#include <vector>

namespace ns3::judge
{

/** A wait in a queue is *too long* if it exceeds both this and the delay without a queue. */
constexpr std::chrono::milliseconds HARMLESS_WAIT{10};

/**
 * A link or a path in one direction, or a server's processor or disk, that was slow without a
 * fault. A disk is slow if, for half of the time, a write takes both 10 ms longer than its
 * MedianLatency and twice as long, or would do so in a bout.
 */
struct Congestion
{
    enum class Cause : uint8_t
    {
        QUEUE,   //!< packets or jobs waited too long in its queue
        LOAD,    //!< the cluster kept it busy for over half of the time
        NETWORK, //!< a path had more delay or loss than usual (path-slowness.h)
        DISK     //!< writes took too long, in a bout of slowness or behind other writes
    };

    std::string place;  //!< such as "the link from server 2 to node 6"
    uint32_t server{0}; //!< whose processor or disk it is; 0 for a link or a path
    TimeSet times{};
    //! Of a link or a path: the parts of these times in which it slowed the packets of two servers
    std::map<neural::Path, TimeSet> paths{};
    std::chrono::nanoseconds longestWait{}; //!< in a queue
    double heartbeatShare{0};               //!< of the bytes that waited too long for a link
    Cause cause{Cause::QUEUE};
};

/** Finds when something held for at least half of the time, for about a second or more. */
class MostOfTheTime
{
  public:
    /** @param span in which it held; begins no earlier than the last one has ended */
    void Add(TimeSpan span);

    TimeSet Times() const;

  private:
    TimeSpan m_slot; //!< in which the last span has ended
    Nanos m_held{};  //!< within that slot
    TimeSet m_slots; //!< in which it held for half of the time
};

/**
 * @param overdue when the head of a queue had waited too long
 * @return when that held for at least half of the time, for about a second or more
 */
TimeSet CongestedTimes(const TimeSet& overdue);

/**
 * @return the columns with two more. `congested` is 1 while a pair's link or one of its ends is
 *         slow by any of the causes that explain incidents, and while features still show it.
 *         `misleading` has the part of these rows that training leaves out.
 */
faults::TruthColumns WithCongestionColumns(const faults::TruthColumns& columns,
                                           const std::vector<Congestion>& congestion);

} // namespace ns3::judge

#endif /* CONGESTION_H */
