// SPDX-License-Identifier: MIT
#include "soon-first-scheduler.h"

#include <algorithm>

namespace ns3
{

namespace
{

constexpr auto IS_LATER = [](const Scheduler::Event& a, const Scheduler::Event& b) {
    return b.key < a.key;
};

} // namespace

TypeId
SoonFirstScheduler::GetTypeId()
{
    static TypeId tid = TypeId("ns3::SoonFirstScheduler")
                            .SetParent<Scheduler>()
                            .SetGroupName("NeuralConsensus")
                            .AddConstructor<SoonFirstScheduler>();
    return tid;
}

void
SoonFirstScheduler::Insert(const Event& event)
{
    constexpr std::size_t FEW = 16;
    if (m_soon.size() < FEW && !m_heap.empty() && IS_LATER(m_heap.front(), event))
    {
        m_soon.insert(std::upper_bound(m_soon.begin(), m_soon.end(), event, IS_LATER), event);
        return;
    }
    m_heap.push_back(event);
    std::ranges::push_heap(m_heap, IS_LATER);
}

bool
SoonFirstScheduler::IsEmpty() const
{
    return m_soon.empty() && m_heap.empty();
}

bool
SoonFirstScheduler::IsNextSoon() const
{
    return !m_soon.empty() && (m_heap.empty() || IS_LATER(m_heap.front(), m_soon.back()));
}

Scheduler::Event
SoonFirstScheduler::PeekNext() const
{
    return IsNextSoon() ? m_soon.back() : m_heap.front();
}

Scheduler::Event
SoonFirstScheduler::RemoveNext()
{
    std::vector<Event>& events = IsNextSoon() ? m_soon : m_heap;
    if (&events == &m_heap)
    {
        std::ranges::pop_heap(m_heap, IS_LATER);
    }
    const Event next = events.back();
    events.pop_back();
    return next;
}

void
SoonFirstScheduler::Remove(const Event& event)
{
    const auto isIt = [&event](const Event& each) { return each.key.m_uid == event.key.m_uid; };
    for (std::vector<Event>* events : {&m_soon, &m_heap})
    {
        std::erase_if(*events, isIt);
    }
    std::ranges::make_heap(m_heap, IS_LATER);
}

} // namespace ns3
