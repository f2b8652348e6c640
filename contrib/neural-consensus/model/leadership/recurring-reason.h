// SPDX-License-Identifier: MIT
#ifndef RECURRING_REASON_H
#define RECURRING_REASON_H

#include "costs.h"

#include <optional>

namespace ns3::leadership
{

/**
 * One reason for which a server gives up leadership. It counts at once the first time. After each
 * move that it has caused, it has to last longer, so moves for passing troubles die out.
 */
class RecurringReason
{
  public:
    /**
     * @param period in which the server reviews the reason
     * @param longestWait that an episode ever has to last
     */
    RecurringReason(Nanos period, Nanos longestWait);

    /**
     * Takes a moment at which the reason holds. Moments in close succession form an episode.
     * @return whether this episode has lasted long enough
     */
    bool Observe(Nanos now);

    /** The present episode causes a move. Further attempts within it do not count. */
    void CountMove();

    /** @return whether an earlier episode has caused a move in the last minutes */
    bool HasMovedBefore() const;

  private:
    Nanos m_longestGap; //!< within an episode
    Nanos m_longestWait;
    std::optional<Nanos> m_observedAt; //!< the last time
    Nanos m_since{};                   //!< begin of the episode
    bool m_hasMoved{false};            //!< in this episode
    Nanos m_wait{};                    //!< that this episode has to last
};

} // namespace ns3::leadership

#endif /* RECURRING_REASON_H */
