#ifndef NETEM_JITTER_H
#define NETEM_JITTER_H

#include "ns3/nstime.h"
#include "ns3/ptr.h"
#include "ns3/random-variable-stream.h"

namespace ns3
{

/**
 * A delay that varies as queues make it vary: log-normal, with a mean equal to its deviation. The
 * moments hold over time, however many packets come, and no packet overtakes an earlier one.
 *
 * Both at once need a delay that falls no faster than time passes. It is made of slices: each jumps
 * up to `high` and falls with time to `low`, the two delays at which the density of the log-normal
 * law has the same height. That height is uniform up to the law's maximum, so the slices fill the
 * area below the density evenly. Packets that meet the same slice arrive together.
 */
class NetemJitter
{
  public:
    /** @param deviation of the delay, and its mean; more than 0 */
    explicit NetemJitter(Time deviation);

    /** @return the deviation, and the mean. */
    Time GetDeviation() const;

    /**
     * @param now when a packet comes, not earlier than the one before
     * @param uniform source of randomness
     * @return its delay
     */
    Time Meet(Time now, UniformRandomVariable& uniform);

  private:
    /** Begins a slice. @param distance of its two delays from the mode, as logarithms */
    void Begin(Time arrival, double distance);
    Time Delay(double distance) const;

    Time m_deviation;
    Time m_arrival; //!< of all packets that come during the slice in force
    Time m_end;     //!< of that slice; negative before the first
};

} // namespace ns3

#endif /* NETEM_JITTER_H */
