// SPDX-License-Identifier: MIT
#ifndef NUMBERED_TIMERS_H
#define NUMBERED_TIMERS_H

#include "ns3/deadline-timer.h"

#include <deque>
#include <functional>
#include <map>
#include <vector>

namespace ns3
{

/** Any number of timers of a process. Memory grows only with those that run at the same time. */
class NumberedTimers
{
  public:
    /** Called with the number of a timer that has expired. */
    using Expired = std::function<void(uint64_t number)>;

    NumberedTimers(Ptr<NodeClock> clock, Ptr<NodeCpu> cpu, Expired expired);

    /** Starts a timer, or moves it to another time of the node's monotonic clock. */
    void Set(uint64_t number, std::chrono::nanoseconds deadline);

    void Cancel(uint64_t number);

    /** The process has died, and its processor has dropped what was waiting. */
    void CancelAll();

  private:
    /** Is used again and never destroyed, since the processor may still hold a call of it. */
    struct Slot
    {
        explicit Slot(NumberedTimers& owner);

        uint64_t number{0};
        DeadlineTimer timer;
    };

    void Expire(uint64_t number);

    Ptr<NodeClock> m_clock;
    Ptr<NodeCpu> m_cpu;
    Expired m_expired;
    std::deque<Slot> m_slots;
    std::map<uint64_t, Slot*> m_running; //!< by number
    std::vector<Slot*> m_free;
};

} // namespace ns3

#endif /* NUMBERED_TIMERS_H */
