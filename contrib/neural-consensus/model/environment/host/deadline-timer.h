#ifndef DEADLINE_TIMER_H
#define DEADLINE_TIMER_H

#include "node-clock.h"
#include "node-cpu.h"

#include "ns3/event-id.h"
#include "ns3/ptr.h"

#include <chrono>
#include <cstdint>
#include <functional>

namespace ns3
{

/**
 * Calls a process back once its node's monotonic clock shows a deadline and its processor gets to
 * it. The deadline may be moved at any time, also to never; moving it to later costs no event.
 */
class DeadlineTimer
{
  public:
    static constexpr std::chrono::nanoseconds NEVER = std::chrono::nanoseconds::max();

    /** @param expired called at a deadline; it outlives whatever waits on the processor */
    explicit DeadlineTimer(std::function<void()> expired);
    ~DeadlineTimer();

    DeadlineTimer(const DeadlineTimer&) = delete;
    DeadlineTimer& operator=(const DeadlineTimer&) = delete;

    /** @param clock of the node; @param cpu likewise */
    void SetNode(Ptr<NodeClock> clock, Ptr<NodeCpu> cpu);

    /** @param deadline on the node's monotonic clock; takes the place of the one before */
    void Arm(std::chrono::nanoseconds deadline);

    /** The process died: nothing is called until the timer is armed again. */
    void Cancel();

  private:
    void HandleTimer();

    std::function<void()> m_expired;
    Ptr<NodeClock> m_clock;
    Ptr<NodeCpu> m_cpu;
    std::chrono::nanoseconds m_deadline{NEVER};
    std::chrono::nanoseconds m_timerAt{}; //!< when m_timer fires, on that clock
    EventId m_timer;
    bool m_queued{false}; //!< a call waits for the processor
    uint64_t m_life{0};   //!< counts cancellations, so that a call queued before is told apart
};

} // namespace ns3

#endif /* DEADLINE_TIMER_H */
