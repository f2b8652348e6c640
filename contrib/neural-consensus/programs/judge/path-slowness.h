// SPDX-License-Identifier: MIT
#ifndef PATH_SLOWNESS_H
#define PATH_SLOWNESS_H

#include "natural-silences.h"

namespace ns3::judge
{

/** The true fate of the packets on one path, summed up by the slot in which they were sent. */
class PathPackets
{
  public:
    /** @param period of the heartbeats. Two slots take a second, and at least five periods. */
    explicit PathPackets(Nanos period);

    void AddSent(Nanos sentAt);
    void AddArrived(Nanos sentAt, Nanos delay);

    /**
     * A path is *naturally slow* during two slots if the mean delay of each exceeds the usual one
     * by 10 ms and by a quarter, or if their share of lost packets exceeds the usual one by a
     * tenth. Usual values are the medians over the five minutes before.
     * @param disturbed when faults may have added delay or loss. These slots count for nothing.
     */
    TimeSet WhenNaturallySlow(const TimeSet& disturbed) const;

  private:
    struct Slot
    {
        uint16_t sent{0};
        uint16_t arrived{0};
        float delays{0}; //!< in seconds, summed up

        double MeanDelay() const;
    };

    Nanos m_slotLength;
    std::vector<Slot> m_slots;
};

/**
 * @param link between two servers
 * @param log of the faults
 * @param stalls of healthy hosts
 * @param cluster with its heartbeat period and latency
 * @param end of the run
 * @return when faults or stopped hosts may have delayed or lost the packets that were sent on it
 */
TimeSet WhenDisturbed(neural::Link link,
                      const faults::FaultLog& log,
                      const std::vector<faults::PauseSpan>& stalls,
                      const faults::LabelOptions& cluster,
                      Nanos end);

} // namespace ns3::judge

#endif /* PATH_SLOWNESS_H */
