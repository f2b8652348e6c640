#ifndef NODE_CLOCK_H
#define NODE_CLOCK_H

#include "ns3/nstime.h"
#include "ns3/object.h"

#include <chrono>

namespace ns3
{

class Node;

/**
 * The clock of one host: simulated time, set wrong by an offset and running wrong by a drift.
 * Whatever software on the host knows of time, it reads here.
 *
 * As an operating system, it has two readings:
 * - Now() is the time of day, for what others read: time stamps. It can be set;
 * - Monotonic() is for timeouts and silences. It cannot be set, so it never jumps.
 *
 * Until it is changed during a run, both show `Simulator::Now() * (1 + drift) + offset`. A new
 * drift bends both from the moment of the change on; a new offset lets the time of day jump by the
 * difference. They may show negative times.
 *
 * Attributes: Offset (default 0 s), Drift (parts per million, default 0).
 */
class NodeClock : public Object
{
  public:
    static TypeId GetTypeId();

    NodeClock();
    ~NodeClock() override;

    /** @return the clock of a node; one that is right is aggregated to it if it has none */
    static Ptr<NodeClock> Of(Ptr<Node> node);

    /** @return the time of day that the clock shows now */
    std::chrono::nanoseconds Now() const;

    /** @return the time that nobody sets; it starts with the time of day at 0 s */
    std::chrono::nanoseconds Monotonic() const;

    /**
     * @param offset what to add to the time; the time of day jumps by the difference to the old
     *               one. At 0 s, the host is still starting, and so does the monotonic time.
     */
    void SetOffset(Time offset);
    Time GetOffset() const;

    /**
     * @param ppm parts per million by which the clock runs too fast from now on, above -1e6;
     *            negative if slow
     */
    void SetDrift(double ppm);
    double GetDrift() const;

    /**
     * @param clockSpan a span on this clock
     * @return how long it lasts in simulated time at the present drift, rounded up; 0 if not above
     * 0
     */
    Time ToSimulated(std::chrono::nanoseconds clockSpan) const;

    /** @return simulated time until the time of day is `moment`; 0 if it has passed */
    Time Until(std::chrono::nanoseconds moment) const;

    /** @return simulated time until the monotonic time is `moment`; 0 if it has passed */
    Time UntilMonotonic(std::chrono::nanoseconds moment) const;

  private:
    std::chrono::nanoseconds Elapsed() const;
    Time WaitFor(std::chrono::nanoseconds clockSpan) const;

    Time m_offset;           //!< present offset of the time of day
    Time m_firstOffset;      //!< the one at 0 s, which the monotonic time keeps
    double m_driftPpm{0};    //!< present drift
    int64_t m_anchorTime{0}; //!< simulated time of the last change of drift, ns
    int64_t m_bent{0};       //!< what drift had added to the clock until then, ns
};

} // namespace ns3

#endif /* NODE_CLOCK_H */
