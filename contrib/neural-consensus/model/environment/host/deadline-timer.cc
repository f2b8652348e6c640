#include "deadline-timer.h"

#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{

DeadlineTimer::DeadlineTimer(std::function<void()> expired)
    : m_expired(std::move(expired))
{
}

DeadlineTimer::~DeadlineTimer()
{
    m_timer.Cancel();
}

void
DeadlineTimer::SetNode(Ptr<NodeClock> clock, Ptr<NodeCpu> cpu)
{
    m_clock = clock;
    m_cpu = cpu;
}

void
DeadlineTimer::Arm(std::chrono::nanoseconds deadline)
{
    m_deadline = deadline;
    if (deadline == NEVER || (!m_timer.IsExpired() && m_timerAt <= deadline))
    {
        return; // fires early and looks again: cheaper than a new event for every message
    }
    m_timer.Cancel();
    m_timerAt = deadline;
    m_timer =
        Simulator::Schedule(m_clock->UntilMonotonic(deadline), &DeadlineTimer::HandleTimer, this);
}

void
DeadlineTimer::Cancel()
{
    m_timer.Cancel();
    m_queued = false;
    ++m_life;
}

void
DeadlineTimer::HandleTimer()
{
    if (m_deadline == NEVER)
    {
        return;
    }
    if (m_clock->Monotonic() < m_deadline)
    {
        m_timerAt = m_deadline;
        m_timer = Simulator::Schedule(std::max(m_clock->UntilMonotonic(m_deadline), NanoSeconds(1)),
                                      &DeadlineTimer::HandleTimer,
                                      this);
        return;
    }
    if (m_queued)
    {
        return; // one is enough, however long the processor takes to get to it
    }
    m_queued = true;
    m_cpu->Execute([this, life = m_life] {
        // What waited before it on the processor may have moved the deadline.
        if (life != m_life)
        {
            return;
        }
        m_queued = false;
        if (m_clock->Monotonic() >= m_deadline)
        {
            m_expired();
        }
    });
}

} // namespace ns3
