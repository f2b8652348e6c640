// SPDX-License-Identifier: MIT
#ifndef RECENT_FAULTS_H
#define RECENT_FAULTS_H

#include "ns3/fault-log.h"

#include <cstddef>
#include <vector>

namespace ns3::faults
{

/**
 * Follows a log of faults while it grows, and copies what a FaultOracle needs to judge the present.
 * This takes no longer after thousands of faults than after one.
 */
class RecentFaults
{
  public:
    /**
     * @param log of a run in progress, the same one in each call
     * @param since never earlier than in the last call
     * @return what had not ended before this time; valid until the next call
     */
    const FaultLog& Update(const FaultLog& log, Nanos since);

  private:
    /** The places in one list of the log that still matter. */
    struct Cursor
    {
        std::size_t seen{0};
        std::vector<std::size_t> places;

        template <typename Item, typename IsOver>
        void Copy(const std::vector<Item>& all, std::vector<Item>& recent, const IsOver& isOver);
    };

    FaultLog m_recent;
    Cursor m_downs;
    Cursor m_cuts;
    Cursor m_symptoms;
    Cursor m_pauses;
    Cursor m_deviations;
    Cursor m_degradations;
};

} // namespace ns3::faults

#endif /* RECENT_FAULTS_H */
