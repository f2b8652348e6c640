// SPDX-License-Identifier: MIT
#ifndef RARE_SILENCES_H
#define RARE_SILENCES_H

#include "stall-record.h"

#include <vector>

namespace ns3::forecast
{

/**
 * Silences of one peer that were far longer than all on record, and ended without a restart. One
 * of a kind was a failure. If they come again within two hours, they are part of the peer's life,
 * unless they last longer than any forecast can wait.
 */
class RareSilences
{
  public:
    /**
     * @param stall such a silence
     * @param losesHeartbeats whether the peer sent some meanwhile. Then the path was cut, as by a
     *        partition, and the silence has to come four times instead of twice.
     * @return the earlier ones of about its length, which leave this record; none while it counts
     *         as a failure
     */
    std::vector<StallRecord::Stall> Recall(const StallRecord::Stall& stall, bool losesHeartbeats);

  private:
    std::vector<StallRecord::Stall> m_stalls; //!< the oldest first
};

} // namespace ns3::forecast

#endif /* RARE_SILENCES_H */
