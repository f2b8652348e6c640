// SPDX-License-Identifier: MIT
#ifndef TIME_SET_H
#define TIME_SET_H

#include "ns3/incident.h"
#include "ns3/nanoseconds.h"

#include <cstddef>
#include <functional>
#include <vector>

namespace ns3::judge
{

using neural::TimeSpan;

/**
 * The times at which something holds. An operation on a short set and a long one takes only the
 * logarithm of the long one's size, so that long runs stay linear.
 */
class TimeSet
{
  public:
    TimeSet() = default;
    explicit TimeSet(TimeSpan span);

    /** Ignores a span without length. */
    void Add(TimeSpan span);
    void Add(const TimeSet& other);

    /** @return in order; none touches another */
    const std::vector<TimeSpan>& Spans() const;
    bool IsEmpty() const;
    bool Contains(Nanos time) const;
    bool Overlaps(TimeSpan span) const;
    Nanos Length() const;
    /** @return from the first start to the last end; without length if the set is empty */
    TimeSpan Hull() const;

    TimeSet Within(TimeSpan window) const;
    TimeSet Without(const TimeSet& other) const;
    /** @return the whole spans that overlap the window */
    TimeSet Overlapping(TimeSpan window) const;
    /** @return the spans that last at least so long */
    TimeSet Lasting(Nanos shortest) const;
    /** @return the set with its breaks closed, up to this length */
    TimeSet Bridged(Nanos longestBreak) const;
    TimeSet Widened(Nanos before, Nanos after) const;

  private:
    std::vector<TimeSpan>::const_iterator FirstEndingAfter(Nanos time) const;

    std::vector<TimeSpan> m_spans;
};

/** @return the times that all sets contain */
TimeSet CommonTimes(const std::vector<TimeSet>& sets);

/**
 * @param votes the times at which each voter says yes
 * @param absences the times at which each one is absent, and so does not say yes
 * @param isEnough decides by the numbers of votes and of present voters
 * @return the times with enough votes, and at least one
 */
TimeSet TimesWithVotes(const std::vector<TimeSet>& votes,
                       const std::vector<TimeSet>& absences,
                       const std::function<bool(std::size_t yes, std::size_t present)>& isEnough);

} // namespace ns3::judge

#endif /* TIME_SET_H */
