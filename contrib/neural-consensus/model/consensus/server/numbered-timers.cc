// SPDX-License-Identifier: MIT
#include "numbered-timers.h"

#include <utility>

namespace ns3
{

NumberedTimers::Slot::Slot(NumberedTimers& owner)
    : timer([this, &owner] { owner.Expire(number); })
{
    timer.SetNode(owner.m_clock, owner.m_cpu);
}

NumberedTimers::NumberedTimers(Ptr<NodeClock> clock, Ptr<NodeCpu> cpu, Expired expired)
    : m_clock(clock),
      m_cpu(cpu),
      m_expired(std::move(expired))
{
}

void
NumberedTimers::Set(uint64_t number, std::chrono::nanoseconds deadline)
{
    Slot*& slot = m_running[number];
    if (slot == nullptr)
    {
        if (m_free.empty())
        {
            m_free.push_back(&m_slots.emplace_back(*this));
        }
        slot = m_free.back();
        m_free.pop_back();
        slot->number = number;
    }
    slot->timer.Arm(deadline);
}

void
NumberedTimers::Cancel(uint64_t number)
{
    if (const auto running = m_running.extract(number))
    {
        running.mapped()->timer.Arm(DeadlineTimer::NEVER);
        m_free.push_back(running.mapped());
    }
}

void
NumberedTimers::CancelAll()
{
    m_running.clear();
    m_free.clear();
    for (Slot& slot : m_slots)
    {
        slot.timer.Cancel();
        m_free.push_back(&slot);
    }
}

void
NumberedTimers::Expire(uint64_t number)
{
    Cancel(number);
    m_expired(number);
}

} // namespace ns3
